import { seqno, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { secrets, suite, V2 } from "../../test/fixture.js";
import { MapsState } from "../../test/stamped.js";
import { addStamp } from "./add-stamp.js";
import { planEntry } from "./encode-entry.js";

test("the largest transaction still fits into an entry with its stamp", () => {
  const writeSet = Array.from({ length: 1_024 }, (_, map) => {
    const removes = Array.from({ length: 256 }, (_, key) => utf8(`${1_000 + key}`.padEnd(118, "k")));
    return { name: `${10_000 + map}`.padEnd(256, "m"), writes: [], removes };
  });
  // Each key is the last of its map, and was written long ago.
  const state = Object.assign(new MapsState(), { size: () => 256, versionOf: () => ({ seqno: 1 }) });
  const entry = { view: V2, seqno: seqno(2 ** 52), writeSet };
  expect(planEntry(entry).bytes).toBeGreaterThan(31.7 * 2 ** 20);
  expect(() => planEntry({ ...entry, ...addStamp(suite, secrets, state, entry, 0) })).not.toThrow();
});
