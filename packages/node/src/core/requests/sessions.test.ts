import { seqno, utf8 } from "@sealane/wire";
import {
  type Call,
  type ClientMessage,
  decodeNodeMessage,
  encodeClientMessage,
  type Reply,
  SESSION_CALLS_MAX,
  SESSION_END,
  SESSION_MESSAGE_BYTES_MAX,
  WATCH_REPLIES_MAX,
} from "@sealane/wire/session";
import { describe, expect, it } from "vitest";
import { OutputQueue } from "../../base/outputs.js";
import { type Answer, type Answering, BODY_BYTES_MAX, type ClientRequest, jsonAnswer } from "../../base/request.js";
import { CALL_BYTES_MAX, type SessionOutput, Sessions, UNREAD_BYTES_MAX, WATCH_SILENCE_MS } from "./sessions.js";

const CALLER = { callerCertificate: Uint8Array.of(1, 2), remoteAddress: "192.0.2.1" };

/** One session. The test answers its requests. */
class World {
  readonly requests: ClientRequest[] = [];
  readonly gone: number[] = [];
  /** Requests that end when their client goes away. */
  readonly droppable = new Set<number>();
  readonly #answers: Answering[] = [];
  readonly #queue = new OutputQueue<SessionOutput>();
  readonly sessions = new Sessions(
    {
      handleRequest: (request, answer) => {
        this.requests.push(request);
        this.#answers.push(answer);
      },
      handleGone: (id) => {
        this.gone.push(id);
        return this.droppable.has(id);
      },
    },
    this.#queue,
  );

  constructor() {
    this.sessions.handle({ type: "session-opened", session: 1, caller: CALLER }, 0);
  }

  send(message: ClientMessage): void {
    this.receive(encodeClientMessage(message));
  }

  receive(message: Uint8Array): void {
    this.sessions.handle({ type: "session-message", session: 1, message }, 0);
  }

  call(...calls: readonly Partial<Call>[]): void {
    const blank = { id: 0, method: "GET", path: "/a", headers: {}, body: new Uint8Array(0) };
    this.send({ type: "calls", calls: calls.map((call) => ({ ...blank, ...call })) });
  }

  /** Answers the request with this index. */
  answer(index: number, body: Uint8Array = utf8("{}"), watch?: Answer["watch"], nowMs = 0): void {
    this.give(index, { status: 200, body, ...(watch && { watch }) }, nowMs);
  }

  give(index: number, answer: Answer, nowMs = 0): void {
    this.#queue.beginInput(nowMs);
    this.#answers[index]?.(answer);
    this.#queue.endInput();
  }

  block(isBlocked: boolean): void {
    this.sessions.handle({ type: "session-blocked", session: 1, isBlocked }, 0);
  }

  outputs(): SessionOutput[] {
    const outputs: SessionOutput[] = [];
    for (let output = this.#queue.pollOutput(); output !== undefined; output = this.#queue.pollOutput()) {
      outputs.push(output);
    }
    return outputs;
  }

  /** The replies of each message. */
  messages(): Reply[][] {
    return this.outputs().flatMap((output) =>
      output.type === "session-message" ? [decodeNodeMessage(output.message)] : [],
    );
  }

  ends(): number[] {
    return this.outputs().flatMap((output) => (output.type === "session-end" ? [output.code] : []));
  }
}

const codeOf = (reply: Reply | undefined): unknown =>
  JSON.parse(String.fromCharCode(...(reply?.body ?? []))).error?.code;

it("each call is a request of the session's client, and all answers of a turn leave together", () => {
  const world = new World();
  world.call({ id: 7, method: "PUT", headers: { "x-a": "b" }, body: utf8("1") }, { id: 5, path: "/b" });
  expect(world.requests).toMatchObject([
    { ...CALLER, method: "PUT", path: "/a", headers: { "x-a": "b" }, body: utf8("1") },
    { ...CALLER, method: "GET", path: "/b" },
  ]);
  expect(world.outputs()).toEqual([]);
  world.answer(1);
  world.answer(0);
  expect(world.messages()).toMatchObject([[{ id: 5, status: 200, more: false, headers: {} }, { id: 7 }]]);
});

it("a reply names its type and its place when they are not the usual ones", () => {
  const world = new World();
  world.call({ id: 1 });
  const answer = { ...jsonAnswer(307, {}, "https://a.example/b"), contentType: "application/cose" };
  world.give(0, answer);
  const headers = { location: "https://a.example/b", "content-type": "application/cose" };
  expect(world.messages()).toMatchObject([[{ status: 307, headers }]]);
});

it("a cancelled call gets its only reply as soon as the node has finished it", () => {
  const world = new World();
  world.call({ id: 1 }, { id: 2 });
  world.droppable.add(world.requests[0]?.id ?? 0);
  world.send({ type: "cancel", ids: [2, 1, 99] });
  expect(world.gone).toEqual(world.requests.map(({ id }) => id).reverse());
  expect(world.messages().flat()).toMatchObject([{ id: 1, status: 503 }]);
  expect(world.sessions.isBusy(1)).toBe(true);
  world.answer(1);
  expect(world.messages().flat()).toMatchObject([{ id: 2, status: 200 }]);
  expect(world.sessions.isBusy(1)).toBe(false);
});

it("the calls of a closed connection are cancelled", () => {
  const world = new World();
  world.call({ id: 1 });
  world.sessions.handle({ type: "session-closed", session: 1 }, 0);
  expect(world.gone).toEqual([world.requests[0]?.id]);
  world.answer(0);
  expect(world.outputs()).toEqual([]);
});

describe("a watch", () => {
  const page = (next: number, isEmpty = false) => ({ next: seqno(next), isEmpty });

  it("gets a reply for each page that has something, and continues after it", () => {
    const world = new World();
    world.call({ id: 7, path: "/tx?watch=true" });
    world.answer(0, undefined, page(5));
    world.answer(1, undefined, page(9, true));
    world.answer(2, undefined, page(12));
    expect(world.messages().flat()).toMatchObject([
      { id: 7, more: true },
      { id: 7, more: true },
    ]);
    expect(world.requests.map(({ path, from }) => [path, from])).toEqual(
      [undefined, 5, 9, 12].map((from) => ["/tx?watch=true", from]),
    );
    world.answer(3);
    expect(world.messages().flat()).toMatchObject([{ id: 7, more: false }]);
    expect(world.sessions.isBusy(1)).toBe(false);
  });

  it("gets an empty page now and then, as a sign of life", () => {
    const world = new World();
    world.call({ id: 7 });
    const replies = [0, WATCH_SILENCE_MS - 1, WATCH_SILENCE_MS, WATCH_SILENCE_MS + 1].map((nowMs, index) => {
      world.answer(index, undefined, page(index + 2, true), nowMs);
      return world.messages().flat().length;
    });
    expect(replies).toEqual([1, 0, 1, 0]);
  });

  it("waits while its client has too many replies to process", () => {
    const world = new World();
    world.call({ id: 7 });
    for (let index = 0; index < WATCH_REPLIES_MAX; index++) world.answer(index, undefined, page(index + 2));
    expect(world.requests).toHaveLength(WATCH_REPLIES_MAX);
    world.send({ type: "taken", ids: [7, 7, 99] });
    expect(world.requests.slice(WATCH_REPLIES_MAX)).toMatchObject([{ from: WATCH_REPLIES_MAX + 1 }]);
    world.answer(WATCH_REPLIES_MAX, undefined, page(20));
    world.answer(WATCH_REPLIES_MAX + 1, undefined, page(30));
    expect(world.requests).toHaveLength(WATCH_REPLIES_MAX + 2);
    world.outputs();
    world.send({ type: "cancel", ids: [7] });
    expect(world.messages().flat()).toMatchObject([{ id: 7, more: false, status: 503 }]);
    world.send({ type: "taken", ids: [7] });
    expect([world.requests.length, world.outputs()]).toEqual([WATCH_REPLIES_MAX + 2, []]);
  });
});

describe("a session ends", () => {
  it("with a broken message", () => {
    const world = new World();
    world.call({ id: 1 });
    world.answer(0);
    world.receive(Uint8Array.of(1, 255, 255, 255, 255));
    // What was answered before still arrives.
    expect(world.outputs()).toMatchObject([{ type: "session-message" }, { code: SESSION_END.invalid }]);
    world.call({ id: 2 });
    expect(world.requests).toHaveLength(1);
  });

  it("when two open calls have the same id", () => {
    const world = new World();
    world.call({ id: 1 }, { id: 1 }, { id: 2 });
    expect([world.requests.length, world.ends()]).toEqual([1, [SESSION_END.invalid]]);
  });

  it("when its client has too many calls under way", () => {
    const world = new World();
    for (let id = 0; id < SESSION_CALLS_MAX; id++) world.call({ id });
    expect(world.ends()).toEqual([]);
    world.call({ id: SESSION_CALLS_MAX });
    expect([world.requests.length, world.ends()]).toEqual([SESSION_CALLS_MAX, [SESSION_END.limit]]);
  });

  it("when the node stops, after a reply to each call", () => {
    const world = new World();
    world.call({ id: 1 }, { id: 2 });
    world.answer(0);
    world.sessions.handleEnd();
    world.answer(1);
    const [replies, end, ...others] = world.outputs();
    if (replies?.type !== "session-message") throw new Error("the replies come first");
    expect(decodeNodeMessage(replies.message).map((reply) => [reply.id, codeOf(reply)])).toEqual([
      [1, undefined],
      [2, "stopping"],
    ]);
    expect([end, others]).toMatchObject([{ code: SESSION_END.stopping }, []]);
  });
});

it("refuses bodies that are too large, one by one and together", () => {
  const world = new World();
  world.call({ id: 0, body: new Uint8Array(BODY_BYTES_MAX + 1) });
  expect(world.messages().flat().map(codeOf)).toEqual(["too-large"]);
  const count = Math.floor(CALL_BYTES_MAX / BODY_BYTES_MAX);
  for (let id = 1; id <= count + 1; id++) world.call({ id, body: new Uint8Array(BODY_BYTES_MAX) });
  expect(world.requests).toHaveLength(count);
  expect(world.messages().flat().map(codeOf)).toEqual(["overloaded"]);
});

describe("a client that does not read", () => {
  const MIB = new Uint8Array(1_048_576);

  it("gets its replies later, and no more reads than it may have unread", () => {
    const world = new World();
    world.block(true);
    for (let id = 0; id < 20; id++) {
      world.call({ id });
      world.answer(id, MIB);
    }
    expect(world.outputs()).toEqual([]);
    world.block(false);
    const messages = world.messages();
    const replies = messages.flat();
    expect(replies.map(({ id }) => id)).toEqual(Array.from({ length: 20 }, (_, id) => id));
    const read = replies.filter(({ status }) => status === 200);
    const refused = replies.filter((reply) => reply.status !== 200);
    expect(read.length * MIB.length).toBeLessThanOrEqual(UNREAD_BYTES_MAX);
    expect(new Set(refused.map(codeOf))).toEqual(new Set(["overloaded"]));
    expect(messages.length).toBeGreaterThanOrEqual((read.length * MIB.length) / SESSION_MESSAGE_BYTES_MAX);
  });

  it("still learns what became of its writes", () => {
    const world = new World();
    world.block(true);
    for (let id = 0; id < 9; id++) world.call({ id, method: id < 8 ? "GET" : "PUT" });
    for (let id = 0; id < 9; id++) world.answer(id, MIB);
    world.block(false);
    expect(world.messages().flat().at(-1)).toMatchObject({ id: 8, status: 200 });
  });
});
