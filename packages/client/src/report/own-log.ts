/**
 * Gives proofs and reports what the log of their own ledger has for them. A folder publishes that
 * log itself, and so do the nodes of a service that has grown from one.
 */
import { type FileContent, type LogSource, type VerifyOptions, verify } from "@sealane/verify";
import { chooseTimestamps } from "@sealane/verify/internal";
import { addWitnesses, lastSeqnoOf, parseCheckpoint, readNote, type WitnessPolicy } from "@sealane/verify/parts";
import { errorMessage } from "@sealane/wire";
import type { ProofRequest, VerifiedProof } from "../evidence-types.js";
import { type Anchoring, type Anchors, warnOfLacks } from "./anchors.js";

export interface OwnLog {
  readonly log: LogSource;
  readonly policy: WitnessPolicy | undefined;
  readonly hasAuthorities: boolean;
  /** See `Anchoring`. */
  readonly attempts?: number;
  /** Runs a round that begins after this call. @returns what has gone wrong in it. */
  round(): Promise<string | undefined>;
  /** Hears why a proof stays without a checkpoint. */
  onError(text: string, cause: unknown): void;
}

interface Found extends Anchors {
  /** Whether the checkpoint has every entry of the file. */
  readonly isPublished: boolean;
  /** What has gone wrong in the round that was run for the file. */
  readonly problem?: string | undefined;
}

/** A report has no verdict to look at. So it fails if it lacks a time stamp or a witness. */
export function anchoringIn(own: OwnLog): Anchoring {
  return {
    policy: own.policy,
    attempts: own.attempts,
    async find(file) {
      const found = await anchorsFor(own, file);
      if (isWhole(own, found)) return found;
      throw new Error(found.problem ?? "the log does not have its last entries yet");
    },
  };
}

/** For a ledger that no longer publishes. It takes the time stamps that are there. */
export function earlierStamps(log: LogSource, advice: string): Anchoring {
  return {
    policy: undefined,
    advice,
    async find(file) {
      const found = await anchorsIn(log, file);
      if (found.timestamps.length > 0) return found;
      warnOfLacks(found, advice);
      return undefined;
    },
  };
}

/**
 * @param prove - Gets the proof from the ledger.
 * @returns the proof with what the log has for it, and the verdict on that whole file. After a
 * failure, it is the proof alone.
 */
export async function anchoredProof(
  own: OwnLog,
  prove: (options: ProofRequest) => Promise<VerifiedProof>,
  options: ProofRequest & Pick<VerifyOptions, "serviceCertificate">,
): Promise<VerifiedProof> {
  let alone = await prove(options);
  const { change, at, isSelfContained } = alone.facts;
  // Time stamps and witnesses cover "no change" only through an entry that says so.
  const needsStatement = (change === undefined || at !== undefined) && !isSelfContained;
  if (options.record === undefined && needsStatement) alone = await prove({ ...options, record: true });
  const { proof } = alone;
  const { serviceCertificate, crypto } = options;
  for (let left = own.attempts ?? 1; ; left--) {
    try {
      const found = await anchorsFor(own, () => proof);
      let text = "";
      for await (const part of addWitnesses(proof, found.log, found.note, found.timestamps)) text += part;
      const whole = text.trimEnd();
      const verdict = await verify(whole, { serviceCertificate, crypto, kinds: ["proof"] });
      if (verdict.error !== undefined) throw verdict.error;
      return { proof: whole, facts: verdict.facts, verdict };
    } catch (cause) {
      options.signal?.throwIfAborted();
      if (left > 1) continue;
      own.onError(`a proof has no checkpoint: ${errorMessage(cause)}`, cause);
      return alone;
    }
  }
}

/** Runs a round first if the log lacks something. */
async function anchorsFor(own: OwnLog, file: () => FileContent): Promise<Found> {
  const first = await anchorsIn(own.log, file).catch(() => undefined); // The round repairs or reports that.
  if (first !== undefined && isWhole(own, first)) return first;
  const problem = await own.round();
  const found = await anchorsIn(own.log, file).catch((cause: unknown) => {
    throw problem === undefined ? cause : new Error(problem, { cause });
  });
  return { ...found, problem };
}

function isWhole({ hasAuthorities }: OwnLog, { isPublished, isStamped }: Found): boolean {
  return isPublished && (isStamped || !hasAuthorities);
}

/** @throws {WitnessError} if the log is missing or damaged. */
async function anchorsIn(log: LogSource, file: () => FileContent): Promise<Found> {
  const note = await readNote(log);
  const last = await lastSeqnoOf(file());
  return { log, note, ...(await chooseTimestamps(file(), log, note)), isPublished: parseCheckpoint(note).size > last };
}
