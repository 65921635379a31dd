/**
 * Puts time stamps and the signatures of witnesses into a report. They stand at the start of the
 * file, but depend on all its pages. So the file is whole before its reader gets the first byte.
 */
import { isOwnViewer } from "@sealane/receipt/audit";
import { type FileContent, type LogSource, parsePolicy, verify } from "@sealane/verify";
import { addWitnesses, lastSeqnoOf, readNote, timestampsFor, type WitnessPolicy } from "@sealane/verify/parts";
import { errorMessage } from "@sealane/wire";
import type { CallOptions } from "../call-options.js";
import { ClientError, malformed } from "../errors.js";
import { refusal } from "../evidence.js";
import { ANY, refuseUnknown } from "../known-options.js";
import type { Trust } from "../past.js";
import { throwIfAborted } from "../waits.js";
import { coveringNote } from "./covering-note.js";
import type { ReportOptions } from "./options.js";
import { Spool } from "./spool.js";

/** A publisher that runs every minute has several tries in this time. */
const WAIT_MS_DEFAULT = 300_000;

/** What `addWitnesses` takes. */
export interface Anchors {
  readonly log: LogSource;
  readonly note: string;
  readonly timestamps: Awaited<ReturnType<typeof timestampsFor>>;
}

export interface Anchoring {
  /** The file must pass it. */
  readonly policy: WitnessPolicy | undefined;
  /** @returns undefined if the file is to stay as it is. */
  find(file: () => FileContent): Promise<Anchors | undefined>;
}

/** @throws {ClientError} `malformed`. */
export function publishedLog(
  given: Exclude<ReportOptions["checkpoints"], false | undefined>,
  { signal, timeoutMs: waitMs = WAIT_MS_DEFAULT }: CallOptions,
): Anchoring {
  refuseUnknown('"checkpoints"', given, { log: ANY, policy: ANY });
  const { log } = given;
  if (typeof log?.read !== "function") throw malformed('"log" must come from `openLogSource`');
  const policy = given.policy === undefined ? undefined : policyIn(given.policy);
  return {
    policy,
    async find(file) {
      const last = await lastSeqnoOf(file());
      const found = policy ? await coveringNote(last, { log, policy, waitMs, signal }) : { note: await readNote(log) };
      if ("lack" in found) throw new Error(`no quorum has signed within ${waitMs} ms: ${found.lack}`);
      const timestamps = await timestampsFor(file(), log, found.note);
      if (policy === undefined && !isStamped(last, timestamps)) {
        if (timestamps.length === 0) throw new Error("the log has no time stamp for these entries yet");
        process.emitWarning("a report has entries without a time stamp. Publish the log first", "Sealane");
      }
      return policy === undefined && timestamps.length === 0 ? undefined : { log, note: found.note, timestamps };
    },
  };
}

/** @param last - The last entry that a file shows, or 0. */
export function isStamped(last: number, timestamps: Anchors["timestamps"]): boolean {
  // The second line of a checkpoint is the size of its tree.
  return last === 0 || timestamps.some(({ checkpoint }) => Number(checkpoint.split("\n")[1]) > last);
}

/** It yields nothing before the verifier has accepted the whole new file. */
export async function* anchored(
  plain: AsyncIterable<Uint8Array>,
  { policy, find }: Anchoring,
  trust: Trust,
  signal: AbortSignal | undefined,
): AsyncGenerator<Uint8Array, void> {
  const [first, second] = [new Spool(signal), new Spool(signal)];
  const explain = (cause: unknown): never => {
    throwIfAborted(signal);
    if (cause instanceof ClientError) throw cause;
    const message = `the report lacks its time stamps or witnesses: ${errorMessage(cause).replace(/\.$/, "")}`;
    const advice = "After a restore, begin a new log. Otherwise try again, or give `checkpoints: false`";
    throw new ClientError("unreachable", `${message}. ${advice}`, { retryable: true, cause });
  };
  try {
    await first.fill(plain);
    const found = await find(() => first.read()).catch(explain);
    if (found === undefined) return yield* first.read();
    await second.fill(addWitnesses(first.read(), found.log, found.note, found.timestamps)).catch(explain);
    await first.close();
    const { error } = await verify(second.read(), {
      ...trust,
      witnesses: policy && { policy },
      isKnownViewer: isOwnViewer,
    });
    if (error?.code === "no-quorum") explain(error);
    if (error?.code === "not-included") explain(new Error("the log has another history than the ledger"));
    if (error !== undefined) throw refusal("the report with its checkpoint", error);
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
