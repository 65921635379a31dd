/** The routes that every node serves, whatever its application. */
import { pemEncode } from "@sealane/crypto";
import { formatTxId, type NodeId, parseTxId } from "@sealane/wire";
import {
  type NetworkNode,
  type NetworkState,
  type NodeState,
  parseBallot,
  parseExactJson,
  parseNodeAddresses,
  parseNodeRelease,
  type TxStatusResponse,
} from "@sealane/wire/api";
import type { GuardedRoute } from "../../app/app.js";
import type { ReadEndpoint, RoutedRequest, WriteEndpoint } from "../../app/endpoint.js";
import { openApiOf } from "../../app/openapi.js";
import { listUsers } from "../../app/users.js";
import { RequestError } from "../../base/errors.js";
import { SERVICE_ROUTES } from "../../base/rights.js";
import { patternOf } from "../../base/routing.js";
import type { IssuerFetches } from "../features/application/issuer-keys.js";
import { castBallot } from "../features/governance/cast-ballot.js";
import { committedGovernance } from "../features/governance/governance-state.js";
import { type Liveness, livenessAfter } from "../features/membership/living-majority.js";
import { recordAddresses } from "../features/membership/node-records.js";
import type { WaitingJoiners } from "../features/membership/waiting-joiners.js";
import { entriesQuery, entryQuery, type HistoryQuery } from "../features/past/history-query.js";
import type { Releases } from "../features/upgrades/releases.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { Peers } from "../peers/peers.js";
import type { CoreConfig } from "../state/config.js";
import { memberCertificates, nodeInfos } from "../state/tables.js";
import { parsePromise } from "./promises.js";

/** An answer from this node's memory. */
interface LocalAnswer {
  readonly type: "service";
  run(request: RoutedRequest, nowMs: number): object;
}

/** A question about one transaction, or about a range. Any node can answer it. */
interface EntriesAnswer {
  readonly type: "entry" | "entries";
  run(request: RoutedRequest): HistoryQuery;
}

type Handler =
  | LocalAnswer
  | EntriesAnswer
  | Pick<ReadEndpoint, "type" | "run">
  | Pick<WriteEndpoint, "type" | "run">
  | { readonly type: "join" }
  | { readonly type: "receipt" };

export type ServiceRoute = GuardedRoute & Handler;

/** The parameters that a route takes after `?`, besides those that every route takes. */
const PARAMETERS: Readonly<Record<string, readonly string[]>> = {
  "GET /tx": ["from", "to", "limit", "order", "watch"],
  "GET /tx/:txId/receipt": ["form"],
  "POST /node/join": ["formats"],
  "GET /governance/users": ["after"],
} satisfies Partial<Record<keyof typeof SERVICE_ROUTES, unknown>>;

export interface ServiceParts {
  readonly joiners: WaitingJoiners;
  readonly releases: Releases;
  readonly issuers: IssuerFetches;
  readonly peers: Pick<Peers, "handleMoved" | "moved">;
  state(nowMs: number): NodeState;
}

/** Makes one route for each row of the table of rights. */
export function serviceRoutes(
  config: CoreConfig,
  log: ReplicatedLog,
  { joiners, peers, releases, issuers, state }: ServiceParts,
): readonly ServiceRoute[] {
  const { suite } = config;
  const { shownMaps } = config.app;
  let description: object | undefined;
  const describeOnce = (): object => {
    description ??= openApiOf(config.app);
    return description;
  };
  const livenessOf = (id: NodeId, nowMs: number): Liveness => {
    if (id === config.id) return "answers";
    const unheardMs = state(nowMs).channels.find(({ peer }) => peer === id)?.silentMs ?? Number.POSITIVE_INFINITY;
    const lastAckMs = log.replica.peers.find(({ node }) => node === id)?.lastAckMs ?? nowMs;
    return livenessAfter(unheardMs, nowMs - lastAckMs, config.timing.heartbeatMs);
  };
  const handlers: Readonly<Record<keyof typeof SERVICE_ROUTES, Handler>> = {
    "GET /node/state": { type: "service", run: (_request, nowMs) => state(nowMs) },
    "GET /node/network": { type: "service", run: (_request, nowMs) => networkState(log, state(nowMs).nodes) },
    "GET /tx": { type: "entries", run: ({ query }) => entriesQuery(query, shownMaps) },
    "GET /tx/:txId": {
      type: "service",
      run: ({ params: { txId = "" } }) =>
        ({ txId, status: log.replica.status(parseTxId(txId)) }) satisfies TxStatusResponse,
    },
    "GET /tx/:txId/receipt": { type: "receipt" },
    "GET /tx/:txId/entry": {
      type: "entry",
      run: ({ params }) => entryQuery(parseTxId(params.txId ?? ""), shownMaps),
    },
    "GET /openapi.json": { type: "service", run: () => describeOnce() },
    "POST /node/join": { type: "join" },
    "PUT /node/addresses": {
      type: "write",
      run(tx, { body, node }) {
        if (node === undefined)
          throw new RequestError(
            "forbidden",
            "This request needs a client certificate for the node's own key. Send it over TLS with that certificate.",
          );
        recordAddresses(tx, node, parseNodeAddresses(parseExactJson(body)));
        return {};
      },
    },
    "POST /node/moved": {
      type: "service",
      run({ body, node }) {
        const { nodeAddress } = parseNodeAddresses(parseExactJson(body));
        if (node !== undefined && peers.handleMoved(node, nodeAddress, true)) return { nodes: peers.moved };
        throw new RequestError("forbidden", "Only another node of the service can say where it has moved.");
      },
    },
    "PUT /node/release": {
      type: "service",
      run({ body, node }, nowMs) {
        if (node === undefined || log.store.read("latest").map(nodeInfos).get(node) === undefined) {
          throw new RequestError("forbidden", "Only a node of the service can say which release it runs.");
        }
        return releases.handleReport(node, parseNodeRelease(parseExactJson(body)), nowMs);
      },
    },
    "PUT /node/promise": {
      type: "service",
      run({ body, node }, nowMs) {
        if (config.readLease === undefined) throw new RequestError("not-found", "This node uses no lease.");
        if (node !== undefined) log.handlePromise(node, parsePromise(body), nowMs);
        return {};
      },
    },
    "PUT /node/issuer": { type: "service", run: ({ body }, nowMs) => issuers.handleQuestion(body, nowMs) },
    "GET /node/commit": {
      type: "read",
      run() {
        const { commitSeqno } = log.replica;
        const txId = formatTxId({ view: log.replica.viewAt(commitSeqno), seqno: commitSeqno });
        return { txId, status: "committed" } satisfies TxStatusResponse;
      },
    },
    "GET /node/upgrade": { type: "read", run: () => releases.state() },
    "GET /governance": { type: "read", run: committedGovernance(log.store) },
    "GET /governance/users": { type: "read", run: (reader, { query }) => listUsers(reader, query.after) },
    "POST /governance/ballots": {
      type: "write",
      run(tx, { body }, { now }) {
        const { secrets } = log.state;
        const status = castBallot(tx, parseBallot(parseExactJson(body)), {
          suite,
          service: log.service,
          nowMs: now,
          joiners,
          id: config.id,
          view: log.replica.view,
          livenessOf: (id) => livenessOf(id, log.timeOfDay.timerAt(now)),
          lastSeqno: log.replica.lastSeqno,
          secrets: {
            wrapping: config.encryption?.wrapping,
            current: secrets.latest,
            count: secrets.kept.length,
            isSettled: secrets.latest.from <= log.replica.commitSeqno + 1,
          },
        });
        return { status };
      },
    },
  };
  return Object.entries(SERVICE_ROUTES).map(([name, right]) => ({
    ...patternOf(name),
    right,
    parameters: PARAMETERS[name] ?? [],
    // `Object.entries` returns exactly these keys.
    ...handlers[name as keyof typeof SERVICE_ROUTES],
  }));
}

function networkState({ store, replica, state, service }: ReplicatedLog, nodes: readonly NetworkNode[]): NetworkState {
  return {
    serviceCertificate: pemEncode("CERTIFICATE", service.certificate),
    view: replica.view,
    primary: replica.primary ?? null,
    primaryApi: nodes.find(({ id }) => id === replica.primary)?.apiAddress ?? null,
    nodes,
    ledgerSecretSeqno: state.secrets.latest.from,
    members: [...store.read("latest").map(memberCertificates).entries()].map(([id]) => id),
  };
}
