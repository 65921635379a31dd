import { nativeSuite as suite } from "@sealane/crypto/native";
import { Store } from "@sealane/kv";
import { seqno, utf8, view } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { ANSWER_MS, ANSWERS_BYTES_MAX, firstAnswer, keyedRequest, rememberAnswer } from "./first-answers.js";

function world() {
  const store = new Store();
  let at = 0;
  const request = (key: string, more = {}) => {
    const { callerId, target, now } = { callerId: "ada", target: "POST /a", now: 0, ...more };
    const caller = callerId && { id: callerId };
    return keyedRequest({ headers: { "idempotency-key": key }, target, body: utf8("") }, { caller, now, suite });
  };
  return {
    remember(key: string, body: string, more = {}): void {
      const tx = store.begin();
      rememberAnswer(tx, request(key, more), { body, status: 200, txId: undefined });
      at += 1;
      store.apply(tx.writeSet(), { view: view(2), seqno: seqno(at) });
    },
    find: (key: string, more = {}) => firstAnswer(store.begin(), request(key, more), false),
    bytes: () => [...store.read("latest").entries("sealane.answers")].reduce((sum, [, { length }]) => sum + length, 0),
  };
}

describe("the first answer", () => {
  it("belongs to its caller, its key and its request", () => {
    const { remember, find } = world();
    remember("a", "first");
    expect(find("a")).toEqual({ body: "first", status: 200, writtenIn: { view: 2, seqno: 1 } });
    expect(find("b")).toBeUndefined();
    expect(find("a", { callerId: "bob" })).toBeUndefined();
    expect(find("a", { callerId: undefined })).toBeUndefined();
    expect(find("a", { target: "POST /b" })).toBe("other-request");
    for (const key of ["", "k".repeat(256)]) {
      expect(() => find(key)).toThrow(expect.objectContaining({ code: "malformed" }));
    }
  });

  it("has an end, and then takes no room", () => {
    const { remember, find, bytes } = world();
    remember("a", "first");
    expect(find("a", { now: ANSWER_MS - 1 })).toBeDefined();
    expect(find("a", { now: ANSWER_MS })).toBeUndefined();
    remember("b", "second", { now: ANSWER_MS });
    const one = bytes();
    remember("b", "third", { now: 2 * ANSWER_MS });
    expect([find("b", { now: 2 * ANSWER_MS })?.body, bytes()]).toEqual(["third", one - 1]);
  });

  it("makes room for newer ones", () => {
    const { remember, find, bytes } = world();
    const long = "a".repeat(ANSWERS_BYTES_MAX / 100);
    for (let key = 0; key < 120; key += 1) remember(`${key}`, long);
    expect(bytes()).toBeLessThanOrEqual(ANSWERS_BYTES_MAX);
    expect([find("0"), find("119")?.body]).toEqual([undefined, long]);
  });
});
