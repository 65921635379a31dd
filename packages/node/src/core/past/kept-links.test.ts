import { LaterLinks } from "@sealane/ledger/append";
import { expect, it } from "vitest";
import { KEPT_STATES_MAX, KeptLinks } from "./kept-links.js";

it("a state that has only a survey gives way to one that has scanned for links", () => {
  const kept = new KeptLinks();
  const keepAll = (name: string, hasScanned: boolean) =>
    Array.from({ length: KEPT_STATES_MAX + 1 }, (_, index) => {
      const links = new LaterLinks();
      if (hasScanned) links.add({ seqno: 1, writeSet: [] }, "m", () => true);
      return kept.keep(`${name}${index}`, links, 0);
    });
  expect(keepAll("survey", false)).toEqual([true, true, true, true, false]);
  expect(keepAll("links", true)).toEqual([true, true, true, true, false]);
});
