/** Says in the log when the keys of an issuer cannot be fetched, and when they can again. */
import type { NodeEvent } from "@sealane/node";
import { info, type LogLine } from "./log-lines.js";

/** A problem may have other words each time. The log shows a new one at most this often. */
const PAUSE_MS = 60_000;

export class Issuers {
  readonly #shown = new Map<string, { readonly problem: string; readonly atMs: number }>();

  /** @returns undefined if the log says so already. */
  line({ type, issuer, state, problem = "", atMs }: Extract<NodeEvent, { type: "issuer" }>): LogLine | undefined {
    const fields = { event: type, issuer, state };
    if (state !== "failed") {
      const hadFailed = this.#shown.delete(issuer);
      return hadFailed && state === "fetched" ? info(`The keys of ${issuer} can be fetched again.`, fields) : undefined;
    }
    const last = this.#shown.get(issuer);
    if (last !== undefined && (last.problem === problem || atMs - last.atMs < PAUSE_MS)) return undefined;
    this.#shown.set(issuer, { problem, atMs });
    const effect = "Keys that the service knows stay valid, but tokens with a new key are refused.";
    return {
      level: "warn",
      message: `The keys of ${issuer} cannot be fetched: ${problem.replace(/\.$/, "")}. ${effect}`,
      fields,
    };
  }
}
