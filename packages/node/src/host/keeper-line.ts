/** Connects a node with the keeper that runs beside it, in the same process. */
import { LostPageError } from "@sealane/kv/internal";
import { errorMessage, utf8 } from "@sealane/wire";
import { parseErrorAnswer, parseJson } from "@sealane/wire/api";
import { unlessThrown } from "../base/errors.js";
import type { AskKeeperOutput, KeeperQuestion } from "../core/features/keeper/keeper.js";
import type { KeptHead } from "../core/features/keeper/kept-log.js";
import type { NodeHost } from "./node-host.js";

const NO_KEEPER = "the primary was not started by the command `sealane`, so it gets no time stamps and makes no backup";

export class KeeperLine {
  /** The keeper sets this. The client hears the message of a failure, and asks again. */
  answer: (question: KeeperQuestion) => Promise<object> = () => Promise.reject(new Error(NO_KEEPER));
  readonly #hostOf: () => NodeHost | undefined;

  /** @param hostOf - Returns undefined while the node does not take part in its service. */
  constructor(hostOf: () => NodeHost | undefined) {
    this.#hostOf = hostOf;
  }

  /** It is as old as this node's last commit. Undefined while the node cannot read its state. */
  get head(): KeptHead | undefined {
    const host = this.#hostOf();
    return host?.stopping.aborted === false ? unlessThrown(LostPageError, () => host.core.keptHead) : undefined;
  }

  /**
   * Sends a request with the rights of this node. It reads only this node's own state, because a
   * thief of a node's key could pose as the primary.
   * @throws an error with the node's message.
   */
  async ask(
    endpoint: string,
    request: { readonly query?: Record<string, string>; readonly body?: unknown },
  ): Promise<unknown> {
    const host = this.#hostOf();
    if (host === undefined) throw new Error("this node does not take part in its service");
    const [method = "", path = ""] = endpoint.split(" ");
    const { status, body } = await host.handleRequest({
      method,
      path:
        method === "GET" ? `${path}?${new URLSearchParams({ ...request.query, consistency: "serializable" })}` : path,
      headers: host.core.ownerHeaders,
      body: utf8(JSON.stringify(request.body) ?? ""),
      callerCertificate: host.keyring.certificate,
    });
    if (status < 300) return parseJson(body);
    throw new Error(parseErrorAnswer(parseJson(body)).error.message);
  }

  async carryOut({ id, question }: AskKeeperOutput, host: Pick<NodeHost, "handle">): Promise<void> {
    const answer = await this.answer(question).catch((error: unknown) => `No answer yet: ${errorMessage(error)}.`);
    host.handle({ type: "keeper-answered", id, answer });
  }
}
