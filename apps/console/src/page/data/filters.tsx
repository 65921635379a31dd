/** The form above a list. */
import type { ComponentChildren } from "preact";
import type { Fields } from "../../views.js";
import { Field, filledIn } from "../parts.js";
import { timeOf } from "./typed-time.js";

const TIMES = ["at", "since", "until"];
const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

export function Filters({
  onApply,
  children,
}: {
  readonly onApply: (fields: Fields) => void;
  readonly children: ComponentChildren;
}) {
  return (
    <search>
      <form
        class="filters"
        onSubmit={(event) => {
          event.preventDefault();
          onApply(filtersIn(event.currentTarget));
        }}
      >
        <Field label="Key begins with">
          <input name="prefix" type="search" autocomplete="off" spellcheck={false} />
        </Field>
        {children}
      </form>
    </search>
  );
}

export function TimeField({ label, name }: { readonly label: string; readonly name: string }) {
  return (
    <Field label={`${label} (${ZONE})`}>
      <input name={name} type="datetime-local" step={1} min="1970-01-02T00:00" max="9999-12-30T00:00" />
    </Field>
  );
}

/** What a form says, with its times in UTC. */
export function filtersIn(form: HTMLFormElement): Fields {
  const pairs = Object.entries(filledIn(form));
  return Object.fromEntries(pairs.map(([name, value]) => [name, TIMES.includes(name) ? timeOf(name, value) : value]));
}
