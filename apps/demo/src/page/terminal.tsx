/** Shows how to do the same as the last button in a terminal or in a program. */
import { signal } from "@preact/signals";
import type { NodeView } from "../server/feed.js";
import type { Commands, Place } from "./commands.js";
import { cluster, liveNode } from "./store.js";

const TABS = [
  { value: "curl", label: "curl" },
  { value: "sealane", label: "sealane" },
  { value: "typescript", label: "TypeScript" },
] as const satisfies readonly { readonly value: keyof Commands; readonly label: string }[];
const COPIED_FOR_MS = 1_500;

const commands = signal<Commands | null>(null);
const tab = signal<keyof Commands>("curl");
const copied = signal(false);

/** @param node - The node that the commands talk to. By default any that runs. */
export function showCommands(make: (place: Place) => Commands, node: NodeView | undefined = liveNode.value): void {
  const view = cluster.value;
  if (view === null || node === undefined) return;
  commands.value = make({ page: location.origin, certificateFile: view.certificateFile, node });
}

export function Terminal() {
  const shown = commands.value;
  return (
    <details class="terminal" open={matchMedia("(min-width: 1100px)").matches}>
      <summary>The same in a terminal</summary>
      {shown === null ? (
        <p class="hint">Press any button, and its command appears here.</p>
      ) : (
        <>
          <div class="terminal-bar">
            <fieldset class="segments" aria-label="Language">
              {TABS.map(({ value, label }) => (
                <label key={value}>
                  <input
                    type="radio"
                    name="language"
                    value={value}
                    checked={tab.value === value}
                    onChange={() => (tab.value = value)}
                  />
                  <span>{label}</span>
                </label>
              ))}
            </fieldset>
            <button type="button" onClick={() => void copy(shown[tab.value])}>
              <span aria-live="polite">{copied.value ? "Copied" : "Copy"}</span>
            </button>
          </div>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard */}
          <section tabIndex={0} aria-label="Command">
            <pre class="mono">{shown[tab.value]}</pre>
          </section>
          {shown[tab.value].includes(`${location.origin}/api/`) && (
            <p class="hint">This asks the demo to act. The tab “sealane” works on any service.</p>
          )}
        </>
      )}
    </details>
  );
}

async function copy(text: string): Promise<void> {
  await navigator.clipboard.writeText(text);
  copied.value = true;
  setTimeout(() => (copied.value = false), COPIED_FOR_MS);
}
