/** The keys of a map and their values, now or at a moment in the past. */
import { useMemo, useState } from "preact/hooks";
import { bytes } from "../../ui/format.js";
import type { Fields, Key } from "../../views.js";
import { usePages } from "../ask.js";
import { ListEnd, Table, Text, Time } from "../parts.js";
import { Filters, TimeField } from "./filters.js";

interface Props {
  readonly map: string;
  /** It replaces the time in the form. */
  readonly txId: string | undefined;
  readonly onPresent: () => void;
  readonly onOpen: (key: Key) => void;
}

export function Keys({ map, txId, onPresent, onOpen }: Props) {
  const [filters, setFilters] = useState<Fields>({});
  const fields = useMemo(() => ({ ...filters, map, at: txId ?? filters.at }), [filters, map, txId]);
  const keys = usePages("keys", fields);
  const { at } = fields;
  const apply = (given: Fields) => {
    setFilters(given);
    if (given.at !== undefined) onPresent();
  };
  const toPresent = () => {
    setFilters(({ at: _, ...rest }) => rest);
    onPresent();
    const input = document.querySelector<HTMLInputElement>("input[name=at]");
    if (input !== null) input.value = "";
    input?.focus();
  };
  return (
    <>
      <Filters onApply={apply}>
        <TimeField label="As it was at" name="at" />
        <button type="submit">Search</button>
      </Filters>
      {at !== undefined && (
        <div class="notice warn bar">
          <p role="status">
            This is the map as it was{" "}
            {txId === undefined ? (
              <>
                at <Time ms={Date.parse(at)} />
              </>
            ) : (
              `after transaction ${txId}`
            )}
            .
          </p>
          <button type="button" onClick={toPresent}>
            Back to the present
          </button>
        </div>
      )}
      <Table name="Keys" heads={["Key", "Value", "Size", "Transaction"]}>
        {keys.answer?.map((entry) => (
          <tr key={entry.key.id} class="opens">
            <td>
              <KeyButton name={entry.key} onOpen={onOpen} />
            </td>
            <td class="mono cut">
              <Text shown={entry.value} />
            </td>
            <td class="muted" data-head="Size">
              {bytes(entry.bytes)}
            </td>
            <td class="mono" data-head="Transaction">
              {entry.txId}
            </td>
          </tr>
        ))}
      </Table>
      <ListEnd of={keys} empty={filters.prefix === undefined ? "The map is empty." : "No key begins like this."} />
    </>
  );
}

export function KeyButton({ name, onOpen }: { readonly name: Key; readonly onOpen: (key: Key) => void }) {
  return (
    <button type="button" class="link" aria-haspopup="dialog" onClick={() => onOpen(name)}>
      <Text shown={name} />
    </button>
  );
}
