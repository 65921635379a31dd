/** Files that auditors have kept from a release stay valid, and its logs continue. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PGlite } from "@electric-sql/pglite";
import { attach } from "@sealane/audit";
import { auditApp } from "@sealane/audit/app";
import { startNode } from "@sealane/node";
import { describe, expect, onTestFinished, test } from "vitest";
import { commit } from "../src/ask.js";
import { SHOP } from "../src/make-audit-log.js";
import { hasProofs, type Verdict } from "../src/programs.js";
import { PUBLISH, Witness } from "../src/witness.js";
import { dataOf, freeAddress, LISTEN, RELEASES, serviceIn, TODAY } from "./support.js";

/** A cosignature grows older. */
function lasting(verdict: Verdict): Verdict {
  const changing = ["ageSeconds"];
  return JSON.parse(JSON.stringify(verdict, (name, value) => (changing.includes(name) ? undefined : value)));
}

describe.each(RELEASES.filter(hasProofs))("%s", (release) => {
  test.each(["evidence", "audit"] as const)("each file in %s gets the same exit code and facts", async (folder) => {
    const { dir, report } = await dataOf(release);
    const { verdicts } = report[folder] ?? expect.fail(`the report has no part "${folder}"`);
    for (const verdict of verdicts) {
      const today = await TODAY.in(join(dir, folder)).verdict(...verdict.args);
      expect.soft(today, verdict.args.join(" ")).toMatchObject(lasting(verdict));
    }
  });

  test("the publisher and the witness continue from their directories", async () => {
    const { dir, report } = await dataOf(release);
    const at = (file: string): string => join(dir, "evidence", file);
    const command = TODAY.in(at("."));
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
    await service.resume(TODAY, [node], ...LISTEN);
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
    await command.run("checkpoint", "verify", "new.tlog-proof", ...kept, ...current);
    await command.run("proof", "verify", "value.json", ...kept, "--checkpoints", "log", "--service-cert", "former.pem");
  });

  test("the audit log continues on its tables, and sends the event that waited", async () => {
    const { dir, report } = await dataOf(release);
    const { checked } = report.audit ?? expect.fail('the report has no part "audit"');
    const at = (file: string): string => join(dir, "audit", file);
    const database = new PGlite();
    onTestFinished(() => database.close());
    await database.exec(`${await readFile(at("database.sql"), "utf8")}; set search_path = public`);
    const addresses = { node: await freeAddress(), api: await freeAddress() };
    const node = await startNode({ app: auditApp, dataDir: at("node0"), service: { type: "resume" }, ...addresses });
    onTestFinished(() => node.stop());
    await node.ready;
    const audit = await attach({
      ...SHOP,
      database,
      urls: [node.apiUrl],
      serviceCertificate: node.serviceCertificate ?? "",
      apiKey: await readFile(at("shop.key"), "utf8"),
    });
    onTestFinished(() => audit.close());

    // The event that waited is as old as the release.
    const check = () => audit.check({ lateMs: Number.POSITIVE_INFINITY });
    // The migration adds four notices, and the baseline has both rows.
    const migrated = checked.events + 1 + 4 + 2;
    expect(await check()).toEqual({ ...checked, events: migrated });
    await database.exec(
      "alter table invoices rename pin to code; update invoices set code = 'top secret' where id = 1",
    );
    await database.exec("delete from invoices where customer = 'Grace'");
    expect(await audit.erase("Grace")).toBe(3);
    // The update, the deletion, the erasure and two notices of the new column are events too.
    expect(await check()).toEqual({
      events: migrated + 5,
      erased: checked.erased + 3,
      problems: 0,
      findings: [],
    });
    await writeFile(at("today.html"), audit.export());
    expect(await readFile(at("today.html"), "utf8")).not.toMatch(/top secret|Grace/);
    await TODAY.run("proof", "verify", at("today.html"), "--service-cert", at("node0/service.pem"));

    await database.exec("update sealane_audit.events set event = replace(event, '950', '590')");
    expect((await check()).findings).toMatchObject([{ problem: "changed" }]);
  });
});
