/**
 * Keeps how each two nodes came to talk to each other: the request to join, the ballot, the latest
 * exchange of keys, and the first messages under these keys. It reads what the wiretap sees. What
 * went over TLS is not readable there, so the nodes and the member report it.
 */
import { nativeSuite } from "@sealane/crypto/native";
import { hex } from "@sealane/wire";
import { actionName, type Ballot } from "@sealane/wire/api";
import { HANDSHAKE_ID_BYTES, type HandshakeMessage } from "@sealane/wire/channel";
import { FRAME_CHANNEL } from "@sealane/wire/messages";
import type { ObservedEvent } from "../cluster/node-messages.js";
import { receiverOf, type SeenFrame } from "../cluster/wiretap.js";
import {
  type MeetingView,
  nodeName,
  type PartView,
  pairName,
  STEP_KINDS,
  type StepKind,
  type StepView,
} from "./feed.js";
import { partsOf, type ReadFrame, readFrame } from "./frame-parts.js";

/** Exchanges that have begun and not ended. Most of them never will. */
const STARTED_MAX = 32;

type Steps = Map<StepKind, StepView>;

interface Joining {
  readonly steps: Steps;
  /** When the node first exchanged keys with another one. */
  metMs: number;
}

interface Meeting {
  readonly a: number;
  readonly b: number;
  readonly number: number;
  readonly steps: Steps;
}

export class Meetings {
  readonly #indexOf: (nodeId: string) => number | undefined;
  readonly #report: (meeting: MeetingView) => void;
  readonly #meetings = new Map<string, Meeting>();
  /** Exchanges that have no confirm yet, by handshake id. */
  readonly #started = new Map<string, StepView[]>();
  readonly #joining = new Map<number, Joining>();

  /** @param report - Gets each meeting again when it has a new step. */
  constructor(indexOf: (nodeId: string) => number | undefined, report: (meeting: MeetingView) => void) {
    this.#indexOf = indexOf;
    this.#report = report;
  }

  /** A frame has passed the wiretap. */
  seen(frame: SeenFrame): void {
    const from = this.#indexOf(frame.from);
    const to = receiverOf(frame, this.#indexOf);
    if (from === undefined || to === undefined) return;
    const steps = this.#meetings.get(pairName({ a: from, b: to }))?.steps;
    const isHandshake = frame.type === FRAME_CHANNEL;
    if (!isHandshake && (steps === undefined || (steps.has("acknowledgement") && steps.has("replies")))) return;
    const read = readFrame(frame);
    const kind = read && kindOf(read);
    if (read === undefined || kind === undefined) return;
    if (read.type !== "handshake" && (steps === undefined || !isNext(steps, kind))) return;
    const parts = partsOf(frame, read, (id) => this.#nameOf(id));
    if (parts === undefined) return;
    const step: StepView = { kind, from, to, atMs: frame.atMs, parts };
    if (read.type === "handshake") this.#exchange(read.message, frame.payload, step);
    else {
      steps?.set(kind, step);
      this.#publish(from, to);
    }
  }

  /** Node `at` reports a request to join, or an answer to one. */
  observed(at: number, { what, peer, atMs }: ObservedEvent): void {
    if (what === "join-request") {
      const joiner = this.#indexOf(peer ?? "");
      if (joiner === undefined) return;
      const parts = [tls("Request", `the key and the addresses of ${nodeName(joiner)}`)];
      this.#joined(joiner, { kind: what, from: joiner, to: at, atMs, parts });
    } else if (what === "join-answer") {
      // The answer is "not yet" until the service has counted the ballot. So the last one counts.
      for (const [joiner, { steps, metMs }] of this.#joining) {
        if (!steps.has("ballot") || atMs > metMs) continue;
        const parts = [
          tls("Certificate", `the key of ${nodeName(joiner)}, endorsed by the service`),
          tls("Secrets", "the keys of the service and of its ledger"),
        ];
        this.#joined(joiner, { kind: what, from: at, to: joiner, atMs, parts });
      }
    }
  }

  /** The member has signed a ballot, and sends it to node `at`. */
  voted({ action, memberId, signedAtMs }: Ballot, at: number): void {
    const joiner = action.type === "trust-node" ? this.#indexOf(action.nodeId) : undefined;
    if (joiner === undefined) return;
    const parts = [tls("Action", actionName(action)), tls("Signature", `by the member ${memberId.slice(0, 8)}…`)];
    this.#joined(joiner, { kind: "ballot", from: null, to: at, atMs: signedAtMs, parts });
  }

  #exchange(message: HandshakeMessage, payload: Uint8Array, step: StepView): void {
    if (message.kind === "init") {
      this.#started.set(hex(nativeSuite.sha384(payload).subarray(0, HANDSHAKE_ID_BYTES)), [step]);
      const [oldest] = this.#started.keys();
      if (this.#started.size > STARTED_MAX && oldest !== undefined) this.#started.delete(oldest);
      return;
    }
    const id = hex(message.handshakeId);
    const started = this.#started.get(id);
    started?.push(step);
    if (started === undefined || message.kind !== "confirm") return;
    this.#started.delete(id);
    this.#meet(step.to, step.from ?? step.to, new Map(started.map((one) => [one.kind, one])), step.atMs);
  }

  /** Two nodes have new keys. */
  #meet(one: number, other: number, steps: Steps, atMs: number): void {
    const name = pairName({ a: one, b: other });
    const number = (this.#meetings.get(name)?.number ?? 0) + 1;
    this.#meetings.set(name, { a: Math.min(one, other), b: Math.max(one, other), number, steps });
    for (const index of [one, other]) {
      const joining = this.#joining.get(index);
      if (joining !== undefined) joining.metMs = Math.min(joining.metMs, atMs);
    }
    this.#publish(one, other);
  }

  #joined(joiner: number, step: StepView): void {
    const joining = this.#joining.get(joiner) ?? { steps: new Map(), metMs: Number.POSITIVE_INFINITY };
    this.#joining.set(joiner, joining);
    joining.steps.set(step.kind, step);
    for (const { a, b } of this.#meetings.values()) if (b === joiner) this.#publish(a, b);
  }

  #publish(one: number, other: number): void {
    const meeting = this.#meetings.get(pairName({ a: one, b: other }));
    if (meeting === undefined) return;
    const { a, b, number } = meeting;
    const steps = new Map([...(this.#joining.get(b)?.steps ?? []), ...meeting.steps]);
    // The node may have joined through another one than `a`.
    const shown = STEP_KINDS.flatMap((kind) => steps.get(kind) ?? []).filter(({ from, to }) =>
      [from ?? a, to].every((node) => node === a || node === b),
    );
    this.#report({ a, b, number, steps: shown });
  }

  #nameOf(id: string): string {
    const index = this.#indexOf(id);
    return index === undefined ? `${id.slice(0, 8)}…` : nodeName(index);
  }
}

/** @returns undefined for messages that are not part of the story. */
function kindOf(read: ReadFrame): StepKind | undefined {
  if (read.type === "handshake") return read.message.kind;
  if (read.type === "forwarded") return read.what;
  if (read.message.type === "append-entries") return read.entries.length > 0 ? "entries" : undefined;
  if (read.message.type !== "append-entries-response" || !read.message.success) return undefined;
  return read.message.lastSeqno > 0 ? "acknowledgement" : undefined;
}

/** Only the first message of each kind after an exchange is shown. */
function isNext(steps: Steps, kind: StepKind): boolean {
  // A new backup refuses entries until the primary knows where its ledger ends.
  if (kind === "entries") return !steps.has("acknowledgement");
  if (steps.has(kind)) return false;
  if (kind === "acknowledgement") return steps.has("entries");
  return kind !== "replies" || steps.has("calls");
}

function tls(name: string, value: string): PartView {
  return { name, value, protection: "encrypted", bytes: null, hex: "" };
}
