/** Connects one cluster with the pages that watch it. */
import { join } from "node:path";
import { linkTo } from "@sealane/receipt/link";
import type { Cluster } from "../cluster/cluster.js";
import type { Wiretap } from "../cluster/wiretap.js";
import { DemoError } from "../errors.js";
import { Attacks } from "./attacks.js";
import { wireOf } from "./eavesdropper.js";
import type { ClusterView, NodeAction } from "./feed.js";
import { Health } from "./health.js";
import type { DemoControl } from "./http.js";
import { Hub } from "./hub.js";
import { ledgerPage, openedEntry, receiptFor } from "./ledger-explorer.js";
import { Meetings } from "./meetings.js";
import { auditFileOf, proofOf } from "./proofs.js";
import { Writes } from "./writes.js";

export interface Dashboard extends DemoControl {
  end(): void;
}

export function dashboard(cluster: Cluster, wiretap: Wiretap): Dashboard {
  const health = new Health();
  const view = (): ClusterView => {
    const seen = cluster.view();
    const certificateFile = join(cluster.dataDir(0), "service.pem");
    return { ...seen, health: health.look(seen, Date.now()), certificateFile };
  };
  const hub = new Hub(view);
  const writes = new Writes(cluster, (data) => hub.send({ event: "write", data }));
  const meetings = new Meetings(
    (id) => cluster.indexOf(id),
    (data) => hub.send({ event: "meeting", data }),
  );
  const attacks = new Attacks(cluster, wiretap);
  wiretap.watch((frame) => meetings.seen(frame));
  const unsubscribe = cluster.subscribe({
    changed: () => hub.changed(),
    observed: (node, events, dropped) => {
      for (const event of events) if (event.group === "joining") meetings.observed(node, event);
      const rows = events.map(({ peer, ...event }) => ({
        ...event,
        node,
        peer: peer === null ? null : (cluster.indexOf(peer) ?? null),
      }));
      hub.addRows(rows, dropped);
    },
    voted: (ballot, at) => meetings.voted(ballot, at),
  });

  /** A record that a node forwards to the primary is part of every meeting. */
  const greet = (node: number): void => {
    const value = `Node ${node} says hello at ${new Date().toISOString()}`;
    writes.start(node, `hello-${node}`, value);
  };
  const act = async (node: number, action: NodeAction): Promise<void> => {
    attacks.requireOwnDisks();
    const isDown = cluster.node(node).process === "down";
    if (action !== "remove" && isDown !== (action === "restart")) {
      throw new DemoError(`Node ${node} is already ${isDown ? "down" : "running"}.`);
    }
    switch (action) {
      case "stop":
        return cluster.node(node).stop();
      case "kill":
        return cluster.node(node).kill();
      case "restart":
        return cluster.restart(node);
      case "remove":
        return cluster.remove(node);
      case "damage":
        return attacks.damage(node);
      case "rekey":
        await cluster.node(node).stop();
        await cluster.restart(node);
        await cluster.channelsEstablished();
        greet(node);
    }
  };

  return {
    view,
    openFeed: () => hub.open(),
    closeFeed: (backlog) => hub.close(backlog),
    write: (via, key, value) => {
      attacks.requireOwnDisks();
      return writes.start(via ?? cluster.live(), key, value);
    },
    act,
    add: async () => {
      const node = await cluster.add();
      greet(node);
      return node;
    },
    setLink: (a, b, cut) => {
      attacks.requireOwnDisks();
      cluster.setLink(a, b, cut);
    },
    attack: (name) => attacks.run(name),
    wire: (at, text) => wireOf(cluster, wiretap, at, text),
    ledgerPage: (node, from, count) => ledgerPage(cluster.dataDir(node), from, count),
    openedEntry: (node, at) => openedEntry(cluster.dataDir(node), at),
    receipt: (node, at) => receiptFor(cluster.dataDir(node), at, cluster.node(node).committed),
    receiptLink: async (txId) => {
      const { receipt, facts } = await cluster.client(cluster.live()).receipt(txId, { form: "cose" });
      return linkTo({ receipt, service: facts.serviceKey });
    },
    proof: (key, txId) => proofOf(cluster, key, txId),
    auditFile: () => auditFileOf(cluster),
    begin: () => {
      const backup = cluster.indices.find((index) => index !== cluster.live());
      if (backup !== undefined) greet(backup);
    },
    end: () => {
      unsubscribe();
      hub.end();
    },
  };
}
