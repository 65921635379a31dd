/** A session with a real node, for tests. */
import { once } from "node:events";
import { utf8 } from "@sealane/wire";
import {
  type Call,
  type ClientMessage,
  decodeNodeMessage,
  encodeClientMessage,
  type Reply,
  SESSION_PATH,
  SESSION_PROTOCOL,
} from "@sealane/wire/session";
import { onTestFinished } from "vitest";
import { WebSocket } from "ws";
import type { RunningNode } from "../src/index.js";
import type { Credential } from "./support.js";

export function callOf(id: number, method: string, path: string, body?: unknown): Call {
  return { id, method, path, headers: {}, body: bytesOf(body) };
}

/** Bytes stay as they are, and anything else becomes JSON. */
export function bytesOf(body: unknown): Uint8Array {
  if (body instanceof Uint8Array) return body;
  return body === undefined ? new Uint8Array(0) : utf8(JSON.stringify(body));
}

export function bodyOf({ body }: Reply): unknown {
  return JSON.parse(Buffer.from(body).toString());
}

export class SessionClient {
  readonly socket: WebSocket;
  /** The replies of each message that has come. */
  readonly messages: Reply[][] = [];
  /** The code with which the node ended the session. */
  readonly ended: Promise<number>;
  #wake: () => void = () => {};
  #calls = 0;

  private constructor(socket: WebSocket) {
    this.socket = socket;
    this.ended = new Promise((resolve) => socket.once("close", resolve));
    socket.on("error", () => {});
    socket.on("message", (data: Buffer) => {
      this.messages.push(decodeNodeMessage(new Uint8Array(data)));
      this.#wake();
    });
    onTestFinished(() => socket.terminate());
  }

  static async open(
    { apiAddress, serviceCertificate = "" }: Pick<RunningNode, "apiAddress" | "serviceCertificate">,
    credential?: Credential,
  ): Promise<SessionClient> {
    const socket = new WebSocket(`wss://${apiAddress}${SESSION_PATH}`, SESSION_PROTOCOL, {
      ca: serviceCertificate,
      perMessageDeflate: false,
      ...credential,
    });
    const client = new SessionClient(socket);
    await once(socket, "open");
    return client;
  }

  /** Makes an id for a call. */
  nextId(): number {
    this.#calls += 1;
    return this.#calls;
  }

  send(message: ClientMessage): void {
    this.socket.send(encodeClientMessage(message));
  }

  /** Sends calls in one message, and waits for a reply to each. @returns them by id. */
  async ask(...calls: readonly Call[]): Promise<ReadonlyMap<number, Reply>> {
    this.send({ type: "calls", calls });
    await this.until((replies) => calls.every(({ id }) => replies.some((reply) => reply.id === id)));
    return new Map(this.messages.flat().map((reply) => [reply.id, reply]));
  }

  /** Waits until this holds for all replies that have come. */
  async until(holds: (replies: readonly Reply[]) => boolean): Promise<void> {
    while (!holds(this.messages.flat())) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }
}
