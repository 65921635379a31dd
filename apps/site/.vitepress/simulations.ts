/** Lets readers run the examples that export a simulation, on simulated nodes in their browser. */
import { fragmentOf } from "@sealane/sim/recording";

/** The simulator's page, at the top of the site. */
export const SIMULATOR = "simulator.html";

/** @returns what stands below an example; empty unless it is a whole module with a simulation. */
export function frameFor(example: string): string {
  const isModule = /^import .+ from "@?sealane\/sim";$/m.test(example);
  if (!isModule || !example.includes("export default defineSimulation(")) return "";
  const address = `/${SIMULATOR}#${fragmentOf({ run: { seed: 1 }, source: example })}`;
  // The browser loads the frame when the reader opens it. The sandbox is for code that readers paste.
  return `<details class="simulation"><summary>Run it on simulated nodes</summary>
<iframe title="Simulator" loading="lazy" sandbox="allow-scripts allow-forms" allow="clipboard-write" src="${address}"></iframe>
</details>`;
}

export const FRAME_STYLE = `
.simulation summary {
  width: fit-content;
  padding: 6px 18px;
  border-radius: 20px;
  background: var(--vp-button-brand-bg);
  color: var(--vp-button-brand-text);
  font-weight: 600;
  cursor: pointer;
}
.simulation iframe {
  width: 100%;
  height: min(90vh, 900px);
  margin-top: 16px;
  border: 1px solid var(--vp-c-divider);
  border-radius: 8px;
}`;
