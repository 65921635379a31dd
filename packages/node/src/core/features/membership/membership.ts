/**
 * Which nodes belong to the service: how they join, move, are replaced and leave, and to which of
 * them this node has channels.
 */

import { pemEncode } from "@sealane/crypto";
import { formatTxId, type NodeId } from "@sealane/wire";
import { type NetworkState, type NodeState, parseExactJson, parseNodeAddresses } from "@sealane/wire/api";
import { RequestError } from "../../../base/errors.js";
import type { Duty, Feature, Listeners } from "../../feature.js";
import type { Holdings } from "../../log/holdings.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { patienceOf } from "../../state/config.js";
import { memberCertificates } from "../../state/tables.js";
import { admissions } from "./admissions.js";
import { type InquireOutput, Inquiry, peersOf } from "./inquiry.js";
import { joinerEndpoint } from "./joiner-endpoint.js";
import { assertNotLastHolder } from "./last-holder.js";
import type { Liveness } from "./living-majority.js";
import { livenessAfter } from "./living-majority.js";
import type { NodeContext } from "./node-actions.js";
import { nodeActions } from "./node-actions.js";
import { completeRemovals, recordAddresses, shownNodes } from "./node-records.js";
import { replacementsOf } from "./replacements.js";
import { WaitingJoiners } from "./waiting-joiners.js";

const NOT_A_NODE =
  "This request needs a client certificate for the node's own key. Send it over TLS with that certificate.";

export type Membership = ReturnType<typeof membership>;

export function membership(parts: NodeParts<InquireOutput>, holdings: Holdings, startedMs: number) {
  const { config, outputs, machine, log, peers, features } = parts;
  const { suite, id, timing, start } = config;
  const { replica, standing } = log;
  const joiners = new WaitingJoiners();
  const inquiry = new Inquiry(id, patienceOf(timing), "nodes" in start ? start.nodes : []);
  /** Their removal is committed, but lacks its second entry (docs/spec/consensus.md §11.3). */
  let removed: readonly NodeId[] = [];
  const retirements: Duty = {
    take(store) {
      if (removed.length === 0) return [];
      const tx = store.begin();
      completeRemovals(tx, removed);
      removed = [];
      return tx.writeSet();
    },
    // The next primary gets the list from its own replica.
    handleNoPrimary() {
      removed = [];
    },
  };
  const replacements = replacementsOf(parts, holdings);
  const duties = [retirements, admissions(log, timing.heartbeatMs), replacements];

  const routes: Required<Feature>["routes"] = {
    "GET /node/state": {
      type: "local",
      parameters: ["access"],
      run({ query }, nowMs) {
        // Clients refuse a field that they do not know, so they must ask for this one.
        const access = query.access === "true" && parts.execution.fitness.accessIn(log.store.read("latest"));
        return { ...state(nowMs), ...(access && { access }) };
      },
    },
    "GET /node/network": { type: "local", run: (_, nowMs) => network(nowMs) },
    "POST /node/join": joinerEndpoint(parts, joiners),
    "PUT /node/addresses": {
      type: "write",
      run(tx, { body, node }) {
        if (node === undefined) throw new RequestError("forbidden", NOT_A_NODE);
        recordAddresses(tx, node, parseNodeAddresses(parseExactJson(body)));
        return {};
      },
    },
    "POST /node/moved": {
      type: "local",
      run: ({ body, node }) => {
        const { nodeAddress } = parseNodeAddresses(parseExactJson(body));
        if (node !== undefined && peers.handleMoved(node, nodeAddress, true)) return { nodes: peers.moved };
        throw new RequestError("forbidden", "Only another node of the service can say where it has moved.");
      },
    },
  };

  const on: Listeners = {
    start: (_, nowMs) => {
      updatePeers(nowMs);
      followRole(nowMs);
      if (start.type !== "new") peers.initiateAll(nowMs);
    },
    role: (_, nowMs) => followRole(nowMs),
    membership: (_, nowMs) => updatePeers(nowMs),
    "cleanup-retired": ({ nodes }) => {
      removed = nodes;
    },
    moved: ({ nodes }) => {
      for (const { id, nodeAddress } of nodes) peers.handleMoved(id, nodeAddress, false);
    },
    tick: (_, nowMs) => {
      if (inquiry.takeDue(nowMs) && !standing.isRetired) inquiry.ask(log.state.nodes, outputs);
    },
    network: ({ from, nodes }, nowMs) => {
      // Once there is a primary, this node's own log is newer than the answer.
      if (standing.isRetired || replica.primary !== undefined) return;
      inquiry.handleNetwork(from, nodes);
      const recorded = log.state.nodes.find(({ id }) => id === config.id)?.status;
      if (inquiry.wasRemoved(replica.activeNodes, recorded)) log.handleRemoved();
      else updatePeers(nowMs);
    },
  };

  function state(nowMs: number): NodeState {
    const recorded = shownNodes(log.state.nodes);
    return {
      nodeId: id,
      phase: standing.phase,
      role: standing.role,
      view: replica.view,
      lastSeqno: replica.lastSeqno,
      committed: formatTxId(log.committedTxId),
      primary: replica.primary ?? null,
      channels: peers.states(nowMs),
      // Only the primary knows the nodes that ask to join.
      nodes: standing.role === "primary" ? joiners.shownWith(recorded) : recorded,
      snapshots: log.snapshots.health,
      // Clients of 0.1.0 refuse a field that they do not know.
      ...(machine.disk !== "ok" && { disk: machine.disk }),
      ...(log.hasGap && { gap: true }),
      ...(holdings.waitsFor && { waitsFor: holdings.waitsFor }),
      uptimeMs: nowMs - startedMs,
    };
  }

  function network(nowMs: number): NetworkState {
    const { store, service } = log;
    const { view, primary, nodes } = state(nowMs);
    return {
      serviceCertificate: pemEncode("CERTIFICATE", service.certificate),
      view,
      primary,
      primaryApi: nodes.find(({ id }) => id === primary)?.apiAddress ?? null,
      nodes,
      ledgerSecretSeqno: log.state.secrets.latest.from,
      members: [...store.read("latest").map(memberCertificates).entries()].map(([id]) => id),
    };
  }

  function contextAt(timeOfDay: number): NodeContext {
    const { service, isSecretSettled } = log;
    const nowMs = machine.timerAt(timeOfDay);
    const livenessOf = (other: NodeId): Liveness => {
      if (other === id) return "answers";
      const lastAckMs = replica.peers.find(({ node }) => node === other)?.lastAckMs ?? nowMs;
      return livenessAfter(nowMs - peers.heardMs(other), nowMs - lastAckMs, timing.heartbeatMs);
    };
    const { admit } = features();
    const assertMayLeave = (node: NodeId): void => assertNotLastHolder(node, holdings, livenessOf, nowMs);
    const { view } = replica;
    return { suite, service, timeOfDay, joiners, admit, id, view, isSecretSettled, livenessOf, assertMayLeave };
  }

  function followRole(nowMs: number): void {
    inquiry.handlePrimary(standing.isRetired || replica.primary !== undefined, nowMs);
    if (standing.isRetired) updatePeers(nowMs);
  }

  function updatePeers(nowMs: number): void {
    log.followLearners(nowMs);
    peers.update(standing.isRetired ? [] : peersOf(log.state.nodes, inquiry.told), nowMs);
  }

  return {
    routes,
    on,
    actions: nodeActions(contextAt),
    duties,
    waiting: [joiners, inquiry, replacements],
    joiners,
    state,
  };
}
