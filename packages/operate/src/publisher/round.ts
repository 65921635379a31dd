/**
 * One round of publishing, in the order that makes a kill at any moment harmless
 * (docs/spec/witnesses.md §5): tiles, our own memory, the witnesses, the checkpoint, and its
 * time stamps.
 */
import { nativeSuite } from "@sealane/crypto/native";
import type { BackupSource, FileStore } from "@sealane/ledger/backup";
import {
  extendLog,
  type LogProgress,
  openCheckpoint,
  quorumTime,
  signCheckpoint,
  TileReader,
  verifyCosignatures,
  WitnessError,
  type WitnessPolicy,
} from "@sealane/ledger/witness";
import { inheritTimestamps } from "@sealane/verify/internal";
import { errorMessage, utf8 } from "@sealane/wire";
import { OperateError } from "../errors.js";
import type { StateDirectory } from "../state-directory.js";
import { logPlace } from "../store/log-place.js";
import { stampAll, type TimestampAnswer } from "./ask-authority.js";
import { askWitness, type Offer, type WitnessAnswer } from "./ask-witness.js";
import type { Authority } from "./authorities.js";

export interface RoundParts {
  readonly source: Omit<BackupSource, "snapshots">;
  readonly store: FileStore;
  /** The log before a restore, until a round has taken its time stamps. */
  readonly former: FileStore | undefined;
  readonly directory: StateDirectory<LogProgress>;
  readonly policy: WitnessPolicy;
  readonly authorities: readonly Authority[];
  /** What each witness has cosigned last, by its address. Knowing it saves a request. */
  readonly sizes: Map<string, number>;
  readonly quiet: Quiet | undefined;
}

/** Between these two sizes, the log has grown only because its ledger has kept its time stamps. */
export interface Quiet {
  readonly from: number;
  readonly to: number;
}

export interface Round {
  /** The checkpoint covers the entries below this number. */
  readonly size: number;
  readonly root: Uint8Array;
  /** By the names in the policy. */
  readonly answers: ReadonlyMap<string, WitnessAnswer>;
  /** The policy is met. Without a policy no witness is asked, and this is always true. */
  readonly hasQuorum: boolean;
  /** False if the log keeps its older checkpoint, because only that one has a quorum. */
  readonly isPublished: boolean;
  /** One for each time-stamp authority, in their order. */
  readonly timestamps?: readonly TimestampAnswer[];
  /** Sentences about the steps that failed, and that the log does not need. */
  readonly warnings?: readonly string[];
}

/**
 * @returns undefined while nothing is committed.
 * @throws the errors of `extendLog`. A witness that fails is a result.
 */
export async function publishRound(parts: RoundParts, serviceCertificate: string): Promise<Round | undefined> {
  const { source, store, directory, policy, authorities, quiet, former } = parts;
  const place = logPlace(store);
  const before = published(await place.read("checkpoint"), parts);
  const options = { suite: nativeSuite, serviceCertificate, published: before?.checkpoint, progress: directory.state };
  const log = await extendLog(source, place, options);
  if (log === undefined) return undefined;
  await directory.save(log.progress);

  const { size, root } = log;
  const note = signCheckpoint(directory.signer, log);
  const answers = await askAll({ note, size, tiles: new TileReader(place, log) }, parts);
  const cosignatures = [...answers.values()].flatMap((asked) => (asked.type === "cosigned" ? asked.cosignature : []));
  const hasQuorum = quorumTime(policy, cosignatures) !== undefined;
  // While witnesses are away, proofs for older transactions can still be made.
  const isPublished = hasQuorum || before?.hasQuorum !== true;
  if (isPublished) await place.write("checkpoint", utf8(`${note}${cosignatures.map(({ line }) => line).join("")}`));
  const warnings: string[] = [];
  for (const folder of log.outgrown)
    await store.removeFolder(folder).catch((error: unknown) => {
      warnings.push(`the log no longer needs the folder ${folder}, but it cannot be removed: ${errorMessage(error)}`);
    });
  const timestamps = await stampAll(authorities, note, size, place, quiet?.to === size ? quiet.from : size);
  if (former !== undefined)
    await inheritTimestamps(place, log, logPlace(former)).catch((cause: unknown) => {
      const what = `the checkpoint is done, but the time stamps of the former log "${former.location}" cannot be used`;
      throw new OperateError("bad-log", `${what}: ${errorMessage(cause)}`, { cause });
    });
  const more = { ...(timestamps.length > 0 && { timestamps }), ...(warnings.length > 0 && { warnings }) };
  return { size, root, answers, hasQuorum, isPublished, ...more };
}

function published(file: Uint8Array | undefined, { directory, policy }: RoundParts) {
  if (file === undefined) return undefined;
  try {
    const note = new TextDecoder().decode(file);
    const checkpoint = openCheckpoint(note, [directory.signer.key]);
    const keys = policy.witnesses.map(({ key }) => key);
    return { checkpoint, hasQuorum: quorumTime(policy, verifyCosignatures(note, keys)) !== undefined };
  } catch (cause) {
    if (!(cause instanceof WitnessError)) throw cause;
    const what = `the file "checkpoint" in the place is damaged, or of another log: ${cause.message}`;
    throw new OperateError("bad-log", `${what}. Check the state directory, or choose an empty place`, { cause });
  }
}

async function askAll(offer: Offer, { policy, sizes }: RoundParts): Promise<Map<string, WitnessAnswer>> {
  const asking = policy.witnesses.map(async ({ name, key, url = "" }): Promise<[string, WitnessAnswer]> => {
    if (!URL.canParse(url)) return [name, { type: "unreachable", reason: "has no valid address in the policy" }];
    const asked = await askWitness(url, key, offer, sizes.get(url) ?? 0);
    if (asked.type === "cosigned") sizes.set(url, offer.size);
    return [name, asked];
  });
  return new Map(await Promise.all(asking));
}
