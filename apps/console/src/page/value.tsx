/** A whole value, or how it differs from the one before. */
import { useMemo } from "preact/hooks";
import type { Shown } from "../views.js";
import { differences, type Run } from "./differences.js";
import { indented } from "./json.js";
import { Form } from "./parts.js";
import { Words } from "./words.js";

const TAGS = { same: "span", added: "ins", removed: "del", skipped: "i" } as const;

export function Value({ shown, before }: { readonly shown: Shown; readonly before?: Shown | undefined }) {
  const runs = useMemo(
    (): readonly Run[] =>
      before?.form === shown.form
        ? differences(before.text, shown.text)
        : [{ type: "same", text: indented(shown.text) }],
    [shown, before],
  );
  return (
    <div class="value">
      <Form shown={shown} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <pre class="mono" tabIndex={0}>
        {runs.map(({ type, text }, at) => {
          const Tag = TAGS[type];
          return (
            <Tag key={at}>
              <Words text={text} />
            </Tag>
          );
        })}
      </pre>
      {(shown.isCut || before?.isCut) && <p class="muted">This is only the beginning of a long value.</p>}
    </div>
  );
}
