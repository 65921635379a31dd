/** Writes times as a reader would, in UTC or in the zone that the file names. None is rounded. */
import { isTimeZone } from "@sealane/verify/internal";
import { iso } from "@sealane/verify/parts";

const MINUTE_MS = 60_000;
const MIDNIGHT = / 00:00:00$/;

/** Turns `2026-03-01T09:30:00.000Z` into `2026-03-01 09:30:00.000`, and keeps any other text. */
export function plainTime(text: string): string {
  return text.replace(/^([\d-]{10})T([\d:.]+)(?:Z|([+-]\d\d:\d\d))$/, "$1 $2$3");
}

export class Zone {
  readonly name: string;
  readonly #offsets: Intl.DateTimeFormat | undefined;

  /** A browser that does not know the zone shows UTC, and says so. */
  constructor(name = "UTC") {
    const isKnown = name !== "UTC" && isTimeZone(name);
    this.name = isKnown ? name : "UTC";
    this.#offsets = isKnown ? new Intl.DateTimeFormat("en", { timeZone: name, timeZoneName: "longOffset" }) : undefined;
  }

  /** ISO 8601. The offset tells the two hours apart that are alike when clocks go back. */
  iso(timeMs: number): string {
    const [offset, sign, hours, minutes] = /([+-])(\d\d):(\d\d)/.exec(this.#offsets?.format(timeMs) ?? "") ?? [];
    if (offset === undefined) return iso(timeMs);
    const offsetMs = (sign === "-" ? -1 : 1) * (60 * Number(hours) + Number(minutes)) * MINUTE_MS;
    return iso(timeMs + offsetMs).replace("Z", offset);
  }

  moment(timeMs: number): string {
    return `${this.#clock(timeMs)} (${this.name})`;
  }

  /** @param untilMs - The first moment after the period. */
  period(sinceMs: number, untilMs: number): string {
    const start = sinceMs === 0 ? "From the beginning" : this.#clock(sinceMs).replace(MIDNIGHT, "");
    const [lastDay = "", endDay] = [untilMs - 1, untilMs].map((timeMs) => this.#clock(timeMs).split(" ")[0]);
    if (lastDay !== endDay && untilMs > sinceMs) return `${start} through ${lastDay} (${this.name})`;
    return `${start} until ${this.moment(untilMs)}`;
  }

  #clock(timeMs: number): string {
    return this.iso(timeMs).replace(/T(.{8})(?:\.000|(\.\d+)).*/, " $1$2");
  }
}
