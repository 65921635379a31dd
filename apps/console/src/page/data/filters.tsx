/** The form above a list. */
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Fields } from "../../views.js";
import { Field, filledIn } from "../parts.js";
import { view } from "../route.js";
import { timeOf } from "./typed-time.js";

const TIMES = ["at", "since", "until"];
const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

export function Filters({
  onApply,
  label = "Key begins with",
  name = "prefix",
  children,
}: {
  readonly onApply: (fields: Fields, form: HTMLFormElement) => void;
  readonly label?: string | undefined;
  readonly name?: string;
  readonly children: ComponentChildren;
}) {
  return (
    <search>
      <form
        class="filters"
        onSubmit={(event) => {
          event.preventDefault();
          onApply(filtersIn(event.currentTarget), event.currentTarget);
        }}
      >
        <Field label={label}>
          <Input name={name} type="search" shown={view.value[name]} />
        </Field>
        {children}
      </form>
    </search>
  );
}

export function TimeField({ label, name }: { readonly label: string; readonly name: string }) {
  const time = view.value[name]?.includes("T") ? new Date(view.value[name]) : undefined;
  const shown = time && !Number.isNaN(time.getTime()) ? time.toLocaleString("sv").replace(" ", "T") : undefined;
  return (
    <Field label={`${label} (${ZONE})`}>
      <Input shown={shown} name={name} type="datetime-local" step={1} min="1970-01-02T00:00" max="9999-12-30T00:00" />
    </Field>
  );
}

/** It follows the address, and otherwise keeps what the user types. */
export function Input({
  shown = "",
  ...attributes
}: {
  readonly shown: string | undefined;
  readonly name: string;
  readonly type: "search" | "datetime-local";
  readonly step?: number;
  readonly min?: string;
  readonly max?: string;
}) {
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (input.current !== null) input.current.value = shown;
  }, [shown]);
  return <input ref={input} autocomplete="off" spellcheck={false} {...(attributes as { readonly name: string })} />;
}

/** What a form says, with its times in UTC. */
export function filtersIn(form: HTMLFormElement): Fields {
  const pairs = Object.entries(filledIn(form));
  return Object.fromEntries(pairs.map(([name, value]) => [name, TIMES.includes(name) ? timeOf(name, value) : value]));
}
