/** The service beside which the table measures Sealane. */
import { startEtcdGenerator } from "../load/etcd-generator.js";
import { type Generator, startGenerator } from "../load/generator.js";
import { startEtcd } from "../servers/etcd.js";
import { type SealaneOptions, startSealane } from "../servers/sealane.js";
import type { Servers, Target } from "../servers/servers.js";

export interface Peer {
  readonly name: string;
  /** Only the lines in which a backup catches up have relays. */
  start(dir: string, options: Pick<SealaneOptions, "curve" | "relays" | "snapshotEvery">): Promise<Servers>;
  startGenerator(target: Target): Promise<Generator>;
}

export function etcdPeer(program: string): Peer {
  return {
    name: "etcd",
    start: (dir, { relays }) => startEtcd(dir, program, relays && { relays, hasDefaultSnapshots: true }),
    startGenerator: startEtcdGenerator,
  };
}

/** @param release - A built checkout. The client is always that of this release. */
export function releasePeer(release: string): Peer {
  return {
    name: "earlier release",
    start: (dir, options) => startSealane(dir, { ...options, release }),
    startGenerator,
  };
}
