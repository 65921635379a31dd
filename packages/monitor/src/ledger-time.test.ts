import { expect, test } from "vitest";
import { LedgerTimeWatch } from "./ledger-time.js";

test("the log says once that the ledger's time is ahead or held back, and once that it is right", () => {
  const watch = new LedgerTimeWatch(2);
  const said = [0, 7_200_000, 7_199_000, 9_000, -60_000, 0, -60_000, -60_000].map(
    (ms) => watch.look(ms)?.message ?? "",
  );
  expect(said.map((text) => text.split(/[.,]/)[0])).toEqual([
    ...["", "The ledger's time is 2 hours ahead of the clocks", "", "The ledger's time agrees with the clocks again"],
    ...["", "", "", "The ledger's time is held 60 s behind the node's clock"],
  ]);
});
