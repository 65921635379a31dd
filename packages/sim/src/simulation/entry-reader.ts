/**
 * Reads the public part of ledger entries for the checks. Each entry is decoded once, although
 * every node holds it.
 */

import { simulatedSuite } from "@sealane/crypto/simulated";
import { decodeEntry } from "@sealane/ledger";
import { NODES_INFO_TABLE } from "@sealane/ledger/append";
import { fieldsOf, fromUtf8, NodeId } from "@sealane/wire";
import { Hash } from "../hash.js";
import type { StoredEntry } from "../invariants/stored-entry.js";

/** The table in which a node writes the voters of the service. */
const CONFIGURATION_TABLE = "public:sealane.gov.configuration";

export class EntryReader {
  /**
   * Decoding computes digests that the checks do not use, so the simulated suite is enough.
   */
  readonly #suite = simulatedSuite((length) => new Uint8Array(length));
  /** Decoded entries, by the hash of their bytes. */
  readonly #known = new Map<string, StoredEntry>();

  /** @param bytes - A whole entry. */
  read(bytes: Uint8Array): StoredEntry {
    const data = new Hash().addBytes(bytes).hex;
    const known = this.#known.get(data);
    if (known !== undefined) return known;
    const { seqno, view, isSignature, publicMaps } = decodeEntry(this.#suite, undefined, bytes);
    const written = publicMaps.find(({ name }) => name === CONFIGURATION_TABLE)?.writes[0]?.[1];
    const configuration = written === undefined ? undefined : nodesIn(written);
    const records = publicMaps.find(({ name }) => name === NODES_INFO_TABLE)?.writes ?? [];
    const named = (flag: "retired_committed" | "spare"): readonly NodeId[] =>
      records.flatMap(([id, record]) => (hasFlag(record, flag) ? [NodeId.parse(fromUtf8(id))] : []));
    const retired = named("retired_committed");
    const spares = named("spare");
    const entry = {
      seqno,
      view,
      isSignature,
      signature: isSignature,
      bytes: bytes.length,
      data,
      ...(configuration !== undefined && { configuration }),
      ...(retired.length > 0 && { retired }),
      ...(spares.length > 0 && { spares }),
    };
    this.#known.set(data, entry);
    return entry;
  }
}

function nodesIn(value: Uint8Array): readonly NodeId[] {
  const { nodes } = fieldsOf(JSON.parse(fromUtf8(value)));
  if (!Array.isArray(nodes)) throw new Error("a configuration has no list of nodes");
  return nodes.map((id) => NodeId.parse(id));
}

/**
 * Whether the record of a node says that its removal is complete (docs/spec/consensus.md §11.3).
 */
function hasFlag(record: Uint8Array, flag: "retired_committed" | "spare"): boolean {
  return fieldsOf(JSON.parse(fromUtf8(record)))[flag] === true;
}
