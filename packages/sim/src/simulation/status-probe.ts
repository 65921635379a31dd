/** Asks random nodes again and again for the status of transactions that clients know. */
import { fromUtf8, type NodeId, parseTxId } from "@sealane/wire";
import { parseTxStatusResponse } from "@sealane/wire/api";
import type { StatusAnswer } from "../history/transactions.js";
import type { SeededRandom } from "../random.js";
import type { Service, ServiceNode } from "../workload/client.js";

/** Only the newest transactions matter. The status of older ones is final. */
const REMEMBERED_MAX = 32;
const EVERY_MS = 300;
const OK = 200;

export interface StatusProbe {
  readonly answers: readonly StatusAnswer[];
  /** @param txId - A transaction id from an answer. */
  add(txId: string): void;
}

export function startStatusProbe(
  service: Service,
  random: SeededRandom,
  lifeOf: (node: NodeId) => number,
): StatusProbe {
  const answers: StatusAnswer[] = [];
  const known: string[] = [];
  const ask = (txId: string, node: ServiceNode): void => {
    const life = lifeOf(node.id);
    node.request({ method: "GET", path: `/tx/${txId}` }, service.nowMs, (answer) => {
      if (answer.status !== OK) return;
      const { status } = parseTxStatusResponse(JSON.parse(fromUtf8(answer.body)));
      answers.push({ node: node.id, life, txId: parseTxId(txId), status, atMs: service.nowMs });
    });
  };
  const repeat = (): void => {
    const { nodes } = service;
    if (known.length > 0 && nodes.length > 0) ask(random.pick(known), random.pick(nodes));
    service.at(service.nowMs + 1 + random.upTo(2 * EVERY_MS), repeat);
  };
  repeat();
  return {
    answers,
    add(txId) {
      if (!known.includes(txId)) known.push(txId);
      if (known.length > REMEMBERED_MAX) known.shift();
    },
  };
}
