/** Other nodes as sources of entries. A repair walks backwards, but a node sends them in order. */
import { LedgerError } from "@sealane/ledger";
import type { EntrySource } from "@sealane/ledger/internal";
import { seqno } from "@sealane/wire";
import type { PastClient } from "../past/past-client.js";

/** The other node decrypts this much in some milliseconds, before it sends it. */
const ANSWER_BYTES = 256 * 1024;

/** @returns a function that gives the same source for an address each time. */
export function nodeCopies(client: PastClient): (apiAddresses: readonly string[]) => EntrySource[] {
  let known = new Map<string, EntrySource>();
  return (apiAddresses) => {
    known = new Map(apiAddresses.map((address) => [address, known.get(address) ?? copiesAt(client, address)]));
    return [...known.values()];
  };
}

/**
 * It asks for one entry, and for twice as many each time that the walk needs the one before them.
 * So a node receives at most about twice what it lacks.
 */
function copiesAt(client: PastClient, apiAddress: string): EntrySource {
  let held = { from: 0, entries: [] as readonly Uint8Array[] };
  /** Each entry is handed out once, because a later walk must not get a wrong one again. */
  let next = 0;

  async function fetch(at: number, floor: number): Promise<void> {
    const bytes = held.entries.reduce((sum, { length }) => sum + length, 0);
    const growth = Math.min(2, (0.9 * ANSWER_BYTES) / Math.max(1, bytes));
    let count = at === held.from - 1 ? Math.max(1, Math.floor(held.entries.length * growth)) : 1;
    for (held = { from: 0, entries: [] }; ;) {
      const from = Math.max(floor, at - count + 1);
      const entries = await client.entries(apiAddress, {
        from: seqno(from),
        through: seqno(at),
        bytesMax: ANSWER_BYTES,
      });
      const left = at + 1 - from - entries.length;
      if (left <= 0) held = { from, entries };
      if (left <= 0 || from === at) return;
      // The answer was full, or that node lacks one of these entries.
      count = entries.length === 0 ? Math.floor(left / 2) : Math.min(left, entries.length);
    }
  }

  return {
    name: `the node at ${apiAddress}`,
    isNode: true,
    async copiesOf(at, floor) {
      try {
        if (at > next || at < held.from || held.entries.length === 0) await fetch(at, floor);
      } catch (error) {
        if (error instanceof LedgerError) return [new Uint8Array()]; // The answer is not a row of entries.
        throw error;
      }
      next = at - 1;
      return held.entries.slice(at - held.from, at - held.from + 1);
    },
  };
}
