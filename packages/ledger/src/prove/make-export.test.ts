import { utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { checkExport, StampedLedger } from "../../test/stamped.js";

test("a page of changes that lie far apart needs few reads, so that a node can make it in time", async () => {
  const ledger = new StampedLedger();
  const wanted = [];
  for (let index = 0; index < 240; index++) {
    ledger.write({ m: { [`small/${index}`]: "x" } });
    wanted.push(ledger.changes.at(-1).txId.seqno);
    for (let other = 0; other < 8; other++) ledger.write({ m: { large: "y" } }).sign();
  }
  ledger.skip = function* (from) {
    return wanted.find((seqno) => seqno >= from) ?? Number.POSITIVE_INFINITY;
  };
  const [run, reads] = [ledger.run.bind(ledger), []];
  ledger.run = (making) => {
    ledger.reads = 0;
    const page = run(making);
    reads.push(ledger.reads);
    return page;
  };

  const { rows } = await checkExport(ledger.tick().pages("m", 0, ledger.now, "small/"));
  expect(rows.map(({ key }) => key)).toEqual(wanted.map((_, index) => utf8(`small/${index}`)));
  expect(Math.max(...reads)).toBeLessThan(600);
});
