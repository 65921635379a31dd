/**
 * The handles and holders of this process. After a hot reload there are old and new ones, and a
 * bundler may have given each its own copy of this package. So the lists are global, and have only
 * what all copies can use. A change of these types needs a new key.
 */
import type { Socket as Link, SocketHandlers } from "@sealane/client/platform";

const KEY = Symbol.for("sealane.neighbours.1");

export interface Neighbour {
  /** The real path of its folder. */
  readonly folder: string;
  /** Undefined for the default application. */
  readonly app: { readonly name: string } | undefined;
  /** The program's own functions, which only a holder calls. */
  readonly clock: unknown;
  readonly observer: unknown;
  /** From `versionOf`. */
  readonly version: string;
  /** Starts its node, unless a process has the folder. */
  hold(): Promise<void>;
  /** Stops its node, if it has one. */
  giveWay(): Promise<void>;
}

export interface OwnHolder {
  /**
   * Opens a session without a socket.
   * @param wanted - The version of the guest. A visitor has none.
   * @returns undefined if the node is stopping.
   */
  admit(wanted: string | undefined, handlers: SocketHandlers): Admitted | undefined;
}

export interface Admitted {
  readonly link: Link;
  readonly app: string;
  readonly lastCommit: string;
}

interface Lists {
  /** The oldest comes first. */
  readonly handles: Set<Neighbour>;
  /** By their secrets. */
  readonly holders: Map<string, OwnHolder>;
}

export function neighbours(): Lists {
  const global: typeof globalThis & { [KEY]?: Lists } = globalThis;
  global[KEY] ??= { handles: new Set(), holders: new Map() };
  return global[KEY];
}

/** The handles that must leave their folder to this one. */
export function replacedBy(handle: Neighbour): Neighbour[] {
  const all = [...neighbours().handles];
  return all.slice(0, Math.max(0, all.indexOf(handle))).filter((earlier) => replaces(handle, earlier));
}

/** The newest handle whose handlers run in the place of those of this one. */
export function successorOf(handle: Neighbour | undefined): Neighbour | undefined {
  const all = [...neighbours().handles];
  if (handle === undefined || !all.includes(handle)) return undefined;
  return all.slice(all.indexOf(handle) + 1).findLast((later) => replaces(later, handle));
}

/** Nobody can compare two functions, so another object counts as other handlers. */
function replaces(later: Neighbour, earlier: Neighbour): boolean {
  // Records may get an application. A folder refuses every other change of its name.
  const fits = earlier.app === undefined || earlier.app.name === later.app?.name;
  const hasOtherObserver = later.observer !== undefined && later.observer !== earlier.observer;
  const differs = later.app !== earlier.app || later.clock !== earlier.clock || hasOtherObserver;
  return later.folder === earlier.folder && fits && differs;
}
