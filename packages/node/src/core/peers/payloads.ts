/** The entries that follow the header of an append-entries message, as the ledger has them. */
import type { CryptoSuite } from "@sealane/crypto";
import { entriesDigest, type Ledger } from "@sealane/ledger/append";
import { seqno } from "@sealane/wire";
import type { AppendEntries } from "@sealane/wire/messages";

export interface Payload {
  readonly entries: readonly Uint8Array[];
  /**
   * 32 bytes. The header contains it, which binds the entries to the header (docs/spec/channel.md
   * §5).
   */
  readonly digest: Uint8Array;
}

export type Payloads = ReturnType<typeof payloadsOf>;

export function payloadsOf(suite: CryptoSuite, ledger: Pick<Ledger, "range" | "digests">) {
  const nothing = from([]);

  /** @returns the entries that a message covers; undefined when they are not in memory. */
  function of({ prevSeqno, seqno: last }: AppendEntries): Payload | undefined {
    // A heartbeat reaches a peer that is far behind, whatever is left in memory.
    if (last === prevSeqno) return nothing;
    const first = seqno(prevSeqno + 1);
    const entries = ledger.range(first, last);
    const digests = ledger.digests(first, last);
    if (entries === undefined || digests === undefined) return undefined;
    return { entries, digest: entriesDigest(suite, [digests]) };
  }

  /** @param entries - Entries that the host has read from its files. */
  function from(entries: readonly Uint8Array[]): Payload {
    const digests = entries.map((entry) => suite.sha256(entry));
    return { entries, digest: entriesDigest(suite, digests) };
  }

  return { of, from };
}
