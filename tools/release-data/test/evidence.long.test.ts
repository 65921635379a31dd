/** Files that auditors have kept from a release stay valid, and its logs continue. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { verifyInPython } from "../../../packages/verify/test/python.js";
import { commit } from "../src/ask.js";
import { hasProofs } from "../src/programs.js";
import { PUBLISH, Witness } from "../src/witness.js";
import { dataOf, LISTEN, RELEASES, serviceIn, TODAY } from "./support.js";
import { expectVerdicts, todayIn } from "./today.js";

describe.each(RELEASES.filter(hasProofs))("%s", (release) => {
  test.each(["evidence", "audit"] as const)("each file in %s gets the same exit code and facts", async (folder) => {
    const { dir, report } = await dataOf(release);
    await expectVerdicts(join(dir, folder), report[folder]?.verdicts);
  });

  test("the verifier in Python passes its proofs and its report, and only for their questions", async () => {
    const { dir } = await dataOf(release);
    const passing = ["value.json --key invoice", "absence.json --key nothing", "export.html --from 2025-01-01"];
    const failing = ["value.json --key draft", "absence.json --key invoice", "export.html --map orders"];
    const cases = [...passing, ...failing].map((line) => `${line} --service-cert former.pem`.split(" "));
    expect(verifyInPython(cases, join(dir, "evidence")).map(({ exitCode }) => exitCode)).toEqual([0, 0, 0, 1, 1, 1]);
  });

  test("the publisher and the witness continue from their directories", async () => {
    const { dir, report } = await dataOf(release);
    const at = (file: string): string => join(dir, "evidence", file);
    const command = todayIn(at("."));
    const witness = new Witness(command);
    onTestFinished(() => witness.stop());
    const { url, policy } = await witness.start(report.evidence?.logKey ?? "");
    await writeFile(at("today.txt"), policy);

    // A witness that had lost its memory would cosign this request, which claims an empty log.
    const checkpoint = await readFile(at("log/checkpoint"), "utf8");
    const answer = await fetch(`${url}/add-checkpoint`, { method: "POST", body: `old 0\n\n${checkpoint}` });
    expect([answer.status, await answer.text()]).toEqual([409, `${checkpoint.split("\n")[1]}\n`]);

    const service = serviceIn(at("."));
    const [node] = service.nodes;
    await service.resume(TODAY, [node], "--public", ...LISTEN);
    const txId = await commit(service.server(), "PUT", "/records/invoice", { value: "today" });
    const current = ["--service-cert", "node0/service.pem"];
    await writeFile(at("new.json"), await command.run("receipt", "get", node.apiUrl, txId, ...current));
    // The publisher reads the node's files, in which only a later signature shows a commit.
    await commit(service.server(), "PUT", "/records/last", { value: "today" });
    expect(await command.json(...PUBLISH, "--policy", "today.txt")).toMatchObject([
      { key: report.evidence?.logKey, published: true, quorum: true, witnesses: { auditor: "cosigned" } },
    ]);

    // The auditor's policy is still the one from that release.
    const kept = ["--policy", "policy.txt"];
    await writeFile(at("new.tlog-proof"), await command.run("checkpoint", "prove", "log", "new.json", ...current));
    await command.run("verify", "new.tlog-proof", ...kept, ...current);
    await command.run("verify", "value.json", ...kept, "--checkpoints", "log", "--service-cert", "former.pem");
  });
});
