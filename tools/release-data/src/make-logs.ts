/**
 * Makes the logs of several tenants with `open` of a release: names that a key escapes, a log whose
 * prefix lies inside another's, ids, tags, large numbers, details with an erasure notice, a report
 * of each log, and the backup that the folder has made of itself.
 */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { TRUSTING } from "./make-embedded.js";
import type { Programs } from "./programs.js";
import type { LogsReport } from "./report.js";

export const TENANTS = ["acme", "acme-eu", "Müller GmbH", "a/b 100%"] as const;
/** The keys of this log begin with those of `acme`. */
const NESTED = "acme/eu/";
export const LARGE = { id: 2n ** 63n + 1n, round: 1234567890123456800n };

/** Writes the folder `logs` in the current directory. */
export async function makeLogs(programs: Programs): Promise<LogsReport> {
  await mkdir("logs");
  const { open, conceal } = programs.library.embedded;
  const ledger = await open("logs/ledger", { backup: "logs/backup" });
  const events: unknown[] = [];
  try {
    const [kept, erased] = [conceal({ name: "Ada" }), conceal({ name: "Grace" })];
    for (const tenant of TENANTS) {
      const log = ledger.log(tenant);
      await log.append({ tenant, details: kept.details }, { as: "ada", id: "first", tags: ["invoice:17"] });
      await log.append({ tenant, details: erased.details }, { as: "grace", id: "second" });
      await log.noteErasure({ digests: [erased.row.digest] }, { as: "dpo" });
    }
    await ledger.append({ tenant: NESTED }, { prefix: NESTED });
    await ledger.append({ tenant: null });
    await ledger.put("large", LARGE);
    for await (const event of ledger.events()) events.push(event);
    for (const [number, tenant] of TENANTS.entries())
      await writeFile(
        `logs/${number}.html`,
        await ledger.log(tenant).report({ record: true, details: () => [kept.row] }),
      );
  } finally {
    await ledger.close();
  }
  // This file names the machine.
  await rm("logs/ledger/occupant", { force: true });

  const verdicts = [];
  for (const number of TENANTS.keys())
    verdicts.push(await programs.command.in("logs").verdict("verify", `${number}.html`, "--list", ...TRUSTING));
  return { events, verdicts };
}
