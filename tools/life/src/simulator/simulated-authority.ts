/** A time-stamp authority in virtual time. Its token is only the time and the text. */
import { ok } from "node:assert";
import { fromUtf8, utf8 } from "@sealane/wire";
import type { Authority } from "../world.js";

export class SimulatedAuthority implements Authority {
  readonly accuracyMs = 0;
  readonly timesMs: number[] = [];

  readonly check: Authority["check"] = (token, text) => {
    const timeMs = Number.parseInt(fromUtf8(token), 10);
    ok(fromUtf8(token) === `${timeMs} ${fromUtf8(text)}`, "the token is that of another text");
    return { timeMs, authority: "simulated" };
  };

  stamp(text: Uint8Array, timeMs: number): Uint8Array {
    this.timesMs.push(timeMs);
    return utf8(`${timeMs} ${fromUtf8(text)}`);
  }
}
