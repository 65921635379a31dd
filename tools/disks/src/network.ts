/** Carries frames and HTTP requests between the machines of a run. */
import { pemDecode } from "@sealane/crypto";
import type { ApiRequest, Clock, NodeRequest, NodeResponse, PortHandlers } from "@sealane/node/internal";
import type { SeededRandom } from "@sealane/sim";
import { inMemoryNetwork, type ResettableNetwork, type Transport } from "@sealane/transport";
import { fieldsOf, type NodeId, utf8 } from "@sealane/wire";
import { systemError } from "./virtual-disk.js";

const REQUEST_MS = 1;

export interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly pieces: readonly Uint8Array[];
  /** The sender has failed after these pieces. */
  readonly isCut?: boolean;
}

export class Network {
  readonly frames: ResettableNetwork;
  /** Between all nodes, so far. */
  sentBytes = 0;
  /** Sees all bytes that a node sends to another. */
  onSent: (host: string, bytes: Uint8Array) => void = () => {};
  readonly #listening = new Map<string, { readonly nodeId: NodeId; readonly handlers: PortHandlers }>();
  /** No other machine reaches this one. Clients do. */
  #isolated: string | undefined;

  constructor(random: SeededRandom) {
    this.frames = inMemoryNetwork({ random: () => random.float(), addresses: "required" });
    this.frames.setFaults({ delayMs: [1, 3] });
  }

  enter(host: string, nodeId: NodeId, handlers: PortHandlers): Pick<Transport, "send" | "setPeer"> {
    const { handleFrame: onFrame, handlePeerDown: onPeerDown } = handlers;
    const transport = this.frames.transport({ self: nodeId, onFrame, onPeerDown });
    this.#listening.set(host, { nodeId, handlers });
    this.isolate(this.#isolated);
    return {
      setPeer: (id, address) => transport.setPeer(id, address),
      send: (to, type, parts) => {
        for (const part of parts) this.#count(host, part);
        return transport.send(to, type, parts);
      },
    };
  }

  leave(host: string, nodeId: NodeId): void {
    this.frames.crash(nodeId);
    this.#listening.delete(host);
  }

  isolate(host: string | undefined): void {
    this.#isolated = host;
    const side = (isAlone: boolean): NodeId[] =>
      [...this.#listening].flatMap(([each, { nodeId }]) => ((each === host) === isAlone ? [nodeId] : []));
    this.frames.partition([side(true), side(false)]);
  }

  /** @returns undefined if nobody listens there. It never ends if that node is killed. */
  async serve(host: string, request: ApiRequest): Promise<Reply | undefined> {
    const answer = await this.#listening.get(host)?.handlers.handleRequest(request).catch(refusalOf);
    if (answer === undefined) return undefined;
    const { status, headers = {} } = answer;
    if (!("pieces" in answer)) {
      const location = answer.location === undefined ? {} : { location: answer.location };
      return {
        status,
        headers: { "content-length": `${answer.body.length}`, ...headers, ...location },
        pieces: [answer.body],
      };
    }
    const pieces: Uint8Array[] = [];
    const reply = { status, headers: { ...headers, "content-length": `${answer.bytes}` }, pieces };
    try {
      if (request.method !== "HEAD") for await (const piece of answer.pieces) pieces.push(piece.slice());
      return reply;
    } catch {
      return { ...reply, isCut: true };
    } finally {
      answer.done();
    }
  }

  /** A request of one node to another. */
  request(from: string, clock: Clock, url: URL, given: NodeRequest, certificate?: string): Promise<NodeResponse> {
    const { method, headers = {}, body = "", signal } = given;
    const callerCertificate = certificate === undefined ? undefined : pemDecode("CERTIFICATE", certificate);
    const request = { method, path: url.pathname + url.search, headers, body: utf8(body), callerCertificate };
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const abort = (): void => reject(signal.reason);
      signal.addEventListener("abort", abort, { once: true });
      const arrive = (reply: Reply | undefined): void => {
        signal.removeEventListener("abort", abort);
        if (reply === undefined) reject(systemError("ECONNREFUSED", url.host));
        else resolve(responseOf(reply, clock));
      };
      if (from !== url.hostname && [from, url.hostname].includes(this.#isolated ?? "")) return;
      const carry = async (): Promise<void> => {
        const reply = await this.serve(url.hostname, { ...request, remoteAddress: "192.0.2.1" });
        for (const piece of reply?.pieces ?? []) this.#count(url.hostname, piece);
        clock.after(REQUEST_MS, () => arrive(reply));
      };
      clock.after(REQUEST_MS, () => void carry().catch(reject));
    });
  }

  #count(host: string, bytes: Uint8Array): void {
    this.sentBytes += bytes.length;
    this.onSent(host, bytes);
  }
}

/** The server of a real node answers with the error that a route throws. */
function refusalOf(error: unknown): { status: number; body: Uint8Array; headers?: never; location?: never } {
  const { status, answer } = fieldsOf(error);
  if (typeof status !== "number") throw error;
  return { status, body: utf8(JSON.stringify(answer)) };
}

function responseOf({ status, headers, pieces, isCut }: Reply, clock: Clock): NodeResponse {
  return {
    statusCode: status,
    headers: { ...headers, date: new Date(clock.timeOfDayMs()).toUTCString() },
    resume() {},
    destroy() {},
    async *[Symbol.asyncIterator]() {
      yield* pieces;
      if (isCut === true) throw systemError("ECONNRESET", "the answer");
    },
  };
}
