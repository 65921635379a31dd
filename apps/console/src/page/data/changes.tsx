/** Who changed what in a map, and when. The same filters make a report. */
import { useMemo, useState } from "preact/hooks";
import { whole } from "../../ui/format.js";
import type { Key } from "../../views.js";
import { usePages } from "../ask.js";
import { Caller, Field, ListEnd, Table, Time } from "../parts.js";
import { changeView, view } from "../route.js";
import { EvidenceView, useEvidence } from "./evidence.js";
import { Filters, filtersIn, Input, TimeField } from "./filters.js";
import { KeyButton } from "./keys.js";
import { TransactionNote, UnverifiedNote } from "./notes.js";
import { ValueSummary } from "./summary.js";

interface Props {
  readonly map: string;
  readonly onOpen: (key: Key) => void;
  readonly onMove: (txId: string) => void;
}

export function Changes({ map, onOpen, onMove }: Props) {
  const { prefix, caller, since, until } = view.value;
  const fields = useMemo(() => ({ map, prefix, caller, since, until }), [map, prefix, caller, since, until]);
  const changes = usePages("changes", fields);
  const audit = useEvidence("audit");
  const [refusal, setRefusal] = useState<string>();
  const exportAll = (form: HTMLFormElement | null) => {
    if (form === null || !form.reportValidity()) return;
    const filters = filtersIn(form);
    const hasCaller = filters.caller !== undefined;
    setRefusal(
      hasCaller ? "A report proves that nothing is missing, so it has all callers. Empty the field Caller." : undefined,
    );
    if (!hasCaller) audit.save({ ...filters, map });
  };
  return (
    <>
      <Filters
        onApply={(given) =>
          changeView({ prefix: given.prefix, caller: given.caller, since: given.since, until: given.until })
        }
      >
        <Field label="Caller">
          <Input name="caller" type="search" shown={caller} />
        </Field>
        <TimeField label="From" name="since" />
        <TimeField label="Before" name="until" />
        <div class="bar">
          <button type="submit">Search</button>
          <button
            type="button"
            class="primary"
            aria-disabled={audit.isBusy}
            onClick={(event) => exportAll(event.currentTarget.form)}
          >
            {audit.isBusy ? "Verifying…" : "Get a report"}
          </button>
        </div>
      </Filters>
      <EvidenceView of={refusal === undefined ? audit : { problem: refusal }} />
      <UnverifiedNote of={changes.answer} />
      <TransactionNote of={changes.answer} />
      <Table name="Changes" heads={["Time and caller", "Keys and values", "Transaction"]}>
        {changes.answer?.map(({ txId, time, caller, changes, more }) => (
          <tr key={txId}>
            <td>
              <p>
                <Time ms={time} />
              </p>
              <p>
                <Caller caller={caller} />
              </p>
            </td>
            <td>
              {changes.map((change) => (
                <div key={change.key.id} class="change">
                  <KeyButton name={change.key} onOpen={onOpen} />
                  {change.value === null ? <span class="tag bad">removed</span> : <ValueSummary of={change} />}
                </div>
              ))}
              {more > 0 && <p class="muted">and {whole(more)} more. Search for a key to see them.</p>}
            </td>
            <td data-head="Transaction">
              <button type="button" class="link mono" title="Show the map as it was then" onClick={() => onMove(txId)}>
                {txId}
              </button>
            </td>
          </tr>
        ))}
      </Table>
      <ListEnd of={changes} empty="No change fits." />
    </>
  );
}
