/**
 * Fills a store with the state of a snapshot while the host reads the file. So the state is never
 * in memory twice. Give `take` to the reader that verifies the snapshot. If the snapshot turns out
 * to be invalid, drop this object and the state with it.
 */
import type { ViewStart } from "@sealane/consensus";
import { type IndexedMap, type Installation, KvError, Store } from "@sealane/kv";
import type { PageFile } from "@sealane/kv/internal";
import { LedgerError } from "@sealane/ledger";
import type { LedgerBase, MapHead, SnapshotStart, TakeState } from "@sealane/ledger/snapshot";
import { type Seqno, seqno, type View, view } from "@sealane/wire";
import type { Carried } from "./carried.js";

/** A verified snapshot from which a log can continue. */
export interface StartSnapshot {
  readonly base: LedgerBase;
  /** The state at `base.seqno`. */
  readonly store: Store;
  /** @internal Set if this is a checkpoint of the page file, which can stand for a snapshot. */
  readonly carried?: Carried;
}

export class SnapshotState {
  readonly #store: Store;
  #installation: Installation | undefined;

  constructor(indexedMaps: readonly IndexedMap[]);
  /** @internal */
  constructor(indexedMaps: readonly IndexedMap[], pages: PageFile | undefined);
  constructor(indexedMaps: readonly IndexedMap[], pages?: PageFile) {
    this.#store = new Store(indexedMaps, pages);
  }

  /** This and the function that it returns throw LedgerError `bad-snapshot` for a bad state. */
  readonly take: TakeState = (map, start) => {
    const takeEntry = refusing(() => this.#installMap(map, start));
    return (entry) => refusing(() => takeEntry(entry));
  };

  /**
   * @internal Does most of the work of `end`, and yields the part that is done at each pause.
   * @throws LedgerError `bad-snapshot`.
   */
  *steps(): Generator<number, void, undefined> {
    const steps = this.#installation?.steps?.();
    const next = () => refusing(() => steps?.next());
    for (let step = next(); step?.done === false; step = next()) yield step.value;
  }

  /**
   * Call this when the snapshot is verified.
   * @throws LedgerError `bad-snapshot` when the snapshot has no map, or a key twice.
   */
  end(base: LedgerBase): StartSnapshot {
    const installation = this.#installation;
    if (installation === undefined) throw new LedgerError("bad-snapshot", "the snapshot has no state");
    refusing(() => installation.end());
    return { base, store: this.#store };
  }

  #installMap(map: MapHead, { seqno: at, viewHistory }: SnapshotStart): ReturnType<Installation["map"]> {
    if (this.#installation === undefined) {
      const starts = viewStarts(viewHistory);
      const viewAt = (written: Seqno): View => starts.findLast((start) => start.seqno <= written)?.view ?? view(0);
      this.#installation = this.#store.install({ view: viewAt(at), seqno: at }, viewAt);
    }
    return this.#installation.map(map);
  }
}

/**
 * Converts the views of a snapshot into the form that consensus uses.
 * @param history - The first seqno of each view, from view 1. A view without entries repeats the
 * start of the next one (docs/spec/ledger.md §10.2). The result leaves such views out.
 */
export function viewStarts(history: readonly number[]): ViewStart[] {
  return history.flatMap((first, index) =>
    history[index + 1] === first ? [] : [{ view: view(index + 1), seqno: seqno(first) }],
  );
}

function refusing<T>(run: () => T): T {
  try {
    return run();
  } catch (cause) {
    if (!(cause instanceof KvError)) throw cause;
    throw new LedgerError("bad-snapshot", `the state of the snapshot is invalid: ${cause.message}`, { cause });
  }
}
