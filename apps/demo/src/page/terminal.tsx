/** Shows how to do the same as the last button in a terminal or in a program. */

import { signal } from "@preact/signals";
import { CopyButton, Segments } from "@sealane/console/ui";
import type { NodeView } from "../server/feed.js";
import type { Commands, CommandTarget } from "./commands.js";
import { cluster, liveNode } from "./store.js";

type Language = Exclude<keyof Commands, "showsEffect">;

const TABS = [
  { value: "curl", label: "curl" },
  { value: "sealane", label: "sealane" },
  { value: "typescript", label: "TypeScript" },
] as const satisfies readonly { readonly value: Language; readonly label: string }[];

const commands = signal<Commands | null>(null);
const tab = signal<Language>("curl");

/** @param node - The node that the commands talk to. By default any that runs. */
export function showCommands(
  make: (target: CommandTarget) => Commands,
  node: NodeView | undefined = liveNode.value,
): void {
  const view = cluster.value;
  if (view === null || node === undefined) return;
  commands.value = make({ certificateFile: view.certificateFile, node });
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
            <Segments label="Language" choices={TABS} chosen={tab.value} onChoose={(value) => (tab.value = value)} />
            <CopyButton text={shown[tab.value]} />
          </div>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard */}
          <section tabIndex={0} aria-label="Command">
            <pre class="mono">{shown[tab.value]}</pre>
          </section>
          {shown.showsEffect && <p class="hint">The demo has done this itself. The command looks at the effect.</p>}
        </>
      )}
    </details>
  );
}
