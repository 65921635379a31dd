/** All changes of one key, the newest first, in a panel beside the list. */
import { useEffect, useRef, useState } from "preact/hooks";
import { Segments } from "../../ui/segments.js";
import type { Change, Fields, Key, Shown } from "../../views.js";
import { usePages } from "../ask.js";
import { Caller, ListEnd, Text, Time } from "../parts.js";
import { Value } from "../value.js";
import { EvidenceView, useEvidence } from "./evidence.js";
import { TransactionNote, UnverifiedNote } from "./notes.js";

const FORMS = [
  { value: "differences", label: "Differences" },
  { value: "values", label: "Whole values" },
] as const;

interface Props {
  /** Undefined if the address has named the key. */
  readonly name: Key | undefined;
  /** The map and the key. */
  readonly subject: Fields;
  /** Undefined for an event, which never changes. */
  readonly onMove?: (txId: string) => void;
  readonly onClose: () => void;
}

export function History({ name, subject, onMove, onClose }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const [form, setForm] = useState<"differences" | "values">("differences");
  const history = usePages("history", subject);
  const close = () => dialog.current?.close();
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes a dialog too
    <dialog
      ref={dialog}
      aria-labelledby="history-title"
      onClose={onClose}
      onClick={(event) => event.target === dialog.current && close()}
    >
      <div class="panel">
        <div class="heading">
          <h2 id="history-title">
            <span class="caption">{onMove ? "History of " : "Event "}</span>
            <Text shown={name ?? history.answer?.[0]?.key ?? { text: "…", form: "text" }} />
          </h2>
          <button type="button" onClick={close}>
            Close
          </button>
        </div>
        {onMove && <Segments label="Show" choices={FORMS} chosen={form} onChoose={setForm} />}
        <ol class="timeline">
          {history.answer?.map((change, at, all) => (
            <Step
              key={change.txId}
              change={change}
              before={(form === "differences" && all[at + 1]?.value) || undefined}
              subject={subject}
              onMove={
                onMove &&
                (() => {
                  close();
                  onMove(change.txId);
                })
              }
            />
          ))}
        </ol>
        <UnverifiedNote of={history.answer} />
        <TransactionNote of={history.answer} />
        <ListEnd of={history} empty="The ledger has no change of this key." />
      </div>
    </dialog>
  );
}

interface StepProps {
  readonly change: Change;
  readonly before: Shown | undefined;
  readonly subject: Fields;
  readonly onMove: (() => void) | undefined;
}

function Step({ change: { txId, time, caller, value }, before, subject, onMove }: StepProps) {
  const proof = useEvidence("proof");
  return (
    <li>
      <p class="stamp">
        <strong>
          <Time ms={time} />
        </strong>
        <span>
          <Caller caller={caller} />
        </span>
        <span class="muted word">Transaction {txId}</span>
      </p>
      {value === null ? (
        <p>
          <span class="tag bad">removed</span>
        </p>
      ) : (
        <Value shown={value} before={before} />
      )}
      <div class="bar">
        <button type="button" aria-disabled={proof.isBusy} onClick={() => proof.save({ ...subject, at: txId })}>
          {proof.isBusy ? "Verifying…" : "Get a proof"}
          <span class="out-of-sight"> of {txId}</span>
        </button>
        {onMove && (
          <button type="button" class="quiet" onClick={onMove}>
            Show the map then<span class="out-of-sight">, at {txId}</span>
          </button>
        )}
      </div>
      <EvidenceView of={proof} />
    </li>
  );
}
