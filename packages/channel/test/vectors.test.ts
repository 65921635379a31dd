import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { replay, VECTORS } from "./vectors.js";

const { exchanges, refusals } = JSON.parse(readFileSync(VECTORS, "utf8"));

test.each(["P-384", "P-256", "version 2"])("the channel makes every byte of the published vectors %s", (name) => {
  const { inputs, derived, messages } = exchanges[name];
  expect(replay(inputs)).toEqual({ derived, messages });
});

test.each(refusals)("the channel refuses at check $check, and sends nothing: $about", (refusal) => {
  expect(replay(exchanges[refusal.exchange].inputs, refusal)).toMatchObject([{ type: "rejected", code: refusal.code }]);
});

test("the recorded results of ProVerif are those of today's model", () => {
  const read = (name: string) => readFileSync(new URL(`../../../docs/formal/${name}`, import.meta.url), "utf8");
  // Git on Windows may have changed the ends of the lines.
  const hash = createHash("sha256").update(read("channel-v3.pv").replaceAll("\r\n", "\n")).digest("hex");
  expect(read("channel-v3.md"), "run ProVerif again, and record its results with this hash").toContain(hash);
});
