/** Asks all nodes how they are. It writes nothing. */
import type { Client } from "@sealane/client";
import { fieldsOf, parseTxId } from "@sealane/wire";
import { ledgerTimeText, type NodeState, parseLedgerTime, parsePastState, parseUpgradeState } from "@sealane/wire/api";
import { LagWatch } from "@sealane/wire/internal";
import type * as views from "../views.js";
import { endingCertificate, isCurrentService, NEW_SERVICE_KEY } from "../wording.js";
import { folderHealthOf } from "./folder-health.js";
import { bestOf, healthOf } from "./health.js";
import type { Link } from "./link.js";
import { asSentence, isRefusal, problemOf } from "./problems.js";

/** A node answers these queries from its memory, or after one round of messages. */
const SOON = { timeoutMs: 2_000 };

export class HealthCheck {
  readonly #link: Link;
  /** A primary of an earlier release does not say who is lagging. */
  readonly #lags = new LagWatch();
  /** All pages that ask meanwhile get this answer. */
  #running: Promise<views.Health> | undefined;
  #nodes: readonly views.Node[] = [];
  /** The commit at which entries were first seen waiting. */
  #waiting: { readonly committed: string; readonly sinceMs: number } | undefined;

  constructor(link: Link) {
    this.#link = link;
  }

  look(): Promise<views.Health> {
    this.#running ??= this.#look().finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  async #look(): Promise<views.Health> {
    const link = this.#link;
    const clients = link.urls.map((url) => link.nodeAt(url));
    const results = await Promise.allSettled(
      clients.map(async (client) => ({ client, state: await client.state(SOON) })),
    );
    const answers = results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
    const [first, ...others] = answers.map(({ state }) => state);
    if (first === undefined) return this.#unknown(results.map((result) => fieldsOf(result).reason));
    const states = [first, ...others] as const;
    const best = bestOf(states);
    const held = new Map(states.map(({ nodeId, lastSeqno }) => [nodeId, lastSeqno]));
    const seenLate = this.#lags.look(performance.now(), parseTxId(best.committed).seqno, held);
    const trusted = new Set<string>(best.nodes.filter(({ status }) => status === "trusted").map(({ id }) => id));
    const client = answers.find(({ state }) => state === best)?.client ?? link.client;
    const [committed, upgrade, network, past, time] = await Promise.all([
      lastCommitted(client, SOON),
      client
        .call("GET /node/upgrade", SOON)
        .then(parseUpgradeState)
        .catch(() => undefined),
      client.network(SOON).catch(() => undefined),
      client
        .call("GET /node/past", SOON)
        .then(parsePastState)
        .catch(() => undefined),
      client
        .call("GET /node/time", SOON)
        .then(parseLedgerTime)
        .catch(() => undefined),
    ]);
    link.learn(best.nodes);
    const seen = {
      states,
      isConfirmed: committed !== undefined,
      upgrade,
      past,
      late: past?.late ?? seenLate?.filter(({ id }) => trusted.has(id)),
      stalledMs: this.#stalledMs(best),
    };
    const isCurrent = network === undefined || isCurrentService(link.pem, network);
    const warning = isCurrent ? endingCertificate(link.pem, Date.now()) : NEW_SERVICE_KEY;
    const more = [warning, ledgerTimeText(time?.aheadMs ?? 0)].filter((text) => text !== undefined).map(asSentence);
    if (link.isFolder) return folderHealthOf(seen, more);
    const health = healthOf(seen);
    this.#nodes = health.nodes;
    return { ...health, warnings: [...health.warnings, ...more] };
  }

  #stalledMs({ lastSeqno, committed }: NodeState): number {
    if (lastSeqno <= parseTxId(committed).seqno) this.#waiting = undefined;
    else if (this.#waiting?.committed !== committed) this.#waiting = { committed, sinceMs: performance.now() };
    return this.#waiting === undefined ? 0 : performance.now() - this.#waiting.sinceMs;
  }

  #unknown(errors: readonly unknown[]): views.Health {
    const refusal = errors.find(isRefusal);
    const { explain, isFolder } = this.#link;
    const rest = { committed: null, warnings: [] };
    if (refusal !== undefined)
      return { state: "unknown", text: "Health is unknown", detail: problemOf(refusal, explain), nodes: [], ...rest };
    const silent = { state: "unknown", role: "no answer", note: null, committed: null, uptimeMs: null } as const;
    const nodes = this.#nodes.map((node) => ({ ...node, ...silent }));
    const text = isFolder ? "The ledger does not answer" : "No node answers";
    return { state: "bad", text, detail: problemOf(errors[0], explain), nodes, ...rest };
  }
}

/** @returns undefined unless a majority follows the primary, because the read needs that. */
export function lastCommitted(client: Client, options: typeof SOON): Promise<number | undefined> {
  return client
    .call("GET /tx?order=descending&limit=1", options)
    .then((page) => parseTxId(`${fieldsOf(fieldsOf(fieldsOf(page).entries)[0]).txId}`).seqno)
    .catch(() => undefined);
}
