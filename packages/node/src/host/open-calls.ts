/** The requests and sessions of clients that wait for the core of a node. */
import { SESSION_END } from "@sealane/wire/session";
import { stopping, undecided } from "../base/errors.js";
import { type Answer, type ClientConnection, type ClientRequest, refusal } from "../base/request.js";
import type { Input } from "../core/input.js";
import type { NodeCore } from "../core/node-core.js";
import type { Output } from "../core/output.js";
import type { OpenSession, SessionLink } from "./api/session-server.js";

const STOPS = "This node stopped before it could answer this write.";
const RESTARTS = "This node has found its page file damaged, and starts again.";

interface Host {
  readonly core: Pick<NodeCore, "isBusy">;
  handle(input: Input): void;
}

export class OpenCalls {
  readonly #host: Host;
  readonly #answers = new Map<number, { readonly resolve: (answer: Answer) => void; readonly isRead: boolean }>();
  #nextRequestId = 0;
  readonly #sessions = new Map<number, SessionLink>();
  #nextSession = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  request(request: Omit<ClientRequest, "id">, gone: AbortSignal | undefined): Promise<Answer> {
    const id = this.#nextRequestId++;
    return new Promise((resolve) => {
      this.#answers.set(id, { resolve, isRead: request.method === "GET" || request.method === "HEAD" });
      gone?.addEventListener("abort", () => {
        if (this.#answers.delete(id)) this.#host.handle({ type: "gone", id });
      });
      this.#host.handle({ type: "request", request: { ...request, id } });
    });
  }

  openSession(caller: ClientConnection, link: SessionLink): OpenSession {
    const host = this.#host;
    const session = this.#nextSession++;
    this.#sessions.set(session, link);
    host.handle({ type: "session-opened", session, caller });
    return {
      get isBusy() {
        return host.core.isBusy(session);
      },
      handleMessage: (message) => host.handle({ type: "session-message", session, message }),
      handleBlocked: (isBlocked) => host.handle({ type: "session-blocked", session, isBlocked }),
      handleClosed: () => {
        this.#sessions.delete(session);
        host.handle({ type: "session-closed", session });
      },
    };
  }

  carryOut(output: Extract<Output, { type: "respond" | "session-message" | "session-end" }>): void {
    if (output.type === "session-message") this.#sessions.get(output.session)?.send(output.message);
    else if (output.type === "session-end") this.#sessions.get(output.session)?.end(output.code, output.reason);
    else {
      this.#answers.get(output.id)?.resolve(output);
      this.#answers.delete(output.id);
    }
  }

  /**
   * If the core has failed, nobody knows the outcome of a request. Then the client gets no answer,
   * and its connection closes. Only after a lost page do the ports stay open.
   */
  end({ isSound, hasLostPage }: { readonly isSound: boolean; readonly hasLostPage: boolean }): void {
    for (const { resolve, isRead } of this.#answers.values())
      if (isSound || hasLostPage)
        resolve(refusal(isRead ? stopping() : undecided(isSound ? STOPS : RESTARTS, undefined)));
    this.#answers.clear();
    for (const link of this.#sessions.values()) link.end(SESSION_END.stopping, "This node is stopping.");
  }
}
