/**
 * Keeps the entries in memory and in the file `log`. Beside it, `state.json` has the view, the vote
 * and the number of durable entries. That number tells a write that a crash has torn from the loss
 * of an entry that the other node relies on.
 */
import * as fs from "node:fs";
import { join } from "node:path";
import type { HardState } from "@sealane/consensus";
import type { AeadKey } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { type LedgerEntry, open, verify } from "./entries.js";
import { load, save } from "./files.js";
import { print } from "./print.js";

export function saveState(folder: string, hardState: HardState, durableCount: number): void {
  save(join(folder, "state.json"), "state 1", { hardState, durableCount });
}

export class Ledger {
  readonly entries: LedgerEntry[] = [];
  readonly key: AeadKey;
  hardState: HardState;
  /** Each hash covers one entry and the hash before it. */
  readonly #hashes: Uint8Array[] = [];
  readonly #folder: string;
  readonly #file: number;
  readonly #serviceCertificate: Uint8Array;

  /** Reads the stored entries, and checks each tag and signature again. */
  constructor(folder: string, key: AeadKey, serviceCertificate: Uint8Array) {
    [this.#folder, this.key, this.#serviceCertificate] = [folder, key, serviceCertificate];
    const state = load<{ hardState: HardState; durableCount: number }>(join(folder, "state.json"), "state 1");
    this.hardState = state.hardState;
    this.#file = fs.openSync(join(folder, "log"), "a+", 0o600);
    const bytes = new Uint8Array(fs.readFileSync(this.#file));
    for (const entry of open(key, bytes).slice(0, state.durableCount)) if (this.accepts(entry)) this.#add(entry);
    if (this.entries.length < state.durableCount) {
      const entry = `Entry ${this.entries.length + 1} of ${join(folder, "log")}`;
      throw new Error(`${entry} was durable, but is damaged or missing. Copy that file from the other node.`);
    }
    const tornBytes = bytes.length - this.#truncate();
    if (tornBytes > 0) print(`ledger: dropped ${tornBytes} bytes that this node had not acknowledged`);
  }

  /** What the next signature signs. */
  get hash(): Uint8Array {
    return this.#hashes.at(-1) ?? suite.sha256(this.#serviceCertificate);
  }

  accepts(entry: LedgerEntry): boolean {
    if (entry.seqno !== this.entries.length + 1) return false;
    return !("signature" in entry) || verify(entry.signature, this.hash, this.#serviceCertificate);
  }

  append(entry: LedgerEntry): void {
    fs.appendFileSync(this.#file, entry.sealed);
    this.#add(entry);
  }

  rollback(to: number): void {
    this.entries.length = this.#hashes.length = to;
    this.sync(); // The number must fall first. Otherwise a crash would look like a loss.
    this.#truncate();
  }

  sync(hardState = this.hardState): void {
    fs.fsyncSync(this.#file);
    saveState(this.#folder, hardState, this.entries.length);
    this.hardState = hardState;
  }

  #add(entry: LedgerEntry): void {
    this.#hashes.push(suite.sha256(this.hash, entry.sealed));
    this.entries.push(entry);
  }

  /** Cuts the file after the last entry, and returns its size. */
  #truncate(): number {
    const bytes = this.entries.reduce((sum, entry) => sum + entry.bytes, 0);
    fs.ftruncateSync(this.#file, bytes);
    return bytes;
  }
}
