/** The receipt of the selected entry, and each step of its verification in this browser. */

import { formatTxId } from "@sealane/wire";
import { proofCommands } from "../commands.js";
import { showCommands } from "../terminal.js";
import type { Check, Examined } from "./examine.js";
import { buildReceipt, examined, receipt, selected } from "./store.js";

const MARKS = { holds: "✓", changed: "≠", broken: "✗" } as const;
const STATE_WORDS = { holds: "holds", changed: "differs", broken: "fails" } as const;

async function build(): Promise<void> {
  const entry = selected.value?.entry;
  if (entry !== undefined) showCommands((target) => proofCommands(target, formatTxId(entry)));
  await buildReceipt();
}

export function Proof() {
  const given = receipt.value;
  return (
    <>
      <h4>Proof</h4>
      {given === null ? (
        <>
          <p class="hint">
            A receipt proves that the service committed this entry. Anyone with the service certificate can check it,
            without asking a node.
          </p>
          <button type="button" class="primary" onClick={() => void build()}>
            Build a receipt
          </button>
        </>
      ) : (
        examined.value !== null && <Verdict examined={examined.value} receipt={given.receipt} />
      )}
    </>
  );
}

function Verdict({
  examined: { holds, checks },
  receipt: text,
}: {
  readonly examined: Examined;
  readonly receipt: string;
}) {
  return (
    <>
      <p class={`verdict ${holds ? "holds" : "broken"}`} role="status">
        {holds
          ? "Proved: the service has signed these very bytes."
          : "Not proved: the service never signed these bytes."}
      </p>
      <ol class="proof">
        {checks.map((check, index) => (
          <Step key={index} check={check} />
        ))}
      </ol>
      <details>
        <summary>The receipt</summary>
        <pre class="stored mono">{JSON.stringify(JSON.parse(text), null, 2)}</pre>
      </details>
    </>
  );
}

function Step({ check: { state, title, detail, digest } }: { readonly check: Check }) {
  return (
    <li class={state}>
      <span class="mark" aria-hidden="true">
        {MARKS[state]}
      </span>
      <span class="title">
        {title}
        <span class="out-of-sight"> ({STATE_WORDS[state]})</span>
      </span>
      {detail !== undefined && <span class="mono detail">{detail}</span>}
      {digest !== undefined && <span class="mono digest">{digest}</span>}
    </li>
  );
}
