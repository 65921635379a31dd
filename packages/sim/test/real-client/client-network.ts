/**
 * The network between clients and nodes, as a `fetch`. It loses answers, and it delivers requests
 * after their client has given them up. It never delivers a request twice, because TLS does not.
 */
import type { Fetch, FetchAnswer, FetchInit } from "@sealane/client";
import { utf8 } from "@sealane/wire";
import { CALL_ID, WRITE_ID, WRITE_ID_V2 } from "@sealane/wire/session";
import type { Cluster } from "../../src/cluster/cluster.js";
import type { Answer, SimulatedNode, SimulatedRequest } from "../../src/cluster/simulated-node.js";
import type { SeededRandom } from "../../src/random.js";
import { replyOf, type Stage } from "../../src/workload/client.js";
import type { VirtualTime } from "./virtual-time.js";

/** One name for each place that a cluster can have. It leads to the current node there. */
export const URLS: readonly string[] = Array.from({ length: 7 }, (_, place) => `https://place${place}.sim`);
const ID_HEADERS = [WRITE_ID, CALL_ID, "idempotency-key"];
const TRAVEL_MS_MAX = 5;
/** A late request gets one of these limits. The calm end of a run is longer than each. */
const LATE_MS_MAX = [50, 1_000, 8_000, 8_000];
/** How often a request looks whether its paused node runs again. */
const PAUSED_POLL_MS = 10;

export interface ClientNetworkParts extends Pick<Stage<unknown, unknown>, "service" | "handleReply"> {
  readonly cluster: Cluster;
  readonly time: VirtualTime;
  readonly random: SeededRandom;
  /** The probability that a request is late, and also that its answer is lost. */
  readonly probability: number;
  /** The network has faults only between these times. */
  readonly fromMs: number;
  readonly untilMs: number;
}

export class ClientNetwork {
  readonly #parts: ClientNetworkParts;
  /** For each id that a client has chosen, the one that nodes see. */
  readonly #ids = new Map<string, string>();

  constructor(parts: ClientNetworkParts) {
    this.#parts = parts;
  }

  readonly fetch: Fetch = (url, init) =>
    new Promise((resolve, reject) => {
      const { cluster, service, time, random, probability, fromMs, untilMs } = this.#parts;
      const travel = (arrive: () => void) => time.after(random.upTo(TRAVEL_MS_MAX), arrive);
      const fail = (code: string) => travel(() => reject(new TypeError("fetch failed", { cause: { code } })));
      const { origin } = new URL(url);
      const node = cluster.places[URLS.indexOf(origin)];
      if (node === undefined || !service.nodes.includes(node)) {
        fail("ECONNREFUSED");
        return;
      }
      const request = this.#requestOf(url.slice(origin.length), init);
      const goesWrong = () => cluster.nowMs >= fromMs && cluster.nowMs < untilMs && random.chance(probability);
      // A connection either breaks, or is silent until the client gives it up.
      const lose = () => void (random.chance(0.8) && fail("ECONNRESET"));
      if (goesWrong()) {
        lose();
        time.after(random.upTo(random.pick(LATE_MS_MAX)), () => this.#deliver(node, request, () => {}));
        return;
      }
      const answered = (answer: Answer) => (goesWrong() ? lose() : travel(() => resolve(fetchAnswer(answer))));
      travel(() => this.#deliver(node, request, answered, init.signal));
    });

  #deliver(
    node: SimulatedNode,
    request: SimulatedRequest,
    answered: (answer: Answer) => void,
    gone?: AbortSignal,
  ): void {
    const { cluster, handleReply } = this.#parts;
    if (node.isPaused) {
      cluster.at(cluster.nowMs + PAUSED_POLL_MS, () => this.#deliver(node, request, answered, gone));
      return;
    }
    // A node answers during its turn, and the checks know its commit only after that.
    const afterTurn = (answer: Answer) =>
      cluster.at(cluster.nowMs, () => {
        handleReply(node.id, replyOf(answer));
        answered(answer);
      });
    node.request(request, cluster.nowMs, afterTurn, gone);
  }

  /**
   * The client takes its ids from the system's random numbers. Each gets a number in their place,
   * so that a run repeats down to the last byte. Only equal ids get the same number.
   */
  #requestOf(path: string, { method, headers: given, body = "" }: FetchInit): SimulatedRequest {
    const headers = { ...given };
    for (const name of ID_HEADERS) {
      const id = given[name];
      if (id === undefined) continue;
      headers[name] = this.#ids.get(id) ?? `${WRITE_ID_V2}${this.#ids.size}`;
      this.#ids.set(id, headers[name]);
    }
    return { method, path, headers, body: utf8(body) };
  }
}

function fetchAnswer({ status, headers = {}, body }: Answer): FetchAnswer {
  return { status, headers: Object.entries(headers), arrayBuffer: async () => body.slice().buffer };
}
