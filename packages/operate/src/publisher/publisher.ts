/**
 * One round of publishing, in the order that makes a kill at any moment harmless
 * (docs/spec/witnesses.md §5): tiles, our own memory, the witnesses, the checkpoint.
 */
import type { BackupSource } from "@sealane/ledger/backup";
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
import { utf8 } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { nativeSuite } from "../inputs.js";
import { type Asked, askWitness, type Offer } from "./ask-witness.js";
import type { PublishedPlace } from "./published-place.js";
import type { StateDirectory } from "./state-directory.js";

export interface PublisherParts {
  readonly source: Omit<BackupSource, "snapshots">;
  readonly place: PublishedPlace;
  readonly directory: Pick<StateDirectory<LogProgress>, "signer" | "state" | "save">;
  readonly policy: WitnessPolicy;
}

export interface Round {
  readonly size: number;
  readonly root: Uint8Array;
  /** By the names in the policy. */
  readonly answers: ReadonlyMap<string, Asked>;
  readonly hasQuorum: boolean;
  /** False if the place keeps its older checkpoint, because only that one has a quorum. */
  readonly isPublished: boolean;
}

export class Publisher {
  readonly #parts: PublisherParts;
  /** What each witness has cosigned last. Knowing it saves a request. */
  readonly #sizes = new Map<string, number>();

  constructor(parts: PublisherParts) {
    this.#parts = parts;
  }

  /**
   * @returns undefined while nothing is committed.
   * @throws the errors of `extendLog`. A witness that fails is a result.
   */
  async run(serviceCertificate: string): Promise<Round | undefined> {
    const { source, place, directory, policy } = this.#parts;
    const before = await this.#published();
    const options = {
      suite: nativeSuite,
      serviceCertificate,
      published: before?.checkpoint,
      progress: directory.state,
    };
    const log = await extendLog(source, place, options);
    if (log === undefined) return undefined;
    await directory.save(log.progress);

    const { size, root } = log;
    const note = signCheckpoint(directory.signer, log);
    const answers = await this.#ask({ note, size, tiles: new TileReader(place, log) });
    const cosignatures = [...answers.values()].flatMap((asked) => (asked.type === "cosigned" ? asked.cosignature : []));
    const hasQuorum = quorumTime(policy, cosignatures) !== undefined;
    // While witnesses are away, proofs for older transactions can still be made.
    const isPublished = hasQuorum || before?.hasQuorum !== true;
    if (isPublished) await place.write("checkpoint", utf8(`${note}${cosignatures.map(({ line }) => line).join("")}`));
    for (const folder of log.outgrown) await place.removeFolder(folder);
    return { size, root, answers, hasQuorum, isPublished };
  }

  async #published() {
    const { place, directory, policy } = this.#parts;
    const file = await place.read("checkpoint");
    if (file === undefined) return undefined;
    try {
      const note = new TextDecoder().decode(file);
      const checkpoint = openCheckpoint(note, [directory.signer.key]);
      const keys = policy.witnesses.map(({ key }) => key);
      return { checkpoint, hasQuorum: quorumTime(policy, verifyCosignatures(note, keys)) !== undefined };
    } catch (cause) {
      if (!(cause instanceof WitnessError)) throw cause;
      const what = `the file "checkpoint" in the place is damaged, or of another log: ${cause.message}`;
      throw new CliError(`${what}. Check --state-dir, or choose an empty place`, { cause });
    }
  }

  async #ask(offer: Offer): Promise<Map<string, Asked>> {
    const asking = this.#parts.policy.witnesses.map(async ({ name, key, url }) => {
      if (url === undefined) return [];
      const asked = await askWitness(url, key, offer, this.#sizes.get(name) ?? 0);
      if (asked.type === "cosigned") this.#sizes.set(name, offer.size);
      return [[name, asked] as const];
    });
    return new Map((await Promise.all(asking)).flat());
  }
}
