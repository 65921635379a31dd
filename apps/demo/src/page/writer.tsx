/** The form that writes a record, and the last writes. */

import { useSignal } from "@preact/signals";
import { elapsed } from "@sealane/console/ui";
import { WireError } from "@sealane/wire";
import { type NodeTxStatus, nodeName, type WriteView } from "../server/feed.js";
import { showProof } from "./auditor.js";
import { write } from "./record.js";
import { cluster, trouble, writes } from "./store.js";
import { typedValue } from "./typed-value.js";

const SHOWN_MAX = 3;

const STATUS_WORDS: Readonly<Record<NodeTxStatus, string>> = {
  unknown: "not yet",
  pending: "stored",
  committed: "committed",
  invalid: "rolled back",
  unreachable: "down",
};

export function Writer() {
  const key = useSignal("");
  const value = useSignal("");

  // Several writes may wait at the same time.
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    try {
      void write(key.value.trim() || "note-1", typedValue(value.value.trim() || "Hello from the harbour"));
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      trouble.value = `This value cannot be stored, because ${error.message}.`;
    }
  };

  return (
    <section id="writes" aria-labelledby="writes-title">
      <h2 id="writes-title">Writes</h2>
      <p class="lead">
        A write is committed when more than half of the nodes have it on their disks. Any node takes it, and hands it to
        the primary.
      </p>
      <form onSubmit={submit}>
        <label>
          Key
          <input
            name="key"
            value={key.value}
            placeholder="note-1"
            title="Any text of up to 256 characters"
            autocomplete="off"
            spellcheck={false}
            onInput={(event) => (key.value = event.currentTarget.value)}
          />
        </label>
        <label class="grow">
          Value
          <input
            name="value"
            value={value.value}
            placeholder="Hello from the harbour"
            title="JSON, or plain text"
            autocomplete="off"
            spellcheck={false}
            onInput={(event) => (value.value = event.currentTarget.value)}
          />
        </label>
        <button type="submit">Write</button>
      </form>
      <ol class="writes" aria-label="Last writes">
        {writes.value.slice(0, SHOWN_MAX).map((one) => (
          <Write key={one.number} write={one} />
        ))}
      </ol>
    </section>
  );
}

function Write({ write: one }: { readonly write: WriteView }) {
  const { key, value, state, statuses, txId, elapsedMs, error } = one;
  const isWaiting = state !== "committed" && state !== "failed" && cluster.value?.health.state === "bad";
  return (
    <li data-write={key} data-state={state}>
      <span class="name">
        <strong>{key}</strong> <span class="mono">{value}</span>
      </span>
      <span class="facts">
        {state === "failed"
          ? error
          : isWaiting
            ? `waits: ${cluster.value?.health.text}`
            : `${state}${txId === null ? "" : ` as ${txId}`}`}
        {state === "committed" && elapsedMs !== null && <span class="elapsed"> after {elapsed(elapsedMs)}</span>}{" "}
        {state === "committed" && (
          <>
            {/* biome-ignore lint/a11y/useValidAnchor: it leads to the section that it fills */}
            <a href="#auditor" onClick={() => void showProof(one)}>
              Proof
            </a>{" "}
            <a href={`/receipts/${txId}`} target="_blank" rel="noreferrer">
              Receipt
            </a>
          </>
        )}
      </span>
      <span class="statuses">
        {statuses.map(({ node, status }) => (
          <span key={node} class={status}>
            {nodeName(node)} {STATUS_WORDS[status]}
          </span>
        ))}
      </span>
    </li>
  );
}
