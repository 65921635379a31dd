/** Writes a ledger as CCF 7 does when it signs in COSE form alone, with sorted headers. */

import { coseSignedBytes } from "@sealane/verify/parts";
import { base64, concatBytes, seqno, utf8, type WriteSet } from "@sealane/wire";
import { decode as decodeCbor, encode as encodeCbor } from "cborg";
import { encodeCoseSign1 } from "../src/cose/encode-cose.js";
import { signCose } from "../src/cose/sign-cose.js";
import type { DecodedEntry } from "../src/entry/decode-entry.js";
import { type EntryInput, encodeEntry } from "../src/entry/encode-entry.js";
import { commitEvidence } from "../src/entry/ledger-secrets.js";
import { COSE_SIGNATURES_TABLE, SINGLE_KEY, TREE_TABLE } from "../src/entry/signature-record.js";
import { MerkleTree } from "../src/tree/merkle-tree.js";
import { at, decode, genesis, put, secrets, service, serviceSigner, suite, V2 } from "./fixture.js";

export class CoseOnlyLedger {
  readonly entries: DecodedEntry[] = [];
  readonly tree = new MerkleTree(suite);

  /** Begins with three entries, of which the last is a signature. */
  constructor() {
    this.append({ writeSet: genesis() })
      .append({ writeSet: put("key", "value") })
      .sign();
  }

  append(input: Omit<EntryInput, "view" | "seqno">): this {
    const entry = decode({ bytes: encodeEntry(suite, secrets, { ...input, view: V2, seqno: seqno(this.tree.size) }) });
    this.entries.push(entry);
    this.tree.append(entry.leaf);
    return this;
  }

  /** The options make a false signature. */
  sign({ by = service, names = this.tree.size, root = this.tree.root(), tree = this.tree.serialise() } = {}): this {
    const usual = signCose(suite, serviceSigner(by), { view: V2, seqno: seqno(names) }, root);
    // The library sorts the keys of maps.
    const protectedBytes = new Uint8Array(encodeCbor(decodeCbor(usual.protectedBytes, { useMaps: true })));
    const signature = suite.sign(by.keyPair.privateKey, coseSignedBytes({ protectedBytes }, root));
    const writeSet: WriteSet = [
      single(COSE_SIGNATURES_TABLE, utf8(JSON.stringify(base64(encodeCoseSign1({ protectedBytes, signature }))))),
      single(TREE_TABLE, tree),
    ];
    return this.append({ writeSet });
  }

  /** The COSE receipt of an entry whose signature is the next entry. */
  receipt(of: number): Uint8Array {
    const entry = at(this.entries, of - 1);
    const signed = at(this.entries, of).coseOnly;
    if (signed === undefined) throw new Error(`entry ${of + 1} is not a signature`);
    const { writeSetDigest, claimsDigest = new Uint8Array(32) } = entry;
    const path = MerkleTree.deserialise(suite, signed.tree).path(of);
    const proof = { writeSetDigest, commitEvidence: commitEvidence(suite, secrets, entry), claimsDigest, path };
    return encodeCoseSign1({ ...signed.cose, proof });
  }

  /** An open chunk with the entries from `first` on. */
  chunk(first = 1): Uint8Array {
    return concatBytes(new Uint8Array(8), ...this.entries.slice(first - 1).map(({ bytes }) => bytes));
  }
}

function single(name: string, value: Uint8Array): WriteSet[number] {
  return { name, writes: [[SINGLE_KEY, value]], removes: [] };
}
