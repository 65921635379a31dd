/** Today's code opens the logs that a release has kept for several tenants. */
import { join } from "node:path";
import { open } from "@sealane/embedded";
import { describe, expect, test } from "vitest";
import { LARGE, TENANTS } from "../src/make-logs.js";
import { hasLogs } from "../src/programs.js";
import type { Report } from "../src/report.js";
import { dataOf, RELEASES } from "./support.js";
import { expectVerdicts, todayIn } from "./today.js";

async function expectWholeLogs(folder: string, { logs }: Report): Promise<void> {
  await using ledger = await open(folder);
  expect(await Array.fromAsync(ledger.events())).toMatchObject(logs?.events ?? expect.fail("no events"));
  expect((await ledger.get("large")).value.id).toBe(LARGE.id);
  for (const tenant of TENANTS) {
    const log = ledger.log(tenant);
    const [first, ...others] = await Array.fromAsync(log.events({ tag: "invoice:17" }));
    expect([first, others]).toMatchObject([{ caller: "ada", value: { tenant } }, []]);
    const again = await log.append(first.value, { as: "ada", id: "first", tags: ["invoice:17"] });
    expect(again.key).toBe(first.key);
    expect((await log.append({ tenant })).key).toContain(first.key.replace(/1$/, "4"));
  }
}

describe.each(RELEASES.filter(hasLogs))("the logs of %s", (release) => {
  test("have reports that get the same exit code and facts", async () => {
    const { dir, report } = await dataOf(release);
    await expectVerdicts(join(dir, "logs"), report.logs?.verdicts);
  });

  test("open whole, and keep their ids, tags and numbers", async () => {
    const { dir, report } = await dataOf(release);
    await expectWholeLogs(join(dir, "logs/ledger"), report);
  });

  test("are restored whole from the folder's own backup", async () => {
    const { dir, report } = await dataOf(release);
    const restoring = ["--key", "ledger/recovery-key.pem", "--data-dir", "restored"];
    await todayIn(join(dir, "logs")).run("restore", "backup", ...restoring);
    await expectWholeLogs(join(dir, "logs/restored"), report);
  });
});
