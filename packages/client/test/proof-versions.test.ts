import { expect, test } from "vitest";
import { StampedLedger, trust } from "../../ledger/test/stamped.js";
import { malformed } from "../src/errors.js";
import { getProof } from "../src/evidence.js";

test("a node that refuses the later versions is asked for its own format", async () => {
  const proof = new StampedLedger().write({ records: { k: "1" } }).proof("records", "k");
  const asked = [];
  async function call(_, { query }) {
    asked.push(query.proofVersion);
    if (query.proofVersion !== undefined) throw malformed('This path has no parameter "proofVersion".');
    return JSON.parse(proof);
  }
  const { verdict, facts } = await getProof({ call }, "k", trust);
  expect([asked, verdict.result, facts.recoveries]).toEqual([["3", "2", undefined], "proven", undefined]);
});

test("a proof without a statement is no answer to `record`", async () => {
  const proof = new StampedLedger().write({ records: { k: "1" } }).proof("records", "k");
  const asking = getProof({ call: async () => JSON.parse(proof) }, "k", { ...trust, record: true });
  await expect(asking).rejects.toMatchObject({ code: "bad-answer", message: expect.stringMatching(/not recorded/) });
});
