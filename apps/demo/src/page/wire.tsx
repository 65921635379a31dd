/** What the network has seen of a record. */

import { signal } from "@preact/signals";
import { bytes } from "@sealane/console/ui";
import { nodeName, type WireView } from "../server/feed.js";
import { wireCommands } from "./commands.js";
import { Legend, Parts } from "./parts.js";
import { anyRecord, CARGO } from "./record.js";
import { ask } from "./store.js";
import { showCommands } from "./terminal.js";

const seen = signal<WireView | null>(null);

/** Looks for the message that carried the newest record. */
export async function readWire(): Promise<WireView | undefined> {
  const record = await anyRecord();
  if (record === undefined) return undefined;
  showCommands((target) => wireCommands(target, record.txId));
  const view = await ask<WireView>(`/api/wire/${record.seqno}?text=${CARGO}`);
  if (view !== undefined) seen.value = view;
  return view;
}

export function Wire() {
  const view = seen.value;
  return (
    <section id="wire" aria-labelledby="wire-title">
      <h2 id="wire-title">What the network sees</h2>
      <p class="lead">
        All traffic between the nodes passes a recorder, as it would pass a switch or a curious neighbour. The recorder
        has no key.
      </p>
      <button type="button" onClick={() => void readWire()}>
        Show the message that carried the last record
      </button>
      <Legend />
      <div class="wire">
        {view === null ? (
          <p class="hint">Nothing read yet.</p>
        ) : (
          <>
            <p>
              {nodeName(view.from)} to {nodeName(view.to)}. Every record here names its cargo, “{CARGO}”. That word is
              in <strong>{view.found === 0 ? "none" : view.found}</strong> of the recorded messages (
              {bytes(view.totalBytes)} so far).
            </p>
            <Parts parts={view.parts} />
          </>
        )}
      </div>
    </section>
  );
}
