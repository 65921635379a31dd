import { nativeSuite } from "@sealane/crypto/native";
import { Store } from "@sealane/kv";
import { fromUtf8, seqno, utf8 } from "@sealane/wire";
import { expect, it } from "vitest";

import { LoneCore } from "../../../test/lone-core.js";
import type { Authenticator } from "../../app/callers.js";
import { recordsApp } from "../../app/records-app.js";
import { RequestError } from "../../base/errors.js";
import { RECENT_WRITES_MAX } from "./recent-writes.js";
import { recordWrite, WriteIds } from "./write-ids.js";

const byName: Authenticator = {
  identify({ headers: { user } }) {
    if (user === "expired") throw new RequestError("unauthenticated", "The token has expired.");
    return user === undefined ? undefined : { id: user, roles: [] };
  },
};
const lone = new LoneCore({}, undefined, undefined, { app: { ...recordsApp, authenticate: [byName] } });
lone.settle();

/** @returns the value, or what the error says. */
function ask(method: string, path: string, headers: Record<string, string> = {}, value?: number): unknown {
  const body = utf8(value === undefined ? "" : JSON.stringify({ value }));
  lone.core.handle({ type: "request", request: { id: 0, method, path, headers, body } }, 0);
  const answer = lone.settle().find((output) => output.type === "respond");
  const json = JSON.parse(fromUtf8(answer?.body ?? utf8("{}")));
  if (json.error?.code === "undecided" && json.error.txId !== undefined) return "executed before";
  return json.error?.code ?? json.value ?? json.status;
}

it("a write that comes again replaces no newer value", () => {
  const headers = { "write-id": "a" };
  expect(ask("PUT", "/records/ship", headers, 1)).toBe("committed");
  expect(ask("PUT", "/records/ship", {}, 2)).toBe("committed");
  expect(ask("PUT", "/records/ship", { ...headers, "write-after": "2" }, 1)).toBe("executed before");
  expect(ask("GET", "/records/ship")).toBe(2);
});

it("an attempt that comes late has no effect, whatever the client has heard in the meantime", () => {
  ask("PUT", "/records/port", {}, 1);
  // Another attempt found nothing to change.
  expect(ask("PUT", "/records/port", { "write-id": "b", "write-after": "2" }, 1)).toBe("committed");
  ask("PUT", "/records/port", {}, 2);
  expect(ask("PUT", "/records/port", { "write-id": "b" }, 1)).toBe("executed before");
  // Another attempt was refused.
  expect(ask("PUT", "/records/port?if=absent", { "write-id": "c", "write-after": "2" }, 3)).toBe("conflict");
  ask("DELETE", "/records/port");
  expect(ask("PUT", "/records/port?if=absent", { "write-id": "c" }, 3)).toBe("conflict");
  expect(ask("GET", "/records/port")).toBe("not-found");
});

it("each caller has ids of their own", () => {
  const callers = [{ user: "ada" }, { user: "bob" }, {}];
  const all = () => callers.map((caller, value) => ask("PUT", "/records/dock", { ...caller, "write-id": "1" }, value));
  expect(all()).toEqual(["committed", "committed", "committed"]);
  expect(all()).toEqual(["executed before", "executed before", "executed before"]);
});

it("a repeated write that changes nothing, or is refused, still belongs to its caller", () => {
  const same = { user: "ada", "write-id": "2" };
  const refused = { user: "ada", "write-id": "3" };
  ask("PUT", "/records/quay", {}, 1);
  ask("PUT", "/records/quay", { ...same, "write-after": "2" }, 1);
  ask("PUT", "/records/quay?if=absent", { ...refused, "write-after": "2" }, 2);
  ask("DELETE", "/records/quay");
  expect(ask("PUT", "/records/quay", same, 1)).toBe("executed before");
  expect(ask("PUT", "/records/quay?if=absent", refused, 2)).toBe("conflict");
});

it("a repeated write without valid credentials is neither refused nor taken for a user's", () => {
  ask("PUT", "/records/buoy", { user: "ada", "write-id": "4" }, 1);
  const again = { user: "expired", "write-after": "2" };
  expect(ask("PUT", "/records/buoy", { ...again, "write-id": "4" }, 1)).toBe("undecided");
  expect(ask("PUT", "/records/buoy", { "write-after": "2", "write-id": "4" }, 2)).toBe("undecided");
  expect(ask("PUT", "/records/buoy", { ...again, user: "ada", "write-id": "4" }, 1)).toBe("executed before");
  expect(ask("PUT", "/records/buoy", { ...again, "write-id": "5" }, 1)).toBe("unauthenticated");
});

it("a first attempt leaves no entry if it changes nothing", () => {
  ask("PUT", "/records/pier", {}, 1);
  const committed = () => ask("GET", "/node/state");
  const before = committed();
  ask("PUT", "/records/pier", { "write-id": "d" }, 1);
  expect(ask("PUT", "/records/pier?if=absent", { "write-id": "e" }, 2)).toBe("conflict");
  expect(committed()).toEqual(before);
});

it.each([{ "write-id": "" }, { "write-id": "x".repeat(65) }, { "write-id": "f", "write-after": "-1" }])(
  "refuses the headers %j",
  (headers) => {
    expect(ask("PUT", "/records/x", headers, 1)).toBe("malformed");
  },
);

it("knows the latest ids, and from where on it knows them all", () => {
  const ids = new WriteIds(nativeSuite, new Uint8Array(32), seqno(10));
  const find = (at: number) => ids.find({ id: `${at}`, after: undefined }, undefined);
  const knowsAllAfter = (after: number) => ids.find({ id: "new", after }, undefined) === undefined;
  const tx = new Store().begin();
  const append = (at: number): void => {
    recordWrite(tx, { id: `${at}`, after: undefined }, "executed");
    ids.handleAppend(tx.writeSet(), seqno(at));
  };
  append(11);
  expect([knowsAllAfter(9), knowsAllAfter(10)]).toEqual([false, true]);
  const oldest = 1_000;
  const kept = Array.from({ length: RECENT_WRITES_MAX }, (_, index) => oldest + index);
  for (let at = 12; at < oldest + RECENT_WRITES_MAX; at += 1) append(at);
  expect(kept.find((at) => find(at) !== at)).toBeUndefined();
  expect(find(oldest - 1)).toBeUndefined();
  expect([knowsAllAfter(oldest - 2), knowsAllAfter(oldest - 1)]).toEqual([false, true]);
  ids.handleRollback(seqno(50_000));
  // These take the places of writes that were rolled back.
  for (let at = 60_001; at <= 70_000; at += 1) append(at);
  const isKnown = (at: number) => at <= 50_000 || (at > 60_000 && at <= 70_000);
  expect(kept.find((at) => find(at) !== (isKnown(at) ? at : undefined))).toBeUndefined();
  expect([find(oldest - 1), knowsAllAfter(oldest - 2)]).toEqual([undefined, false]);
});
