import { fromUtf8, utf8 } from "@sealane/wire";
import { BATCH_RECORDS_MAX, JSON_VALUES_MAX } from "@sealane/wire/api";
import { describe, expect, it } from "vitest";
import { LoneCore } from "../../test/lone-core.js";

const lone = new LoneCore();
lone.settle();

function ask(method: string, path: string, body = ""): { readonly status: number; readonly text: string } {
  lone.core.handle({ type: "request", request: { id: 0, method, path, body: utf8(body) } }, 0);
  const answer = lone.settle().find((output) => output.type === "respond");
  return { status: answer?.status ?? 0, text: fromUtf8(answer?.body ?? new Uint8Array()) };
}

/**
 * Writes the text of a value and reads it back. @returns its text as it was read, or how it was
 * refused.
 */
function kept(json: string): string {
  const put = ask("PUT", "/records/k", `{"value":${json}}`);
  if (put.status !== 200) return `${put.status} ${JSON.parse(put.text).error.code}`;
  return ask("GET", "/records/k").text.replace(/^\{"key":"k","value":(.*),"txId":"[\d.]+"\}$/, "$1");
}

function nested(depth: number): string {
  return "[".repeat(depth) + "]".repeat(depth);
}

describe("a record's value", () => {
  it.each([
    "9007199254740991",
    "[9007199254740993,-1234567890123456789,1700000000123456768,1700000000000000000]",
    "[99999999999999.99,1.000000000000000001,1234567890123456789.0,0.10000000000000001]",
    "[-0]",
    "[-1.5,1e-7,true,null]",
    "100000000000000000000",
    '{"a":{"constructor":1,"toString":2}}',
    '"\\ud800"',
    nested(100),
  ])("comes back as it was sent: %s", (json) => {
    expect(kept(json)).toBe(json);
  });

  it.each([
    ["a number beyond every double", "[1e999]"],
    ["a member that would be dropped", '{"a":{"__proto__":{"b":1}}}'],
    ["two members of one name", '{"a":1,"a":2}'],
    ["deeper nesting than the store takes", nested(101)],
    ["text that is not JSON", "[1,]"],
  ])("is refused: %s", (_, json) => {
    expect(kept(json)).toBe("400 malformed");
  });
});

it("a write with ?if=absent only creates, also if others write at the same moment", () => {
  const put = (id: number, value: number, query = "?if=absent"): void => {
    const request = { id, method: "PUT", path: `/records/ship-1${query}`, body: utf8(`{"value":${value}}`) };
    lone.core.handle({ type: "request", request }, 0);
  };
  put(1, 1);
  put(2, 2); // the first one is not committed yet
  put(3, 1);
  put(4, 1, "?if=present");
  const answers = lone.settle().flatMap((output) => (output.type === "respond" ? [output] : []));
  const read = answers.map(({ id, status, body }) => ({ id, status, body: JSON.parse(fromUtf8(body)) }));
  const [first, other, same, unknown] = read.sort((a, b) => a.id - b.id);
  expect(first).toMatchObject({ status: 200, body: { created: true } });
  expect(other).toMatchObject({ status: 409, body: { error: { code: "conflict", retryable: false } } });
  expect(same).toMatchObject({ status: 409, body: { error: { code: "conflict" } } });
  expect(unknown).toMatchObject({ status: 400, body: { error: { code: "malformed" } } });
  expect(ask("GET", "/records/ship-1").text).toContain('"value":1');
  put(5, 2, "");
  lone.settle();
  expect(ask("GET", "/records/ship-1").text).toContain('"value":2');
});

it("a write with ?if= and a transaction replaces only what that transaction has written", () => {
  const send = (method: string, condition: string, value?: number) => {
    const body = value === undefined ? "" : `{"value":${value}}`;
    const { status, text } = ask(method, `/records/counter${condition === "" ? "" : `?if=${condition}`}`, body);
    return { ...JSON.parse(text), status };
  };
  expect(send("PUT", "2.1", 1).status).toBe(409);
  const { txId: first } = send("PUT", "absent", 1);
  const second = send("PUT", first, 2);
  expect(second).toMatchObject({ status: 200, created: false });
  expect(send("PUT", first, 3).error.code).toBe("conflict");
  expect(send("PUT", first, 2).error.code).toBe("conflict"); // Somebody else has counted from 1 to 2.
  for (const condition of ["", second.txId])
    expect(send("PUT", condition, 2)).toEqual({ status: 200, created: false, unchanged: true, txId: second.txId });
  expect(second).not.toHaveProperty("unchanged");
  expect(send("DELETE", first).status).toBe(409);
  expect(send("DELETE", second.txId)).toMatchObject({ status: 200, removed: true });
  expect(send("DELETE", "")).toMatchObject({ status: 200, removed: false });
});

describe("a list of records", () => {
  const list = (query: string) => JSON.parse(ask("GET", `/records?${query}`).text);
  const keysOf = ({ records }: { records: { key: string }[] }) => records.map(({ key }) => key);

  it("comes in the order of the keys, page by page", () => {
    for (const key of ["list-b", "list-a", "list-c", "lisu"]) ask("PUT", `/records/${key}`, `{"value":"${key}"}`);
    const first = list("prefix=list-&limit=2");
    expect(first).toMatchObject({ records: [{ key: "list-a", value: "list-a" }, { key: "list-b" }], next: "list-b" });
    const second = list(`prefix=list-&limit=2&after=${first.next}`);
    expect([keysOf(second), second.next]).toEqual([["list-c"], null]);
    expect(keysOf(list("prefix=list-&order=descending&after=list-c"))).toEqual(["list-b", "list-a"]);
    expect(list("prefix=nothing")).toEqual({ records: [], next: null });
  });

  it("ends with the record that makes it too long", () => {
    const value = JSON.stringify("a".repeat(700_000));
    for (const key of ["long-1", "long-2", "long-3"]) ask("PUT", `/records/${key}`, `{"value":${value}}`);
    expect(keysOf(list("prefix=long-"))).toEqual(["long-1", "long-2"]);
  });

  it.each(["limit=0", "limit=1001", "limit=x", "order=up"])("refuses %s", (query) => {
    expect(ask("GET", `/records?${query}`).status).toBe(400);
  });
});

it("a value may have as many parts as the bound allows, and no more", () => {
  const around = 3; // the body's object, its field "value", and the array
  const most = Array.from({ length: JSON_VALUES_MAX - around }, () => "{}");
  expect(kept(`[${most.join()}]`)).toBe(`[${most.join()}]`);
  expect(kept(`[${[...most, "{}"].join()}]`)).toBe("400 malformed");
});

describe("a batch", () => {
  const send = (records: unknown, query = ""): { readonly status: number; readonly body: Answer } => {
    const { status, text } = ask("POST", `/records${query}`, JSON.stringify({ records }));
    return { status, body: JSON.parse(text) };
  };
  interface Answer {
    readonly txId?: string;
    readonly results?: readonly object[];
    readonly error?: { readonly code: string; readonly message: string };
  }

  it("says for each record what a write of its own would say, and can be repeated", () => {
    const old = JSON.parse(ask("PUT", "/records/old", '{"value":{"a":1,"b":2}}').text).txId;
    ask("PUT", "/records/other", '{"value":1}');
    const records = [
      ["new", [1]],
      ["old", { b: 2, a: 1 }],
      ["other", 2],
      ["__proto__", "a key like any other"],
    ];
    const first = send(records, "?if=absent");
    const unchanged = { result: "unchanged", txId: old };
    const written = { result: "written" };
    const conflict = { result: "conflict" };
    expect(first).toMatchObject({ status: 200, body: { status: "committed" } });
    expect(first.body.results).toEqual([written, unchanged, conflict, written]);
    const ours = { result: "unchanged", txId: first.body.txId };
    expect(send(records, "?if=absent").body.results).toEqual([ours, unchanged, conflict, ours]);
    expect(send(records).body.results).toEqual([ours, unchanged, written, ours]);
    expect(ask("GET", "/records/other").text).toContain('"value":2');
    expect(JSON.parse(ask("GET", "/records/new").text)).toEqual({ key: "new", value: [1], txId: first.body.txId });
    expect(send([]).body.results).toEqual([]);
  });

  it.each([
    [
      "two records with one key",
      [
        ["x1", 1],
        ["x2", 1],
        ["x1", 1],
      ],
    ],
    [
      "an invalid key",
      [
        ["x1", 1],
        ["a\nb", 1],
      ],
    ],
    [
      "a key that means something else in a URL",
      [
        ["x1", 1],
        [".", 1],
      ],
    ],
    ["a record without a value", [["x1", 1], ["x2"]]],
    ["something else than a record", [["x1", 1], { x2: 1 }]],
    ["something else than a list", { x1: 1 }],
    ["too many records", Array.from({ length: BATCH_RECORDS_MAX + 1 }, (_, index) => [`x${index + 1}`, 1])],
  ])("is refused as a whole for %s", (_, records) => {
    expect(send(records)).toMatchObject({ status: 400, body: { error: { code: "malformed" } } });
    expect(ask("GET", "/records/x1").status).toBe(404);
  });

  it("takes as many records as the bound allows", () => {
    const most = Array.from({ length: BATCH_RECORDS_MAX }, (_, index) => [`most-${index}`, index]);
    const { results } = send(most).body;
    expect(results).toEqual(most.map(() => ({ result: "written" })));
  });
});
