import { fieldsOf, parseNodeId, utf8, view } from "@sealane/wire";
import { parseJson } from "@sealane/wire/api";
import { encodeForwardedHeader, FRAME_FORWARDED } from "@sealane/wire/messages";
import { decodeReplies, encodeCalls } from "@sealane/wire/session";
import { afterEach, describe, expect, it, vi } from "vitest";
import { LoneCore } from "../../../test/lone-core.js";
import { Peers } from "../peers/peers.js";
import type { Start } from "../state/config.js";

const peer = parseNodeId("ab".repeat(32));
afterEach(() => void vi.restoreAllMocks());

/** A node with a trusted peer. Their channel protects nothing. */
class World extends LoneCore {
  readonly #sent = vi.spyOn(Peers.prototype, "sendEncrypted").mockReturnValue(true);

  constructor(start: Start) {
    super({}, start);
    vi.spyOn(Peers.prototype, "has").mockReturnValue(true);
    vi.spyOn(Peers.prototype, "standingOf").mockReturnValue("trusted");
    this.settle();
  }

  /** The peer forwards requests, given as method, path and body. */
  forwarded(requests: readonly (readonly [method: string, path: string, body?: string])[], behind = 0): void {
    const calls = requests.map(([method, path, body = ""], id) => ({
      id,
      method,
      path,
      headers: {},
      body: utf8(body),
    }));
    const header = encodeForwardedHeader({ type: "calls", view: view(this.core.replication.view - behind) });
    vi.spyOn(Peers.prototype, "open").mockReturnValue({
      header,
      plaintext: encodeCalls(calls),
      rest: new Uint8Array(),
    });
    this.core.handleFrame(peer, FRAME_FORWARDED, header, 0);
    this.turn();
  }

  /** The answers to the other node, as status or error code, for each record. */
  get records(): unknown[][] {
    return this.#sent.mock.calls.map(([, , , record]) =>
      decodeReplies(record).map(({ status, body }) => fieldsOf(fieldsOf(parseJson(body)).error).code ?? status),
    );
  }
}

describe("a request that another node has forwarded", () => {
  it("is not forwarded again", () => {
    const backup = new World({ type: "join", nodes: [] });
    backup.forwarded([
      ["PUT", "/records/a", '{"value":1}'],
      ["GET", "/records/a"],
    ]);
    expect(backup.records).toEqual([["no-primary", "no-primary"]]);
  });

  it("is refused like a client's own when it is invalid", () => {
    const primary = new World({ type: "new", members: [] });
    primary.forwarded([
      ["GET", "/nothing"],
      ["PUT", "/records/a", "{"],
    ]);
    expect(primary.records).toEqual([["not-found", "malformed"]]);
  });

  it("is refused on routes that need the client itself", () => {
    const node = new World({ type: "new", members: [] });
    node.forwarded([
      ["GET", "/tx?from=1000&to=1000"],
      ["POST", "/node/join", "{}"],
      ["GET", "/records/a/history"],
    ]);
    expect(node.records).toEqual([["forbidden", "forbidden", "forbidden"]]);
  });

  it("has no effect if it comes from an earlier view", () => {
    const primary = new World({ type: "new", members: [] });
    const write = ["PUT", "/records/a?commit=async", '{"value":1}'] as const;
    const before = primary.core.replication.lastSeqno;
    primary.forwarded([write], 1);
    expect([primary.records, primary.core.replication.lastSeqno]).toEqual([[["no-primary"]], before]);
    primary.forwarded([write]);
    expect(primary.records[1]).toEqual([200]);
  });
});
