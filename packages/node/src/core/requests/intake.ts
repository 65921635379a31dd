/**
 * Puts each request into the queue of calls. It chooses the request's lane, and holds it back while
 * the next stage is full. A request that waits here can still be refused without a doubt. One that
 * waits for its commit, or for the primary, cannot.
 */
import { GATHERED_PATH } from "@sealane/wire/api";
import { callBytes } from "@sealane/wire/session";
import type { Answer, Answering, ClientRequest } from "../../base/request.js";
import type { QueueState } from "../../base/vitals.js";
import { CallQueue, type Lane } from "./call-queue.js";
import type { CommitWaiters } from "./commit-waiters.js";
import type { NodeParts } from "./node-parts.js";

/** A call waits for its turn for at most this share of the time that a commit may take. */
const WAIT_SHARE = 1 / 3;
/** Commits lag when so many writes wait, and the oldest has for this share of that time. */
const LAG_SHARE = 1 / 6;
const LAGGING_WRITES_MIN = 256;
/**
 * The primary begins no write while this many bytes are uncommitted. They fit into the buffer of a
 * connection to a backup, and a slow disk stores them within a second.
 */
export const UNCOMMITTED_BYTES_HELD = 8 * 1024 * 1024;
/**
 * Requests about the service have lanes of their own, and are never held. So a node that has too
 * much to do still takes ballots, and says how it is and what became of a write.
 */
const ABOUT_SERVICE = /^\/(node|governance|tx|health)(\/|\?|$)/;

/** What becomes of a request. */
export interface Fate {
  /** @param lane - For `resume`. */
  begin(request: ClientRequest, lane: Lane, nowMs: number): void;
  refuse(request: ClientRequest, answer: Answer): void;
}

export class Intake {
  readonly calls: CallQueue;
  readonly #parts: Pick<NodeParts, "config" | "log" | "forwarder" | "outputs">;
  readonly #commits: CommitWaiters;
  /** Whether a request has resumed since the last turn without waiting for its own. */
  #hasResumed = false;
  /** Whether the last turn has left calls. */
  #hasBacklog = false;

  constructor(parts: Pick<NodeParts, "config" | "log" | "forwarder" | "outputs">, commits: CommitWaiters) {
    this.#parts = parts;
    this.#commits = commits;
    this.calls = new CallQueue(Math.ceil(WAIT_SHARE * parts.config.timing.commitTimeoutMs));
  }

  get waitUntilMs(): number {
    return this.calls.waitUntilMs;
  }

  get queue(): readonly QueueState[] {
    return this.calls.queue;
  }

  /** @param sender - A session's number, a node's id, or a client's address. */
  add(sender: Lane, given: ClientRequest, { begin, refuse }: Fate, nowMs: number): void {
    const { id, method, path, headers = {}, body } = given;
    const isAboutService = ABOUT_SERVICE.test(path) && !(method === "POST" && path.startsWith(GATHERED_PATH));
    // The body can be a small part of a long message, which should not stay in memory. But a write
    // at a primary without a backlog runs soon, so only the messages of one turn can stay.
    const runsSoon =
      !this.#hasBacklog && !isAboutService && method !== "GET" && this.#parts.log.standing.role === "primary";
    const request =
      !runsSoon && 2 * body.length < body.buffer.byteLength ? { ...given, body: new Uint8Array(body) } : given;
    const lane = isAboutService ? `service ${sender}` : sender;
    let isHeld = method === "GET" ? this.#holdsReads : this.#holdsWrites;
    if (isAboutService) isHeld = never;
    const bytes = callBytes({ method, path, headers, body: request.body });
    this.calls.add(lane, {
      id,
      bytes,
      arrivedMs: nowMs,
      isHeld,
      begin: (atMs) => {
        // A monitor asks all day, and must not slow the housekeeping of an idle service.
        if (!isAboutService) this.#parts.log.state.housekeeping.handleWait(atMs - nowMs, atMs);
        begin(request, lane, atMs);
      },
      refuse: (answer) => refuse(request, answer),
    });
  }

  /**
   * Continues a request that has waited for something. Thousands of reads can be confirmed at once,
   * and their handlers must not all run in one turn.
   */
  resume(lane: Lane, id: number, begin: () => void, refuse: Answering): void {
    if (this.#hasResumed) {
      const queue = (arrivedMs: number): void =>
        this.calls.add(`resumed ${lane}`, { id, bytes: 0, arrivedMs, isHeld: never, begin, refuse });
      this.#parts.outputs.later(queue);
      return;
    }
    this.#hasResumed = true;
    begin();
  }

  handleFlush(nowMs: number): void {
    this.calls.handleFlush(nowMs);
    this.#hasResumed = false;
    this.#hasBacklog = !this.calls.isEmpty;
    const count = this.calls.takeShed();
    if (count > 0) this.#parts.outputs.observe?.({ type: "shed", count });
  }

  readonly #holdsReads = (): boolean => this.#parts.log.standing.role !== "primary" && this.#parts.forwarder.isFull;

  readonly #holdsWrites = (nowMs: number): boolean => {
    const { config, log, forwarder } = this.#parts;
    if (log.standing.role !== "primary") return forwarder.isFull;
    if (log.queue.length >= UNCOMMITTED_BYTES_HELD) return true;
    if (this.#commits.queue.length < LAGGING_WRITES_MIN) return false;
    return this.#commits.waitUntilMs - nowMs <= (1 - LAG_SHARE) * config.timing.commitTimeoutMs;
  };
}

function never(): boolean {
  return false;
}
