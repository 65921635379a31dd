/**
 * Puts time stamps and the signatures of witnesses into a report. They stand at the start of the
 * file, but depend on all its pages. So the file is whole before its reader gets the first byte.
 */
import { isOwnViewer } from "@sealane/receipt/audit";
import { type FileContent, type LogSource, parsePolicy, verify } from "@sealane/verify";
import { type ChosenTimestamps, chooseTimestamps } from "@sealane/verify/internal";
import { addWitnesses, lastSeqnoOf, readNote, type WitnessPolicy } from "@sealane/verify/parts";
import { errorMessage } from "@sealane/wire";
import { ANY } from "@sealane/wire/internal";
import { ClientError, malformed } from "../errors.js";
import { refusal } from "../evidence.js";
import { refuseUnknown } from "../known-options.js";
import type { Trust } from "../past.js";
import { throwIfAborted } from "../waits.js";
import { coveringNote, untilStamped } from "./covering-note.js";
import type { ReportOptions } from "./options.js";
import { Spool } from "./spool.js";

/** A publisher that runs every minute has several tries in this time. */
const WAIT_MS_DEFAULT = 300_000;

/** What `addWitnesses` takes. */
export interface Anchors extends ChosenTimestamps {
  readonly log: LogSource;
  readonly note: string;
}

export interface Anchoring {
  /** The file must pass it. */
  readonly policy: WitnessPolicy | undefined;
  /** Set if others publish the log. It says how the end of a report gets a time stamp then. */
  readonly advice?: string;
  /** After a failover, another copy of the log answers, so the search begins again. Default: 1. */
  readonly attempts?: number | undefined;
  /** @returns undefined if the file is to stay as it is. */
  find(file: () => FileContent): Promise<Anchors | undefined>;
}

/** @throws {ClientError} `malformed`. */
export function publishedLog(
  given: Exclude<ReportOptions["checkpoints"], false | undefined>,
  { signal, timeoutMs: waitMs = WAIT_MS_DEFAULT, record }: ReportOptions,
): Anchoring {
  refuseUnknown('"checkpoints"', given, { log: ANY, policy: ANY });
  const { log } = given;
  if (typeof log?.read !== "function") throw malformed('"log" must come from `openLogSource`');
  const policy = given.policy === undefined ? undefined : policyIn(given.policy);
  return {
    policy,
    advice: "Give `record: true`, which waits for the next time stamp of the log",
    async find(file) {
      const last = await lastSeqnoOf(file());
      if (record && policy === undefined && !(await untilStamped(last, { log, waitMs, signal })))
        throw new Error(`the log has got no time stamp within ${waitMs} ms`);
      const found = policy ? await coveringNote(last, { log, policy, waitMs, signal }) : { note: await readNote(log) };
      if ("lack" in found) throw new Error(`no quorum has signed within ${waitMs} ms: ${found.lack}`);
      const chosen = await chooseTimestamps(file(), log, found.note);
      if (policy === undefined && chosen.timestamps.length === 0)
        throw new Error("the log has no time stamp for these entries yet");
      return { log, note: found.note, ...chosen };
    },
  };
}

/** Tells the maker of a report what an auditor who demands time stamps will find. */
export function warnOfLacks(
  { isStamped, isBacked, lateness }: ChosenTimestamps,
  advice = "Leave out `record: false`",
): void {
  if (lateness !== undefined) process.emitWarning(`a report ${lateness}`, "Sealane");
  if (isStamped && isBacked) return;
  const lack = `a report has ${isStamped ? "an end" : "entries"} without a time stamp, so it will not pass --timestamp-ca`;
  process.emitWarning(`${lack}. ${advice}`, "Sealane");
}

/** It yields nothing before the verifier has accepted the whole new file. */
export async function* anchored(
  plain: AsyncIterable<Uint8Array>,
  { policy, find, advice: forStamps, attempts = 1 }: Anchoring,
  trust: Trust,
  signal: AbortSignal | undefined,
): AsyncGenerator<Uint8Array, void> {
  const first = new Spool(signal);
  let second = new Spool(signal);
  const explain = (cause: unknown): never => {
    throwIfAborted(signal);
    if (cause instanceof ClientError) throw cause;
    const message = `the report lacks its time stamps or witnesses: ${errorMessage(cause).replace(/\.$/, "")}`;
    // The log of a ledger comes back with it, so only witnesses or another publisher can be ahead.
    const mayBeAhead = policy !== undefined || forStamps !== undefined;
    const advice = `${mayBeAhead ? "After a restore, begin a new log. Otherwise try" : "Try"} again, or give \`checkpoints: false\``;
    throw new ClientError("unreachable", `${message}. ${advice}`, { retryable: true, cause });
  };
  const anchor = async (left: number): Promise<Anchors | undefined> => {
    try {
      const found = await find(() => first.read());
      if (found !== undefined) await second.fill(addWitnesses(first.read(), found.log, found.note, found.timestamps));
      return found;
    } catch (cause) {
      if (left === 1 || cause instanceof ClientError) throw cause;
      await second.close();
      second = new Spool(signal);
      return anchor(left - 1);
    }
  };
  try {
    await first.fill(plain);
    const found = await anchor(attempts).catch(explain);
    if (found === undefined) return yield* first.read();
    await first.close();
    const { error } = await verify(second.read(), {
      ...trust,
      witnesses: policy && { policy },
      isKnownViewer: isOwnViewer,
    });
    if (error?.code === "no-quorum") explain(error);
    if (error?.code === "not-included") explain(new Error("the log has another history than the ledger"));
    if (error !== undefined) throw refusal("the report with its checkpoint", error);
    if (found.timestamps.length > 0) warnOfLacks(found, forStamps);
    yield* second.read();
  } finally {
    await Promise.all([first.close(), second.close()]);
  }
}

function policyIn(text: string): WitnessPolicy {
  try {
    return parsePolicy(text);
  } catch (cause) {
    throw malformed(`"policy" must be the text of a policy: ${errorMessage(cause)}`, cause);
  }
}
