/** Each file of release 0.3.0 has the level that it deserves, in the command and in Python. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { command } from "../../../apps/cli/test/fake-io.js";
import { verifyInPython } from "../../../packages/verify/test/python.js";
import { dataOf } from "./support.js";

const [THEN, NOW] = ["--service-cert former.pem", "--service-cert node0/service.pem"];

/** The service changed its key after it had made these files. */
const CASES = [
  [`receipt.json ${THEN}`, "proven recorded 0"],
  [`receipt.cose ${THEN}`, "proven recorded 0"],
  [`receipt.json ${NOW}`, "refused 1"],
  [`receipt.json ${NOW} --with identities.json`, "limited unconfirmed 1"],
  [`receipt.cose ${NOW} --with identities.json`, "limited unconfirmed 1"],
  [`receipt.cose ${NOW} --with consistency.cose`, "proven recorded 0"],
  [`consistency.cose ${NOW}`, "proven recorded 0"],
  [`consistency.cose ${THEN}`, "refused 1"],
  [`value.json ${THEN} --key invoice`, "proven recorded 0"],
  [`value.json ${NOW}`, "refused 1"],
  [`value.json ${NOW} --with identities.json`, "limited unconfirmed 1"],
  [`contract.proof.json ${THEN}`, "proven recorded 0"],
  [`absence.json ${THEN}`, "proven asserted 0"],
  [`absence.json ${THEN} --level recorded`, "refused 1"],
  [`export.html ${THEN}`, "proven asserted 0"],
  [`export.html ${NOW} --with identities.json`, "limited unconfirmed 1"],
  ["../audit/audit.html --service-cert ../audit/node0/service.pem --log shop", "proven asserted 0"],
  ["../audit/audit.html --service-cert ../audit/node0/service.pem --log bank", "refused 1"],
  [`receipt.tlog-proof ${THEN} --policy policy.txt`, "proven witnessed 0"],
  [`receipt.tlog-proof ${NOW} --policy policy.txt`, "refused 1"],
  [`receipt.tlog-proof ${THEN}`, "unchecked 2"],
  [`value.json ${THEN} --policy policy.txt`, "unchecked 1"],
  [`value.json ${THEN} --level witnessed`, "unchecked 2"],
  [`value.json ${THEN} --list`, "unchecked 2"],
  ["value.json --service-cert policy.txt", "unchecked 1"],
  ["log/checkpoint --policy policy.txt", "proven witnessed 0"],
];

const outcomeOf = ({ result = "unchecked", level, exitCode }) =>
  [result, ...(["proven", "limited"].includes(result) ? [level] : []), exitCode].join(" ");

test("the command gives each file its level", { timeout: 300_000 }, async () => {
  const folder = join((await dataOf("0.3.0")).dir, "evidence");
  for (const [line, outcome] of CASES) {
    const words = line.split(" ").map((word) => (/[./]/.test(word) ? join(folder, word) : word));
    const { code, out } = await command(["verify", ...words, "--json"]);
    expect.soft(outcomeOf({ ...JSON.parse(out[0] ?? "{}"), exitCode: code }), line).toBe(outcome);
  }
});

test("the verifier in Python gives each file its level", async () => {
  const folder = join((await dataOf("0.3.0")).dir, "evidence");
  const found = verifyInPython(
    CASES.map(([line]) => line.split(" ")),
    folder,
  );
  expect(found.map((each, index) => [CASES[index][0], outcomeOf(each)])).toEqual(CASES);
  const viewers = new Set(found.flatMap(({ viewer }) => viewer ?? []));
  expect(viewers).toEqual(new Set(["97b054d71fae9a129233128bbcc995679f4febd1cd08f881c538e86dc7a9f985"]));
});
