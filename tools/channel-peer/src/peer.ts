/** Runs the session of `sealane channel`, with one count for both kinds of message. */
import type { Socket } from "node:net";
import { Session, type SessionOptions } from "../../../apps/cli/dist/deprecated/channel/session.js";

export interface Plan {
  /** How many messages to send. Every second one is encrypted. */
  readonly send: number;
  /** How many messages the other end must send. */
  readonly expect: number;
  /** Sends each accepted message back, until the other end closes the connection. */
  readonly echo?: boolean;
  /** Starts the key exchange. One of the two ends must do this. */
  readonly initiates: boolean;
}

export interface Result {
  /** Whether everything was sent and everything expected was accepted. */
  readonly ok: boolean;
  readonly sent: number;
  readonly accepted: number;
  readonly exchanges: number;
  /** How often this end refused something, by reason. */
  readonly refused: Readonly<Record<string, number>>;
}

export type PeerOptions = SessionOptions;

/** Runs until everything is done, the connection closes or `signal` aborts. */
export async function runPeer(socket: Socket, options: PeerOptions, plan: Plan, signal: AbortSignal): Promise<Result> {
  socket.allowHalfOpen = true;
  const session = new Session(socket, options, {
    send: { consensus: Math.ceil(plan.send / 2), forwarded: Math.floor(plan.send / 2) },
    expect: { consensus: 0, forwarded: 0, total: plan.expect },
    echo: plan.echo === true,
    initiates: plan.initiates,
  });
  signal.addEventListener("abort", () => session.abort(), { once: true });
  if (signal.aborted) session.abort();
  const end = await session.ended;
  socket.destroy();
  const { sent, accepted, exchanges, refused } = session.facts;
  return {
    ok: session.isDone,
    sent: sent.consensus + sent.forwarded,
    accepted: accepted.consensus + accepted.forwarded,
    exchanges,
    refused: end === "not-the-framing" ? { ...refused, "wrong-framing": 1 } : refused,
  };
}
