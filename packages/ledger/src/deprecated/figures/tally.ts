/** Adds up the figures of all entries of a ledger. */

import { hex, type MapWrites } from "@sealane/wire";
import { tableOffsetOf } from "../../chunks/chunk-cursor.js";
import type { LedgerFile, LedgerSource } from "../../chunks/ledger-source.js";
import type { SignatureRecord } from "../../entry/signature-record.js";
import type { DecodedSnapshot } from "../../snapshot/decode-snapshot.js";
import type { SnapshotMap } from "../../snapshot/layout.js";
import type { VerifiedEntry } from "../../verify/verification.js";
import { TableState } from "./table-state.js";

export interface FileFigures {
  readonly name: string;
  readonly size: number;
  readonly sha256: string;
  readonly first_seqno: number;
  readonly last_seqno: number;
  /** Whether the file has a positions table. */
  readonly complete: boolean;
  readonly committed: boolean;
  /** 0 without a table. */
  readonly positions_offset: number;
  readonly ends_on_signature: boolean;
}

export interface SignatureFigures {
  readonly seqno: number;
  readonly view: number;
  readonly root: string;
  readonly node: string;
  readonly cose: boolean;
  readonly tree_first_leaf: number;
  readonly tree_leaves: number;
  readonly tree_extra_hashes: number;
}

/** Takes all entries in order, from entry 1 on or after `install`. */
export class Tally {
  readonly publicState = new TableState();
  readonly privateState = new TableState();
  readonly entryTypes: Record<string, number> = {};
  readonly views: { readonly view: number; readonly first_seqno: number }[] = [];
  readonly signatures: SignatureFigures[] = [];
  withPrivateWrites = 0;
  /** The first and last entry of each file, by file name. */
  readonly #files = new Map<string, { first: number; last: number; isSignature: boolean }>();
  /** The state already has the entries up to here. */
  #stateSeqno = 0;

  /** Starts with the state of a snapshot. */
  install({ seqno, publicMaps, privateMaps }: DecodedSnapshot): void {
    this.#stateSeqno = seqno;
    this.publicState.apply(publicMaps.map(writesOf));
    this.privateState.apply(privateMaps?.map(writesOf) ?? []);
  }

  add({ entry, file }: VerifiedEntry): void {
    const { signature, entryType, view, publicMaps, privateMaps, seqno, isSignature } = entry;
    this.#files.set(file, { first: this.#files.get(file)?.first ?? seqno, last: seqno, isSignature });
    this.entryTypes[entryType] = (this.entryTypes[entryType] ?? 0) + 1;
    if (entry.privateBytes > 0) this.withPrivateWrites++;
    if (this.views.at(-1)?.view !== view) this.views.push({ view, first_seqno: seqno });
    if (signature !== undefined) this.signatures.push(signatureFigures(signature));
    if (seqno <= this.#stateSeqno) return;
    this.publicState.apply(publicMaps);
    this.privateState.apply(privateMaps ?? []);
  }

  async files(
    source: LedgerSource,
    digestOf: (file: LedgerFile) => Promise<Uint8Array>,
  ): Promise<readonly FileFigures[]> {
    const figures: FileFigures[] = [];
    for (const file of await source.files()) {
      const entries = this.#files.get(file.name);
      if (entries === undefined) continue;
      const table = await tableOffsetOf(file);
      figures.push({
        name: file.name,
        size: file.size,
        sha256: hex(await digestOf(file)),
        first_seqno: entries.first,
        last_seqno: entries.last,
        complete: table !== 0,
        committed: file.name.endsWith(".committed"),
        positions_offset: table,
        ends_on_signature: entries.isSignature,
      });
    }
    return figures.sort((a, b) => a.first_seqno - b.first_seqno);
  }
}

function writesOf({ name, entries }: SnapshotMap): MapWrites {
  return { name, writes: entries.map(({ key, value }) => [key, value]), removes: [] };
}

function signatureFigures({ seqno, view, root, node, cose, tree }: SignatureRecord): SignatureFigures {
  // docs/spec/ledger.md §6.4: the serialised tree starts with two big-endian counts.
  const first = Number(dataView(tree).getBigUint64(8));
  return {
    seqno,
    view,
    root: hex(root),
    node,
    cose: cose !== undefined,
    tree_first_leaf: first,
    tree_leaves: Number(dataView(tree).getBigUint64(0)),
    tree_extra_hashes: first.toString(2).replaceAll("0", "").length,
  };
}

function dataView(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
