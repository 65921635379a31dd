/**
 * Limits how many snapshots a node sends at the same time. Anyone may fetch one, so strangers could
 * take every place and read slowly. So a stranger gives way to a known node: one for which a member
 * has signed. But one member can sign for enough nodes to fill all places. So a known node can also
 * take the place of the slowest known node, and a stranger that of the slowest stranger. The loser
 * can continue its download later where it stopped.
 */

/** The number of files that a node sends at the same time. */
export const SENDING_MAX = 8;
/** A stranger gets no free place if its network (`remoteNetwork`) has this many places. */
export const SENDING_OF_SENDER_MAX = 4;
/**
 * For this many ms, only a stranger can lose its place, and only to a known node. So all others
 * make progress.
 */
export const PLACE_MS_MIN = 2_000;

/** A client must read at least this fast. It gets the grace period, in ms, on top. */
const RATE_BYTES_PER_MS = 128;
const SENDING_GRACE_MS = 30_000;

/** How long a file of this size may take. */
export function sendingTimeoutMs(bytes: number): number {
  return SENDING_GRACE_MS + Math.ceil(bytes / RATE_BYTES_PER_MS);
}

export class SendingPlaces {
  readonly #places = new Set<SendingPlace>();

  /**
   * @param sender - The network that the request came from (`remoteNetwork`).
   * @param isKnown - Whether a member has signed for the node that asks.
   * @returns undefined if there is no place now.
   */
  take(sender: string, isKnown: boolean, nowMs: number): SendingPlace | undefined {
    const place: SendingPlace = sendingPlace(sender, isKnown, nowMs, () => this.#places.delete(place));
    const all = [...this.#places];
    const own = all.filter((other) => other.sender === sender);
    const isSenderAtLimit = own.length >= SENDING_OF_SENDER_MAX;
    if (all.length >= SENDING_MAX || (isSenderAtLimit && !place.isKnown)) {
      const mayLose = (other: SendingPlace): boolean =>
        other.isKnown === place.isKnown ? nowMs - other.sinceMs >= PLACE_MS_MIN : place.isKnown;
      const givesWay = (isSenderAtLimit ? own : all)
        .filter(mayLose)
        .sort((a, b) => Number(a.isKnown) - Number(b.isKnown) || a.rateAt(nowMs) - b.rateAt(nowMs))[0];
      if (givesWay === undefined) return undefined;
      givesWay.giveWay();
    }
    this.#places.add(place);
    return place;
  }
}

export type SendingPlace = ReturnType<typeof sendingPlace>;

/** @param free - Frees the place. It may be called more than once. */
function sendingPlace(sender: string, isKnown: boolean, sinceMs: number, free: () => void) {
  const losing = new AbortController();
  const lost: AbortSignal = losing.signal;
  let bytes = 0;
  return {
    sender,
    isKnown,
    sinceMs,
    free,
    /** Aborted when another node gets this place. */
    lost,
    /** The average number of bytes per ms. */
    rateAt: (nowMs: number): number => bytes / Math.max(1, nowMs - sinceMs),
    /** Yields the same pieces, and counts their bytes. */
    async *count(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
      for await (const piece of pieces) {
        bytes += piece.length;
        yield piece;
      }
    },
    giveWay(): void {
      free();
      losing.abort();
    },
  };
}
