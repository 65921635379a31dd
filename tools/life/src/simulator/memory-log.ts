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
import { inheritTimestamps, isTimestampDue, keepTimestamps, loggedTimestamps } from "@sealane/verify/internal";
import { parseCheckpoint, readNote } from "@sealane/verify/parts";
import { seqno, utf8 } from "@sealane/wire";
import { policyOf } from "../policy.js";
import { WITNESSES } from "../world.js";
import type { SimulatedAuthority } from "./simulated-authority.js";

const SEED_BYTES = 32;

export class MemoryLog {
  readonly policy: string;
  readonly log: LogPlace;
  readonly #suite: CryptoSuite;
  readonly #signer: NoteSigner;
  readonly #witnesses: readonly { readonly signer: NoteSigner; readonly notes: Map<string, string> }[];
  #progress: LogProgress | undefined;
  #former: LogPlace | undefined;

  constructor(suite: CryptoSuite, former?: LogPlace) {
    this.#former = former;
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

  async stamp(authority: SimulatedAuthority, timeMs: number): Promise<void> {
    const note = await readNote(this.log);
    const tree = parseCheckpoint(note);
    const text = utf8(note.slice(0, note.indexOf("\n\n") + 1));
    const wanted = { size: tree.size, authority: 1, timeMs };
    const all = await loggedTimestamps(this.log);
    if (isTimestampDue(all, wanted))
      await keepTimestamps(this.log, all, [{ ...wanted, text, token: authority.stamp(text, timeMs) }]);
    if (this.#former !== undefined) await inheritTimestamps(this.log, tree, this.#former);
    this.#former = undefined;
  }
}
