/** The headline and the colour of the auditor's page follow the weakest part. */
import { expect, test } from "vitest";
import { service, servicePem } from "../../ledger/test/fixture.js";
import { policyText } from "../../ledger/test/witness-proof.js";
import { decide } from "../src/page/audit/decide.js";
import { packed } from "./forge.js";
import { history } from "./history.js";

const { honest, logs } = await history();
const named = (wanted: string) => honest.find(({ name }) => name === wanted);
const certificate = { name: "service\u202e.pem", content: servicePem };
const decided = async (evidence, policy?: string, log = logs.true) =>
  decide(await packed(evidence, service, log), {
    carried: "",
    certificate,
    policy: policy && { name: "policy.txt", content: policy },
  });

test.each([
  ["a period, recorded", undefined, "good", "(recorded in the operators' ledger)"],
  ["a period, recorded", policyText("quorum a"), "good", "(witnessed)"],
  ["a prefix, plain", undefined, "asserted", "(asserted by the operators)"],
  ["a prefix, plain", policyText("quorum a"), "bad", "does not reach the level witnessed"],
  ["a period with a recovery, recorded", policyText("quorum a"), "open", "because of a recovery"],
  ["a period, recorded", "my shopping list", "bad", "The file was not checked"],
])("%s has its colour and its headline (%#)", async (name, policy, tone, title) => {
  expect(await decided(named(name), policy)).toMatchObject({ tone, title: expect.stringContaining(title) });
});

test("with the certificate that it brought, no file is green", async () => {
  const file = await packed(named("a period, recorded"), service, logs.true);
  const policy = { name: "policy.txt", content: policyText("quorum a") };
  const { tone, title } = await decide(file, { carried: servicePem, policy });
  expect([tone, title]).toEqual(["open", "Not yet checked"]);
});

test("the title says that a file is incomplete, also before the reader has chosen a certificate", async () => {
  const shown = async (evidence) => decide(await packed(evidence, service), { carried: servicePem });
  expect((await shown(named("a period with a recovery, recorded"))).title).toMatch(
    /^Not yet checked.*may be incomplete/,
  );
  const log = named("an audit log, recorded");
  const lines = log.lines.map((line) => (line.startsWith('{"salt"') ? "{}" : line));
  expect(await shown({ ...log, lines })).toMatchObject({
    tone: "bad",
    title: expect.stringMatching(/^The period is not complete/),
  });
});

test("a log without its events is not green", async () => {
  const log = named("an audit log, recorded");
  expect(await decided(log)).toMatchObject({ tone: "good", signer: expect.stringContaining("service\\u202e.pem") });
  const blanked = log.lines.map((line) => (line.startsWith('{"salt"') ? "{}" : line));
  expect(await decided({ ...log, lines: blanked })).toMatchObject({ tone: "bad", level: "unconfirmed" });
  const renamed = log.lines.slice(0, 3).with(0, log.lines[0].replace("shop", "shop2"));
  expect(await decided({ ...log, lines: renamed })).toMatchObject({ tone: "open", result: "limited" });
});

test("a policy is not skipped in silence if the file has no checkpoint", async () => {
  const file = await packed(named("a period, recorded"), service);
  const policy = { name: "policy.txt", content: policyText("quorum a") };
  const { result, parts } = await decide(file, { carried: servicePem, certificate, policy });
  expect([result, parts[0].text]).toEqual(["unchecked", expect.stringContaining("Ask for a file with the signatures")]);
});
