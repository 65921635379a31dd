/**
 * Knows what was really written. It watches the entries that nodes append, and takes changes from
 * their write sets, not from their stamps. Callers come from what the application has noted.
 */
import { map, utf8Text } from "@sealane/kv";
import { decodeEntry, LedgerSecrets } from "@sealane/ledger";
import { timeOf } from "@sealane/ledger/append";
import { authenticated, changes, defineApp, everyone, history, write } from "@sealane/node/core";
import { formatTxId, fromUtf8, seqno as seqnoOf } from "@sealane/wire";
import type { NodeObserver } from "../../src/cluster/node-observer.js";
import type { SimulatedNode } from "../../src/cluster.js";

const notes = map("notes", { key: utf8Text, value: utf8Text });
const writers = map("writers", { key: utf8Text, value: utf8Text });

export const app = defineApp({
  name: "notes",
  inspect: everyone,
  authenticate: [
    {
      headers: ["user"],
      identify: ({ headers: { user } }) => (user === undefined ? undefined : { id: user, roles: [] }),
    },
  ],
  endpoints: {
    /** `put` and `remove` are lists of keys. */
    "POST /notes": write({
      allow: authenticated,
      handler(tx, { query: { put = "", remove = "", value = "", times = "1" }, caller }) {
        for (const key of remove.split(",")) if (key !== "") tx.map(notes).delete(key);
        for (const key of put.split(",")) if (key !== "") tx.map(notes).put(key, value.repeat(Number(times)));
        tx.map(writers).put("last", caller.id);
      },
    }),
    "GET /notes/:key": history({ allow: everyone, map: notes, key: ({ params }) => params.key }),
    "GET /notes": changes({ allow: everyone, map: notes, prefix: ({ query }) => query.prefix ?? "" }),
  },
});

export interface TrueChange {
  readonly seqno: number;
  readonly txId: string;
  /** Undefined in an entry without a stamp. */
  readonly time: number | undefined;
  readonly caller: string | undefined;
  readonly key: string;
  /** Undefined for a removal. */
  readonly value: string | undefined;
}

export class Truth implements NodeObserver {
  /** By seqno: what any node has ever appended there. */
  readonly #appended = new Map<number, Map<number, Uint8Array>>();

  handleStart(): void {}
  handleTurn(): void {}
  handleEnd(): void {}

  readonly handleOutput: NodeObserver["handleOutput"] = (_, output) => {
    if (output.type !== "append") return;
    for (const { seqno, view, bytes } of output.entries)
      this.#appended.set(seqno, (this.#appended.get(seqno) ?? new Map()).set(view, bytes.slice()));
  };

  /**
   * All changes that this node has committed, in the order of the ledger.
   * @throws Error if the time runs backwards, or stamps end again.
   */
  committedAt({ replication, config, disk }: SimulatedNode): TrueChange[] {
    const secrets = new LedgerSecrets(disk.secrets ?? config.ledgerSecrets);
    const all: TrueChange[] = [];
    let latest: number | undefined;
    for (let seqno = 1; replication !== undefined && seqno <= replication.commitSeqno; seqno++) {
      const bytes = this.#appended.get(seqno)?.get(replication.viewAt(seqnoOf(seqno))) ?? new Uint8Array();
      const entry = decodeEntry(config.suite, secrets, bytes);
      if (entry.isSignature) continue;
      const time = timeOf(entry.writeSet);
      if ((time ?? -1) < (latest ?? -1)) throw new Error(`time: it goes from ${latest} to ${time} at ${seqno}`);
      latest = time;
      const [own, writer] = [notes, writers].map((each) => entry.writeSet.find(({ name }) => name === each.name));
      const caller = writer?.writes.map(([, id]) => fromUtf8(id))[0];
      const common = { seqno, txId: formatTxId(entry), time, caller };
      const made = [...(own?.writes ?? []), ...(own?.removes.map((key) => [key, undefined] as const) ?? [])];
      const listed = made.map(([key, value]) => ({ ...common, key: fromUtf8(key), value: value && fromUtf8(value) }));
      all.push(...listed.sort((a, b) => (a.key < b.key ? -1 : 1)));
    }
    return all;
  }
}
