import { fromUtf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { EventTrail, eventsIn, marksIn } from "../../ledger/src/prove/event-marks.js";
import { keyOf, LogLedger } from "./logs.js";

test("a walk through a ledger marks each change as the maps of a node do", () => {
  const mark = "3fa94c1e";
  const ledger = new LogLedger().log("a/", 1, 2);
  const write = (value: string | null, ...keys: string[]) =>
    ledger.write({ records: Object.fromEntries(keys.map((key) => [key, value])) });
  write("1", keyOf("a/", 1), keyOf("a/", 2, mark), keyOf("a/", 3, mark));
  write(null, keyOf("a/", 2), keyOf("a/", 3, mark));
  ledger.events([["a/", 3, mark]]);
  write("2", keyOf("a/", 3), keyOf("a/", 3, mark), "a/note");

  const changes = ledger.entries.flatMap((entry) => {
    const { writes = [], removes = [] } = entry.writeSet.find(({ name }) => name === "records") ?? {};
    return [{ entry, keys: [...writes.map(([key]) => key), ...removes] }];
  });
  const trail = new EventTrail();
  for (const { entry, keys } of changes) trail.add(entry, keys);
  for (const wasEvent of [trail.wasEvent, eventsIn(ledger.state)]) {
    const marks = changes.flatMap(({ entry, keys }) =>
      keys.map((key) => `${fromUtf8(key).replace(/^a\/0*/, "")} ${marksIn(entry, wasEvent)(key) ?? "none"}`),
    );
    expect(marks).toEqual([
      ...["1 appended", "2 appended"],
      ...["1 changed", `2-${mark} none`, `3-${mark} none`],
      ...["2 changed", `3-${mark} none`],
      `3-${mark} appended`,
      ...["3 none", `3-${mark} changed`, "note none"],
    ]);
  }
});
