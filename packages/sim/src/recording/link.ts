/** Puts a simulation into the fragment of a link, so that the same page shows the same run. */
import { fieldsOf } from "@sealane/wire";
import type { SimulationOptions } from "../simulation/simulate.js";

/** The options of a simulation that are plain data. The page adds the application. */
export type RunSettings = Omit<SimulationOptions<never, never>, "subject" | "suite" | "before">;

/** What the page of the simulator shows. */
export interface Shown {
  readonly run: RunSettings;
  /**
   * A module in plain JavaScript that exports a simulation as its default. It can import
   * `@sealane/kv`, `@sealane/node` and `@sealane/sim`. Default: the registers application.
   */
  readonly source?: string;
  /** The position of the current step. Default: the last step of a failed run. */
  readonly at?: number;
  /** The id of the only message to show. */
  readonly message?: number;
  /** Steps in a second. */
  readonly speed?: number;
}

/** @returns the fragment, without `#`. */
export function fragmentOf(shown: Shown): string {
  return encodeURIComponent(JSON.stringify(shown));
}

/** @returns undefined when the text is not from `fragmentOf`. */
export function shownIn(fragment: string): Shown | undefined {
  try {
    const value: unknown = JSON.parse(decodeURIComponent(fragment.replace(/^#/, "")));
    const { seed } = fieldsOf(fieldsOf(value).run);
    // The simulation checks the rest, and the page shows its error.
    return typeof seed === "number" ? (value as Shown) : undefined;
  } catch {
    return undefined;
  }
}
