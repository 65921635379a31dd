import { nativeSuite as suite } from "@sealane/crypto/native";
import { Store } from "@sealane/kv";
import { fromUtf8, type NodeId, parseNodeId, seqno, utf8, view } from "@sealane/wire";
import { decodeForwardedHeader } from "@sealane/wire/messages";
import { type Call, decodeCalls, decodeReplies, type Reply } from "@sealane/wire/session";
import { describe, expect, it } from "vitest";
import type { Answering, ClientRequest } from "../../base/request.js";
import { FORWARDED_MAX, Forwarder, RECORD_BYTES_MAX, WAITING_BYTES_MAX, type WaitingCall } from "./forwarder.js";

const OWN = parseNodeId("a".repeat(64));
const PRIMARY = parseNodeId("b".repeat(64));
const TIMING = { electionTimeoutMs: 1_000, heartbeatMs: 100, commitTimeoutMs: 3_000 };
const TX = { view: view(2), seqno: seqno(7) };
const OK = { more: false, status: 200, headers: {}, body: utf8("{}") };
/** Names the transaction of a write. */
const EXECUTED = { more: true, status: 202, headers: {}, body: utf8("2.7") };

/** A backup that has heard from its primary at 0 ms. */
class World {
  readonly replica: { primary: NodeId | undefined; view: ReturnType<typeof view> } = {
    primary: PRIMARY,
    view: view(2),
  };
  /** The records to other nodes. */
  readonly sent: { readonly type: string; readonly view: number; readonly plaintext: Uint8Array }[] = [];
  /** The answers to clients: id, then code or status, then the transaction if there is one. */
  readonly answers: unknown[] = [];
  heardMs = 0;
  /** Whether the channel takes records. */
  isReachable = true;
  readonly forwarder = new Forwarder(
    { id: OWN, timing: TIMING, suite },
    {
      log: { store: new Store(), replica: this.replica },
      peers: {
        heardMs: () => this.heardMs,
        sendEncrypted: (_to, _type, header, plaintext) => {
          if (this.isReachable) this.sent.push({ ...decodeForwardedHeader(header), plaintext });
          return this.isReachable;
        },
      },
    },
  );

  /** Takes a request from a client. It leaves with the next `flush`. */
  forward(id: number, nowMs: number, method = "PUT", body = new Uint8Array(0)): void {
    this.forwardRequest({ id, method, path: `/${id}`, body }, nowMs);
  }

  forwardRequest(request: ClientRequest, nowMs: number): void {
    const answer: Answering = ({ status, body }) => {
      const { code = status, txId } = body.length === 0 ? {} : (JSON.parse(fromUtf8(body)).error ?? {});
      this.answers.push(txId === undefined ? [request.id, code] : [request.id, code, txId]);
    };
    this.forwarder.forward(request, answer, nowMs);
  }

  /** Ends the turn. @returns the calls that left, record by record. */
  flush(nowMs: number): Call[][] {
    const before = this.sent.length;
    this.forwarder.handleFlush(nowMs);
    return this.sent.slice(before).map(({ plaintext }) => decodeCalls(plaintext));
  }

  /** Forwards requests in one turn. @returns the numbers of the calls. */
  sendAll(...requests: [id: number, method?: string][]): number[] {
    for (const [id, method] of requests) this.forward(id, 0, method);
    return this.flush(0).flatMap((calls) => calls.map(({ id }) => id));
  }

  reply(from: NodeId, id = 0, reply: Omit<Reply, "id"> = OK): void {
    this.forwarder.handleReplies(from, [{ id, ...reply }]);
  }
}

const idsOf = (calls: readonly WaitingCall[]): number[] => calls.map(({ request }) => request.id);

describe("a request for the primary", () => {
  it("leaves at the end of the turn, with all others of the turn, and gets its own answer", () => {
    const world = new World();
    world.forward(41, 300);
    world.forwardRequest({ id: 42, method: "GET", path: "/42", headers: { a: "b" }, body: utf8("x") }, 300);
    expect(world.sent).toEqual([]);
    const [calls = [], ...others] = world.flush(300);
    expect(others).toEqual([]);
    expect(world.sent).toMatchObject([{ type: "calls", view: 2 }]);
    expect(calls).toMatchObject([
      { method: "PUT", path: "/41", headers: {} },
      { method: "GET", path: "/42", headers: { a: "b" }, body: utf8("x") },
    ]);
    for (const { id } of calls.toReversed()) world.reply(PRIMARY, id, { ...OK, status: id % 2 === 0 ? 200 : 201 });
    expect(world.answers).toEqual([
      [42, 201],
      [41, 200],
    ]);
  });

  it("leaves with others in as few records as pass on a connection without proof", () => {
    const world = new World();
    const body = new Uint8Array(RECORD_BYTES_MAX / 4);
    for (let id = 0; id < 7; id++) world.forward(id, 0, "PUT", id === 5 ? new Uint8Array(2 * RECORD_BYTES_MAX) : body);
    expect(world.flush(0).map((calls) => calls.length)).toEqual([3, 2, 1, 1]);
    expect(world.sent.filter(({ plaintext }) => plaintext.length > RECORD_BYTES_MAX)).toHaveLength(1);
  });

  it("takes an answer, and the name of its transaction, only from the node that received it", () => {
    const world = new World();
    const [id] = world.sendAll([41]);
    world.reply(OWN, id);
    world.reply(OWN, id, EXECUTED);
    expect(world.answers).toEqual([]);
    world.forwarder.handleView(view(2), 0); // the view in which it was sent
    world.forwarder.handleTick(3_499);
    expect(world.answers).toEqual([]);
    world.forwarder.handleTick(3_500);
    expect(world.answers).toEqual([[41, "undecided"]]);
    world.reply(PRIMARY, id); // too late
    expect(world.answers).toHaveLength(1);
  });

  it("does not get the answer to a request from before a restart", () => {
    const [old] = new World().sendAll([41]);
    const restarted = new World();
    restarted.sendAll([41]);
    restarted.reply(PRIMARY, old);
    expect(restarted.answers).toEqual([]);
  });

  it("gets no answer from a message that names an invalid transaction", () => {
    const world = new World();
    const [first = 0, second = 0] = world.sendAll([41], [42]);
    const replies = [
      { id: first, ...OK },
      { id: second, ...EXECUTED, body: utf8("2.x") },
    ];
    expect(() => world.forwarder.handleReplies(PRIMARY, replies)).toThrow(
      expect.objectContaining({ code: "malformed" }),
    );
    expect(world.answers).toEqual([]);
  });

  it("waits while the primary is silent, and continues with the next primary, which may be this node", () => {
    const world = new World();
    world.forward(41, 301);
    world.forward(42, 301);
    expect([world.flush(301), idsOf(world.forwarder.takeOwn())]).toEqual([[], []]);
    world.replica.primary = undefined;
    expect([world.flush(400), idsOf(world.forwarder.takeOwn())]).toEqual([[], []]);
    world.replica.primary = OWN;
    expect(idsOf(world.forwarder.takeOwn())).toEqual([41, 42]);
    expect(idsOf(world.forwarder.takeOwn())).toEqual([]);
  });

  it("waits until its deadline, and then nothing was changed", () => {
    const world = new World();
    world.forward(41, 1_000);
    world.forward(42, 1_001);
    expect([world.flush(1_001), world.forwarder.waitUntilMs]).toEqual([[], 4_000]);
    world.forwarder.handleTick(4_000);
    expect(world.answers).toEqual([[41, "no-quorum"]]);
    world.heardMs = 4_000;
    expect(world.flush(4_000)).toMatchObject([[{ path: "/42" }]]);
  });

  it("is refused when too many others wait", () => {
    const world = new World();
    for (let id = 0; id < FORWARDED_MAX; id++) world.forward(id, 0);
    expect(() => world.forward(FORWARDED_MAX, 0)).toThrow(expect.objectContaining({ code: "overloaded" }));
    world.flush(0);
    expect(() => world.forward(FORWARDED_MAX, 0)).toThrow(expect.objectContaining({ code: "overloaded" }));
    world.forwarder.handleTick(4_000);
    world.forward(FORWARDED_MAX, 0);
  });

  it("is refused when the others that wait have too many bytes", () => {
    const world = new World();
    const body = new Uint8Array(1024 * 1024);
    const count = WAITING_BYTES_MAX / body.length;
    const fill = (nowMs: number): void => {
      for (let id = 0; id < count; id++) world.forward(id, nowMs, "PUT", body);
      expect(() => world.forward(count, nowMs, "PUT", body)).toThrow(expect.objectContaining({ code: "overloaded" }));
    };
    fill(1_000);
    world.forwarder.handleTick(4_000); // the deadline has passed
    fill(5_000);
    world.heardMs = 5_000;
    expect(world.flush(5_000)).toHaveLength(count);
    fill(6_000);
  });

  it("is refused at once when no record could carry it", () => {
    const world = new World();
    const body = new Uint8Array(0);
    for (const wrong of [{ path: "/\u00e9" }, { path: `/${"a".repeat(9_000)}` }, { headers: { a: "\n" } }]) {
      expect(() => world.forwardRequest({ id: 1, method: "GET", path: "/a", body, ...wrong }, 0)).toThrow(
        expect.objectContaining({ code: "malformed" }),
      );
    }
    expect(world.flush(0)).toEqual([]);
  });

  it("is refused when the channel does not take it", () => {
    const world = new World();
    world.isReachable = false;
    world.sendAll([41], [42]);
    expect(world.answers).toEqual([
      [41, "no-primary"],
      [42, "no-primary"],
    ]);
    world.forwarder.handleTick(9_000);
    expect(world.answers).toHaveLength(2);
  });

  it("is undecided if the view changes before its answer, except for a read", () => {
    const world = new World();
    const [first] = world.sendAll([41, "PUT"], [42, "PUT"], [43, "GET"]);
    world.reply(PRIMARY, first, EXECUTED);
    world.replica.view = view(3);
    world.forwarder.handleView(view(3), 0);
    expect(world.answers.splice(0)).toEqual([
      [41, "undecided", "2.7"],
      [42, "undecided"],
    ]);
    // The read goes to the next primary, but not to a third one.
    expect(world.flush(0)).toMatchObject([[{ path: "/43" }]]);
    world.forwarder.handleView(view(4), 0);
    expect(world.answers).toEqual([[43, "no-primary"]]);
  });
});

it("the primary answers all calls of a turn, and names their transactions, in one message", () => {
  const world = new World();
  world.forwarder.noteExecuted({ from: PRIMARY, callId: 3 }, TX);
  world.forwarder.respond({ from: PRIMARY, callId: 4 }, { status: 200, body: OK.body });
  expect(world.forwarder.waitUntilMs).toBe(0); // they must not wait for another input
  world.forwarder.handleFlush(0);
  world.forwarder.handleFlush(0);
  expect(world.forwarder.waitUntilMs).toBe(Number.POSITIVE_INFINITY);
  expect(world.sent.map(({ type, plaintext }) => [type, decodeReplies(plaintext)])).toEqual([
    [
      "replies",
      [
        { id: 3, ...EXECUTED },
        { id: 4, ...OK },
      ],
    ],
  ]);
});
