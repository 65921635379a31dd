/** The keys of a map and their values, now or at a moment in the past. */
import { useMemo } from "preact/hooks";
import type { Entry, Key, Shown } from "../../views.js";
import { useAction, usePages } from "../ask.js";
import { Field, ListEnd, Problem, Table, Text, Time } from "../parts.js";
import { changeView, view } from "../route.js";
import { download } from "./evidence.js";
import { Filters, filtersIn, TimeField } from "./filters.js";

/** The history of a key shows all members. */
const COLUMNS_MAX = 6;

interface Props {
  readonly map: string;
  readonly indexes: readonly string[];
  readonly onOpen: (key: Key) => void;
}

export function Keys({ map, indexes, onOpen }: Props) {
  const { prefix, index, at } = view.value;
  const fields = useMemo(() => ({ map, prefix, index, at }), [map, prefix, index, at]);
  const keys = usePages("keys", fields);
  const csv = useAction("csv");
  const isTransaction = at !== undefined && Number.isNaN(Date.parse(at.replace(/^\d+\.\d+$/, "")));
  const filtersOf = (form: HTMLFormElement) => {
    const filters = filtersIn(form);
    return { prefix: filters.prefix, index: filters.index, at: filters.at ?? (isTransaction ? at : undefined) };
  };
  const saveCsv = (form: HTMLFormElement | null) => {
    if (form === null) return;
    changeView(filtersOf(form));
    void csv.run({ ...filtersOf(form), map }).then((file) => file && download(file));
  };
  const toPresent = () => {
    changeView({ at: undefined });
    document.querySelector<HTMLInputElement>("input[name=at]")?.focus();
  };
  const { columns, hasRest } = columnsIn(keys.answer ?? []);
  const rest = hasRest ? [columns.length === 0 ? "Value" : "Whole value"] : [];
  return (
    <>
      <Filters
        onApply={(_, form) => changeView(filtersOf(form))}
        label={indexes.length > 0 ? "Begins with" : undefined}
      >
        {indexes.length > 0 && (
          <Field label="Search in">
            <select name="index" key={index}>
              <option value="">the key</option>
              {indexes.map((name) => (
                <option key={name} value={name} selected={name === index}>
                  the index {name}
                </option>
              ))}
            </select>
          </Field>
        )}
        <TimeField label="As it was at" name="at" />
        <div class="bar">
          <button type="submit">Search</button>
          <button type="button" aria-disabled={csv.isBusy} onClick={(event) => saveCsv(event.currentTarget.form)}>
            Download CSV
          </button>
        </div>
      </Filters>
      <Problem text={csv.problem} />
      {at !== undefined && (
        <div class="notice warn bar">
          <p role="status">
            This is the map as it was{" "}
            {isTransaction ? (
              `after transaction ${/^\d+\.\d+$/.test(at) ? at : "?"}`
            ) : (
              <>
                at <Time ms={Date.parse(at)} />
              </>
            )}
            .
          </p>
          <button type="button" onClick={toPresent}>
            Back to the present
          </button>
        </div>
      )}
      <Table name="Keys" heads={["Key", ...columns.map(memberHead), ...rest, "Transaction"]}>
        {keys.answer?.map((entry) => (
          <tr key={entry.key.id} class="opens">
            <td>
              <KeyButton name={entry.key} onOpen={onOpen} />
            </td>
            {columns.map((name) => {
              const cell = entry.members?.find((member) => idOf(member.name) === idOf(name))?.value;
              return (
                <td key={idOf(name)} class="mono cut member" data-head={name.text}>
                  {cell && <Text shown={cell} />}
                </td>
              );
            })}
            {hasRest && <td class="mono cut">{!fits(entry, columns) && <Text shown={entry.value} />}</td>}
            <td class="mono" data-head="Transaction">
              {entry.txId}
            </td>
          </tr>
        ))}
      </Table>
      <ListEnd of={keys} empty={prefix === undefined ? "The map is empty." : "No key begins like this."} />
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

function columnsIn(entries: readonly Entry[]): { readonly columns: readonly Shown[]; readonly hasRest: boolean } {
  const names = new Map(entries.flatMap(({ members = [] }) => members.map(({ name }) => [idOf(name), name] as const)));
  const columns = [...names.values()].slice(0, COLUMNS_MAX);
  return { columns, hasRest: columns.length === 0 || entries.some((entry) => !fits(entry, columns)) };
}

function fits({ members }: Entry, columns: readonly Shown[]): boolean {
  return members?.every(({ name }) => columns.some((column) => idOf(column) === idOf(name))) === true;
}

function idOf({ form, text }: Shown): string {
  return `${form} ${text}`;
}

function memberHead(name: Shown) {
  return (
    <span key={idOf(name)} class="mono">
      <Text shown={name} />
    </span>
  );
}
