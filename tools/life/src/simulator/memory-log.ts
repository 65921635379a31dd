/** A publisher and its witnesses in memory. They make the decisions of the real ones. */
import type { CryptoSuite } from "@sealane/crypto";
import { type BackupPlace, backupContents } from "@sealane/ledger/backup";
import {
  createSigner,
  decideCosigning,
  extendLog,
  formatCosignRequest,
  formatKey,
  type LogPlace,
  type LogProgress,
  type NoteSigner,
  signCheckpoint,
  TileReader,
} from "@sealane/ledger/witness";
import { seqno, utf8 } from "@sealane/wire";
import { policyOf } from "../policy.js";
import { WITNESSES } from "../world.js";

const SEED_BYTES = 32;

export class MemoryLog {
  readonly policy: string;
  readonly log: LogPlace;
  readonly #suite: CryptoSuite;
  readonly #signer: NoteSigner;
  readonly #witnesses: readonly { readonly signer: NoteSigner; readonly notes: Map<string, string> }[];
  #progress: LogProgress | undefined;

  constructor(suite: CryptoSuite) {
    this.#suite = suite;
    const files = new Map<string, Uint8Array>();
    this.log = {
      read: async (name) => files.get(name),
      write: async (name, bytes) => void files.set(name, bytes.slice()),
    };
    this.#signer = createSigner("log", "example.com/accounts", suite.randomBytes(SEED_BYTES));
    this.#witnesses = WITNESSES.map((name) => ({
      signer: createSigner("witness", name, suite.randomBytes(SEED_BYTES)),
      notes: new Map(),
    }));
    const keys = this.#witnesses.map(({ signer }) => formatKey(signer.key));
    this.policy = policyOf(formatKey(this.#signer.key), keys);
  }

  /** @throws {WitnessError} `fork` or `cut-off` if the backup contradicts the log. */
  async publish(backup: BackupPlace, serviceCertificate: string, nowMs: number): Promise<void> {
    // A backup has only committed entries.
    const source = { ...backupContents(backup), committedSeqno: async () => seqno(Number.MAX_SAFE_INTEGER) };
    const oldSize = this.#progress?.size ?? 0;
    const tree = await extendLog(source, this.log, {
      suite: this.#suite,
      serviceCertificate,
      progress: this.#progress,
    });
    if (tree === undefined) throw new Error("the backup is empty");
    this.#progress = tree.progress;
    const note = signCheckpoint(this.#signer, tree);
    const request = formatCosignRequest(oldSize, await new TileReader(this.log, tree).consistencyProof(oldSize), note);
    const lines = this.#witnesses.map(({ signer, notes }) => {
      const decision = decideCosigning({ signer, notes, logs: [this.#signer.key] }, request, Math.floor(nowMs / 1_000));
      if (decision.status !== 200) throw new Error(`a witness answers ${decision.status}: ${decision.body}`);
      notes.set(decision.checkpoint.origin, decision.note);
      return decision.body;
    });
    await this.log.write("checkpoint", utf8(note + lines.join("")));
  }
}
