import { expect, test } from "vitest";
import { all, newFolder, opened } from "./support.js";

test.each([
  ["the holder", {}, {}],
  ["a guest", {}, {}],
  ["the holder", { gather: true }, {}],
  ["the holder", {}, { commit: "async" }],
])("`close` of %s finishes the writes that wait: %j %j", async (who, options, each) => {
  const folder = await newFolder();
  if (who === "a guest") await opened(folder);
  const ledger = await opened(folder, options);
  const writes = Array.from({ length: 60 }, (_, index) => ledger.put(`k${index % 20}`, index, each));
  const refused = ledger.put("k0", "no", { if: "absent" }).catch(({ code }) => code);
  const watch = all(ledger.changes({ watch: true })).catch(({ code }) => code);
  const closed = ledger.close();
  await expect(ledger.put("late", 1)).rejects.toMatchObject({ code: "aborted" });
  await closed;
  await Promise.all(writes);
  expect([await refused, await watch]).toEqual(["conflict", "aborted"]);
  const stored = await all((await opened(folder)).list());
  expect(stored.map(({ value }) => value).sort()).toEqual(Array.from({ length: 20 }, (_, index) => 40 + index));
});
