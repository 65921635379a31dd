/**
 * Which nodes belong to the service: how they join, move, are replaced and leave, and to which of
 * them this node has channels.
 */

import { pemEncode } from "@sealane/crypto";
import { formatTxId, type NodeId } from "@sealane/wire";
import { type NetworkState, type NodeState, parseExactJson, parseNodeAddresses } from "@sealane/wire/api";
import { RequestError } from "../../../base/errors.js";
import type { Duty, Feature, Listeners, Waiting } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { patienceOf } from "../../state/config.js";
import { memberCertificates } from "../../state/tables.js";
import { Admissions } from "./admissions.js";
import { type InquireOutput, Inquiry, peersOf } from "./inquiry.js";
import { JoinerEndpoint } from "./joiner-endpoint.js";
import type { Liveness } from "./living-majority.js";
import { livenessAfter } from "./living-majority.js";
import type { NodeContext } from "./node-actions.js";
import { nodeActions } from "./node-actions.js";
import { recordAddresses, shownNodes } from "./node-records.js";
import { Replacements } from "./replacements.js";
import { Retirements } from "./retirements.js";
import { WaitingJoiners } from "./waiting-joiners.js";

const NOT_A_NODE =
  "This request needs a client certificate for the node's own key. Send it over TLS with that certificate.";

export class Membership implements Feature {
  readonly joiners = new WaitingJoiners();
  readonly actions = nodeActions((timeOfDay) => this.#contextAt(timeOfDay));
  readonly duties: readonly Duty[];
  readonly waiting: readonly Waiting[];
  readonly #parts: NodeParts<InquireOutput>;
  readonly #startedMs: number;
  readonly #inquiry: Inquiry;
  readonly #joinerEndpoint: JoinerEndpoint;
  readonly #retirements = new Retirements();

  constructor(parts: NodeParts<InquireOutput>, nowMs: number) {
    const { id, timing, start } = parts.config;
    const replacements = new Replacements(parts);
    this.#parts = parts;
    this.#startedMs = nowMs;
    this.#inquiry = new Inquiry(id, patienceOf(timing), "nodes" in start ? start.nodes : []);
    this.#joinerEndpoint = new JoinerEndpoint(parts, this.joiners);
    this.duties = [this.#retirements, new Admissions(parts.log, timing.heartbeatMs), replacements];
    this.waiting = [this.joiners, this.#inquiry, replacements];
  }

  readonly routes: Required<Feature>["routes"] = {
    "GET /node/state": { type: "local", run: (_, nowMs) => this.state(nowMs) },
    "GET /node/network": { type: "local", run: (_, nowMs) => this.#network(nowMs) },
    "POST /node/join": {
      type: "later",
      parameters: ["formats"],
      run: (request, client, nowMs) => this.#joinerEndpoint.handleRequest(request, client, nowMs),
    },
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
        const { peers } = this.#parts;
        const { nodeAddress } = parseNodeAddresses(parseExactJson(body));
        if (node !== undefined && peers.handleMoved(node, nodeAddress, true)) return { nodes: peers.moved };
        throw new RequestError("forbidden", "Only another node of the service can say where it has moved.");
      },
    },
  };

  readonly on: Listeners = {
    start: (_, nowMs) => {
      this.#updatePeers(nowMs);
      this.#followRole(nowMs);
      if (this.#parts.config.start.type !== "new") this.#parts.peers.initiateAll(nowMs);
    },
    role: (_, nowMs) => this.#followRole(nowMs),
    membership: (_, nowMs) => this.#updatePeers(nowMs),
    "cleanup-retired": ({ nodes }) => this.#retirements.handleCleanup(nodes),
    moved: ({ nodes }) => {
      for (const { id, nodeAddress } of nodes) this.#parts.peers.handleMoved(id, nodeAddress, false);
    },
    tick: (_, nowMs) => {
      const { log, outputs } = this.#parts;
      if (this.#inquiry.takeDue(nowMs) && !log.standing.isRetired) this.#inquiry.ask(log.state.nodes, outputs);
    },
    network: ({ from, nodes }, nowMs) => {
      const { config, log } = this.#parts;
      // Once there is a primary, this node's own log is newer than the answer.
      if (log.standing.isRetired || log.replica.primary !== undefined) return;
      this.#inquiry.handleNetwork(from, nodes);
      const recorded = log.state.nodes.find(({ id }) => id === config.id)?.status;
      if (this.#inquiry.wasRemoved(log.replica.activeNodes, recorded)) log.handleRemoved();
      else this.#updatePeers(nowMs);
    },
  };

  state(nowMs: number): NodeState {
    const { config, machine, log, peers } = this.#parts;
    const { replica, standing } = log;
    const recorded = shownNodes(log.state.nodes);
    return {
      nodeId: config.id,
      phase: standing.phase,
      role: standing.role,
      view: replica.view,
      lastSeqno: replica.lastSeqno,
      committed: formatTxId(log.committedTxId),
      primary: replica.primary ?? null,
      channels: peers.states(nowMs),
      // Only the primary knows the nodes that ask to join.
      nodes: standing.role === "primary" ? this.joiners.shownWith(recorded) : recorded,
      snapshots: log.snapshots.health,
      // Clients of 0.1.0 refuse a field that they do not know.
      ...(machine.disk !== "ok" && { disk: machine.disk }),
      uptimeMs: nowMs - this.#startedMs,
    };
  }

  #network(nowMs: number): NetworkState {
    const { store, state, service } = this.#parts.log;
    const { view, primary, nodes } = this.state(nowMs);
    return {
      serviceCertificate: pemEncode("CERTIFICATE", service.certificate),
      view,
      primary,
      primaryApi: nodes.find(({ id }) => id === primary)?.apiAddress ?? null,
      nodes,
      ledgerSecretSeqno: state.secrets.latest.from,
      members: [...store.read("latest").map(memberCertificates).entries()].map(([id]) => id),
    };
  }

  #contextAt(timeOfDay: number): NodeContext {
    const { config, machine, log, peers, features } = this.#parts;
    const { suite, id, timing } = config;
    const { service, replica, isSecretSettled } = log;
    const nowMs = machine.timerAt(timeOfDay);
    const livenessOf = (other: NodeId): Liveness => {
      if (other === id) return "answers";
      const lastAckMs = replica.peers.find(({ node }) => node === other)?.lastAckMs ?? nowMs;
      return livenessAfter(nowMs - peers.heardMs(other), nowMs - lastAckMs, timing.heartbeatMs);
    };
    const { admit } = features();
    const { joiners } = this;
    return { suite, service, timeOfDay, joiners, admit, id, view: replica.view, isSecretSettled, livenessOf };
  }

  #followRole(nowMs: number): void {
    const { replica, standing } = this.#parts.log;
    this.#inquiry.handlePrimary(standing.isRetired || replica.primary !== undefined, nowMs);
    if (standing.isRetired) this.#updatePeers(nowMs);
  }

  #updatePeers(nowMs: number): void {
    const { log, peers } = this.#parts;
    log.followLearners(nowMs);
    peers.update(log.standing.isRetired ? [] : peersOf(log.state.nodes, this.#inquiry.told), nowMs);
  }
}
