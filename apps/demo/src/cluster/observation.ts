/** Turns the events of a node into rows that a person can read. */
import type { NodeEvent } from "@sealane/node";
import type { ObservedEvent } from "./node-messages.js";

/** What each message of version 3 brings for the two halves of the keys. */
const HALVES: Readonly<Record<string, string>> = {
  init: "P-384 share",
  response: "P-384 share, ML-KEM-1024 key",
  final: "ML-KEM-1024 ciphertext",
};

const JOIN_ROUTE = "POST /node/join";
const OK = 200;

type HeaderEvent = Extract<NodeEvent, { readonly type: "header" }>;

/**
 * Use one for each node process. It leaves out heartbeats, because there are many and they say
 * nothing new. The answer to a heartbeat acknowledges the same seqno again. To recognise it, this
 * class remembers the last acknowledged seqno for each peer and direction.
 */
export class Observation {
  readonly #acknowledged = new Map<string, number | undefined>();
  /** Requests to join that have no answer yet, by their id. A node refuses more than a few. */
  readonly #joining = new Set<number>();

  /** @returns undefined for an event that the page does not list, such as a commit. */
  describe(event: NodeEvent, atMs: number): ObservedEvent | undefined {
    const local = { atMs, peer: null, direction: "local", bytes: null, detail: "" } as const;
    switch (event.type) {
      case "exchange":
        return {
          ...local,
          group: "exchange",
          peer: event.peer,
          direction: event.direction,
          what: withoutDirection(event.step),
          detail: (event.version === 3 && HALVES[withoutDirection(event.step)]) || "",
        };
      case "header":
        if (this.#isHeartbeat(event)) return undefined;
        return {
          ...local,
          group: "header",
          peer: event.peer,
          direction: event.direction,
          what: event.kind,
          detail: headerDetail(event),
          bytes: event.bytes,
        };
      case "forwarded":
        return {
          ...local,
          group: "forwarded",
          peer: event.peer,
          direction: event.direction,
          what: event.what,
          detail: event.count === 1 ? "encrypted" : `${event.count}, encrypted`,
          bytes: event.bytes,
        };
      case "rejected":
        return { ...local, group: "rejected", peer: event.peer, direction: "received", what: event.code };
      case "channel":
        return {
          ...local,
          group: "channel",
          peer: event.peer,
          what: event.state,
          detail: event.open ? "open" : "closed",
        };
      case "role":
        return { ...local, group: "role", what: event.role, detail: `view ${event.view}` };
      case "transfer":
        return { ...local, group: "role", what: "transfer", detail: event.outcome };
      case "replaced":
        return { ...local, group: "role", peer: event.node, what: "replaced" };
      case "snapshot-failed":
        return { ...local, group: "rejected", what: "snapshot", detail: event.problem };
      case "repaired":
        return { ...local, group: "repair", what: event.what, detail: `from ${event.from}` };
      case "joiner":
        return { ...local, group: "joining", peer: event.id, direction: "received", what: "join-request" };
      case "asked":
        if (event.route === JOIN_ROUTE) this.#joining.add(event.id);
        return undefined;
      case "answered":
        if (!this.#joining.delete(event.id) || event.status !== OK) return undefined;
        return { ...local, group: "joining", direction: "sent", what: "join-answer" };
      case "clock":
      case "shed":
      case "disk":
      case "appended":
      case "synced":
      case "commit":
      case "migration":
      case "application-failed":
      case "formats":
      case "removal-unconfirmed":
      case "web-certificate":
      case "snapshot-skipped":
      case "rebuilding":
      case "skipped-ahead":
      case "problem":
      case "issuer":
        return undefined;
      default:
        event satisfies never;
        return undefined;
    }
  }

  #isHeartbeat(event: HeaderEvent): boolean {
    if (event.kind === "append-entries") return event.entries === 0;
    if (event.kind !== "append-entries-response") return false;
    const key = `${event.direction} ${event.peer}`;
    const again = this.#acknowledged.has(key) && this.#acknowledged.get(key) === event.seqno;
    this.#acknowledged.set(key, event.seqno);
    return again;
  }
}

function headerDetail(event: HeaderEvent): string {
  const parts: string[] = [];
  if (event.entries > 0) parts.push(event.entries === 1 ? "1 entry" : `${event.entries} entries`);
  if (event.seqno !== undefined) {
    const range =
      event.prevSeqno !== undefined && event.entries > 1 ? `${event.prevSeqno + 1}–${event.seqno}` : `${event.seqno}`;
    parts.push(`seqno ${range}`);
  }
  if (event.commitSeqno !== undefined) parts.push(`committed ${event.commitSeqno}`);
  if (event.view !== undefined) parts.push(`view ${event.view}`);
  return parts.join(" · ");
}

/** The steps have names like `init-sent`. The direction has its own column. */
function withoutDirection(step: string): string {
  return step.replace(/-(sent|received)$/, "");
}
