import { expect, test } from "vitest";
import { StampedLedger, trust } from "../../ledger/test/stamped.js";
import { malformed } from "../src/errors.js";
import { getProof } from "../src/evidence.js";
import { Proofs } from "../src/proofs.js";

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

test("a node of release 0.5.0 is asked for version 3 of an export", async () => {
  const [page] = new StampedLedger().write({ records: { k: "1" } }).pages("records", 0, 2_000);
  const asked = [];
  async function call(_, { query }) {
    if (asked.push(query.proofVersion) === 1) throw malformed('The parameter "proofVersion" must be 1, 2 or 3.');
    return JSON.parse(page);
  }
  const { value } = await new Proofs({ call }, trust).pages({ since: new Date(0), until: new Date(2_000) }).next();
  expect([asked, value.facts.changes]).toEqual([["4", "3"], 1]);
});

test("a proof without a statement is no answer to `record`", async () => {
  const proof = new StampedLedger().write({ records: { k: "1" } }).proof("records", "k");
  const asking = getProof({ call: async () => JSON.parse(proof) }, "k", { ...trust, record: true });
  await expect(asking).rejects.toMatchObject({ code: "bad-answer", message: expect.stringMatching(/not recorded/) });
});
