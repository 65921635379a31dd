/** The keys of a map and their values, now or at an earlier time. */
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import type { Entry, Key, Shown } from "../../views.js";
import { useAction, usePages } from "../ask.js";
import { Field, ListEnd, Problem, Table, Text, Time } from "../parts.js";
import { changeView, view } from "../route.js";
import { download } from "./evidence.js";
import { Filters, filtersIn, TimeField } from "./filters.js";
import { TransactionNote } from "./notes.js";
import { ValueSummary } from "./summary.js";

/** A row of columns has room for about this many characters on a laptop. */
const ROW_CHARS_MAX = 96;
const GAP_CHARS = 4;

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
  const columns = columnsIn(keys.answer ?? []);
  const heads = columns === undefined ? ["Key and value"] : ["Key", ...columns.map(memberHead)];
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
      <TransactionNote of={keys.answer} />
      <Table name="Keys" heads={[...heads, "Transaction"]}>
        {keys.answer?.map((entry) => (
          <tr key={entry.key.id} class={columns && "opens"}>
            <td>
              <KeyButton name={entry.key} onOpen={onOpen} />
              {columns === undefined && <ValueSummary of={entry} />}
            </td>
            {columns?.map((name) => {
              const cell = entry.members?.find((member) => idOf(member.name) === idOf(name))?.value;
              return (
                <td key={idOf(name)} class="mono" data-head={name.text}>
                  {cell && <Text shown={cell} />}
                </td>
              );
            })}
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

export function KeyButton(props: {
  readonly name: Key;
  readonly onOpen: (key: Key) => void;
  readonly children?: ComponentChildren;
}) {
  const { name, onOpen, children } = props;
  return (
    <button type="button" class="link" aria-haspopup="dialog" onClick={() => onOpen(name)}>
      <Text shown={name} />
      {children}
    </button>
  );
}

/** @returns undefined unless all values are objects whose members fit side by side. */
function columnsIn(entries: readonly Entry[]): readonly Shown[] | undefined {
  const columns = new Map<string, { readonly name: Shown; readonly chars: number }>();
  let keyChars = 0;
  for (const { key, members, moreMembers } of entries) {
    if (members === undefined || moreMembers) return undefined;
    keyChars = Math.max(keyChars, key.text.length);
    for (const { name, value } of members) {
      const chars = Math.max(columns.get(idOf(name))?.chars ?? name.text.length, value.text.length);
      columns.set(idOf(name), { name, chars });
    }
  }
  const all = [...columns.values()];
  const rowChars = all.reduce((sum, { chars }) => sum + GAP_CHARS + chars, keyChars);
  return rowChars <= ROW_CHARS_MAX ? all.map(({ name }) => name) : undefined;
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
