/**
 * The accepted connections that have not proven who they come from. Anyone who reaches the port can
 * make them and claim any id, so their number is limited. When there are too many, the transport
 * closes an old one. A correct node needs only one or two round trips for its proof, and it
 * connects again after a close. An attacker cannot keep a place.
 *
 * Connections from addresses where no peer is expected are closed first. Among them, the address
 * with the most connections loses its oldest one. So neither one address nor many can drive out a
 * peer that comes from its usual address.
 */
import type { NodeId } from "@sealane/wire";

export interface Visitor {
  /** The remote address, in the form that `remoteNetwork` returns. */
  readonly remoteNetwork: string;
  /** The id that the first frame has claimed. */
  readonly peer: NodeId | undefined;
}

export interface LobbyLimits {
  readonly total: number;
  /** The most connections from one remote address. An IPv6 /64 network counts as one address. */
  readonly perNetwork: number;
  readonly perPeer: number;
}

/** Each connection costs a file descriptor and up to 64 KiB. Several nodes may share an address. */
export const LOBBY_LIMITS: LobbyLimits = { total: 64, perNetwork: 16, perPeer: 4 };

export class Lobby<T extends Visitor> {
  readonly #limits: LobbyLimits;
  readonly #isKnown: (network: string) => boolean;
  /** The oldest connection comes first. */
  readonly #visitors = new Set<T>();

  /** @param isKnown - Says whether a peer is expected to connect from a network. */
  constructor(limits: LobbyLimits, isKnown: (network: string) => boolean) {
    this.#limits = limits;
    this.#isKnown = isKnown;
  }

  get size(): number {
    return this.#visitors.size;
  }

  /** Adds a new connection. @returns the connection to close, if there are too many now. */
  admit(visitor: T): T | undefined {
    this.#visitors.add(visitor);
    const { total, perNetwork } = this.#limits;
    const visitors = [...this.#visitors];
    const neighbours = visitors.filter(({ remoteNetwork }) => remoteNetwork === visitor.remoteNetwork);
    if (neighbours.length > perNetwork) return this.#remove(neighbours[0]);
    return visitors.length > total ? this.#removeOneOf(visitors) : undefined;
  }

  /**
   * A connection has named its peer. @returns the connection to close, if too many claim this peer.
   */
  claimed(visitor: T): T | undefined {
    const ofPeer = [...this.#visitors].filter(({ peer }) => peer === visitor.peer);
    return ofPeer.length > this.#limits.perPeer ? this.#removeOneOf(ofPeer) : undefined;
  }

  /** A connection is proven or closed. */
  leave(visitor: T): void {
    this.#visitors.delete(visitor);
  }

  #removeOneOf(visitors: readonly T[]): T | undefined {
    const strangers = visitors.filter(({ remoteNetwork }) => !this.#isKnown(remoteNetwork));
    return this.#remove(oldestOfLargestNetwork(strangers.length > 0 ? strangers : visitors));
  }

  #remove(visitor: T | undefined): T | undefined {
    if (visitor !== undefined) this.#visitors.delete(visitor);
    return visitor;
  }
}

function oldestOfLargestNetwork<T extends Visitor>(visitors: readonly T[]): T | undefined {
  const byNetwork = new Map<string, T[]>();
  for (const visitor of visitors) {
    const neighbours = byNetwork.get(visitor.remoteNetwork);
    if (neighbours === undefined) byNetwork.set(visitor.remoteNetwork, [visitor]);
    else neighbours.push(visitor);
  }
  const [largest] = [...byNetwork.values()].toSorted((a, b) => b.length - a.length);
  return largest?.[0];
}
