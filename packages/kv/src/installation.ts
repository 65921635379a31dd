/** Fills an empty store with the state of a snapshot, key by key. */
import { type Seqno, seqno, type TxId, type View } from "@sealane/wire";
import { type BuildSteps, BulkLoad } from "./bulk/bulk-load.js";
import { checkKey, checkMapName, checkValue } from "./check.js";
import { KvError } from "./errors.js";
import type { Maps } from "./maps.js";

export type ViewAt = (seqno: Seqno) => View;

/** One key of the committed state. */
export interface CommittedEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The seqno of the write. */
  readonly writtenAt: number;
}

/** Takes the state of a snapshot, key by key. */
export interface Installation {
  /** Begins a map. @returns a function that takes its keys. Everything is copied. */
  map(map: { readonly name: string; readonly changedAt: number }): (entry: CommittedEntry) => void;
  /** Ends the snapshot, and builds its maps. The store can be used now. */
  end(): void;
  /** @internal Does the work of `end` with pauses. Call `end` afterwards. */
  steps?(): BuildSteps;
}

/** @param ended - Called when the maps hold the whole state. */
export function installation(maps: Maps, at: TxId, viewAt: ViewAt, ended: () => void): Installation {
  const load = new BulkLoad(maps);
  const steps = load.build();
  const names = new Set<string>();

  function install(name: string, changedAt: number, { key, value, writtenAt }: CommittedEntry): void {
    checkKey(key);
    checkValue(value);
    if (writtenAt > changedAt)
      throw new KvError("bad-seqno", `map ${name} changed at ${changedAt}, but was written at ${writtenAt}`);
    const entry = { key, value, txId: { view: viewAt(seqno(writtenAt)), seqno: seqno(writtenAt) } };
    load.add(name, changedAt, entry);
    load.addToIndexes(name, changedAt, entry);
  }

  return {
    map({ name, changedAt }) {
      checkMapName(name);
      if (names.has(name)) throw new KvError("bad-write-set", `map ${name} appears twice`);
      if (changedAt > at.seqno)
        throw new KvError("bad-seqno", `map ${name} changed at ${changedAt}, after the snapshot at ${at.seqno}`);
      names.add(name);
      return (entry) => install(name, changedAt, entry);
    },
    steps: () => steps,
    end() {
      while (steps.next().done !== true);
      ended();
    },
  };
}
