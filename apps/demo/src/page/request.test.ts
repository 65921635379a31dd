import { afterEach, expect, test, vi } from "vitest";
import { request } from "./request.js";

afterEach(() => vi.unstubAllGlobals());

const SILENT = { trouble: "The demo does not answer. Check that pnpm dev still runs." };

test.each([
  ["an answer", 200, '{"maps":[]}', { view: { maps: [] } }],
  ["a reason", 409, '{"error":"This node has no entry 7."}', { trouble: "This node has no entry 7." }],
  ["a reason that is no sentence", 409, '{"error":"there is no node 9"}', { trouble: "There is no node 9." }],
  ["a refusal without a reason", 500, "[]", SILENT],
  ["the page of a proxy", 502, "<html>", SILENT],
])("reads %s", async (_, status, text, expected) => {
  vi.stubGlobal("fetch", async () => new Response(text, { status }));
  expect(await request("/api/cluster")).toEqual(expected);
});

test("says what to do when the server is gone", async () => {
  vi.stubGlobal("fetch", async () => Promise.reject(new TypeError("failed")));
  expect(await request("/api/cluster")).toEqual(SILENT);
});
