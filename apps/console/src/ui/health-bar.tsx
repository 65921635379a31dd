/** The first thing on a page: whether the service can commit writes. It stays in sight. */
import type { ComponentChildren } from "preact";

interface Props {
  readonly state: "good" | "warn" | "bad" | "busy" | "unknown";
  readonly text: ComponentChildren;
  readonly detail: ComponentChildren;
  /** A remedy, such as a button. */
  readonly children?: ComponentChildren;
}

export function HealthBar({ state, text, detail, children }: Props) {
  return (
    <section class={`health ${state}`} aria-label="Health">
      <div role="status">
        <p class="headline">
          <span class={`dot ${state}`} aria-hidden="true" />
          {text}
        </p>
        <p class="detail">{detail}</p>
      </div>
      {children}
    </section>
  );
}
