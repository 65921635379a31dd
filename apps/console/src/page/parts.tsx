/** Small parts that all sections use. */
import type { ComponentChildren } from "preact";
import type { Shown, Stamp } from "../views.js";
import type { Loaded, Paged } from "./ask.js";
import { Words } from "./words.js";

const FORMS = { hex: "hex", escaped: "JSON string", tuple: "tuple" } as const;

/** What users have written. Its form stands beside it, where no text can imitate it. */
export function Text({ shown }: { readonly shown: Shown }) {
  return (
    <>
      <Form shown={shown} />
      <bdi>
        <Words text={shown.text} />
      </bdi>
      {shown.isCut && <span class="tag">… shortened</span>}
    </>
  );
}

export function Form({ shown: { form } }: { readonly shown: Shown }) {
  return form === "text" || form === "number" ? null : <span class="tag form">{FORMS[form]}</span>;
}

/** Shows what stands between backticks as code. */
export function Sentence({ text }: { readonly text: string }) {
  return (
    <>
      {text.split("`").map((part, at) =>
        at % 2 === 0 ? (
          part
        ) : (
          <code key={at}>
            <Words text={part} />
          </code>
        ),
      )}
    </>
  );
}

export function Problem({ text }: { readonly text: string | undefined }) {
  if (text === undefined) return null;
  return (
    <p class="notice bad" role="alert">
      <Sentence text={text} />
    </p>
  );
}

/** Says that an answer is on its way, or why it did not come. */
export function Progress({ of: { answer, problem } }: { readonly of: Loaded<unknown> }) {
  return answer === undefined && problem === undefined ? (
    <p class="empty waiting">Loading…</p>
  ) : (
    <Problem text={problem} />
  );
}

/** What follows a list. */
export function ListEnd(props: { readonly of: Paged<unknown>; readonly empty: string; readonly further?: string }) {
  const { of, empty, further = "Show more" } = props;
  const { answer, problem, isBusy, more } = of;
  const next = answer?.length === 0 ? "Search further" : further;
  return (
    <>
      <Progress of={of} />
      {answer?.length === 0 && (
        <p class="empty">{more === undefined ? empty : "The search has found nothing so far."}</p>
      )}
      {more !== undefined && (
        <button type="button" class="more" aria-disabled={isBusy} onClick={more}>
          {problem === undefined ? next : "Try again"}
        </button>
      )}
    </>
  );
}

/** On a narrow screen, each row becomes a block. */
export function Table(props: {
  readonly name: string;
  readonly heads: readonly ComponentChildren[];
  readonly children: ComponentChildren;
}) {
  return (
    <div class="table">
      <table class={`list ${props.name.toLowerCase()}`} aria-label={props.name}>
        <thead>
          <tr>
            {props.heads.map((head, at) => (
              <th key={at} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{props.children}</tbody>
      </table>
    </div>
  );
}

/** The local time. Its title has the time in UTC. */
export function Time({ ms }: { readonly ms: number | null }) {
  const date = new Date(ms ?? Number.NaN);
  if (Number.isNaN(date.getTime())) return <span class="muted">no time</span>;
  return (
    <time dateTime={date.toISOString()} title={date.toISOString()}>
      {date.toLocaleString("sv")}
    </time>
  );
}

export function Caller({ caller }: Pick<Stamp, "caller">) {
  return caller === null ? (
    <i class="muted" title="The ledger recorded none, or does not show it to you">
      no known caller
    </i>
  ) : (
    <>
      <Text shown={caller} />
      {caller.isUnverified && (
        <>
          {" "}
          <span class="tag unverified">unverified</span>
        </>
      )}
    </>
  );
}

export function Field({
  label,
  children,
}: {
  readonly label: ComponentChildren;
  readonly children: ComponentChildren;
}) {
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the control is among the children
    <label class="field">
      <span>{label}</span>
      {children}
    </label>
  );
}

/** The fields of a form that are not empty. */
export function filledIn(form: HTMLFormElement): Record<string, string> {
  return Object.fromEntries(
    [...new FormData(form)].flatMap(([name, value]) => (value === "" ? [] : [[name, `${value}`]])),
  );
}
