/** A node checks the entries and chunks that another node asks for. */
import { basename, join } from "node:path";
import { damageEntry } from "@sealane/test-support/damage";
import { expect, test } from "vitest";
import { holdingOf, OPTIONS, until, withPast } from "./past-world.js";
import { call, joined, keyPairOf, selfSigned } from "./support.js";

test.each([
  ["entries", "value"],
  ["chunk", "value"],
  ["chunk", "flags"],
] as const)("/node/%s sends no entry with a damaged %s, and the node repairs the file", async (route, field) => {
  const { first, lease } = await withPast();
  const second = await joined(first, OPTIONS);
  await until(() => holdingOf(second)?.first === 1);
  const file = basename(await damageEntry(join(first.dir, "ledger"), lease, field));

  const path = `/node/${route}/${lease.split(".")[1]}`;
  const { body } = await call(first.node, "GET", path, undefined, selfSigned(await keyPairOf(second)));
  expect(body).toMatchObject({ error: { code: "not-held" } });
  await until(() => holdingOf(first).repairs);
  expect(holdingOf(first).repairs).toMatchObject([{ what: file }]);
});
