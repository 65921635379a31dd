/**
 * Makes an embedded ledger with `open` of a release: single and gathered writes of a named caller,
 * two time stamps, proofs that carry them, and a backup. From 0.5.0 on, it also has appended events
 * in two logs, and the report of one.
 */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { startAuthority } from "./authority.js";
import { hasEvents, type Programs } from "./programs.js";
import { type EmbeddedReport, IDEMPOTENT } from "./report.js";

/** These keys are written in one entry. */
export const GATHERED = ["line-1", "line-2", "line-3"] as const;
export const TRUSTING = ["--service-cert", "ledger/service.pem"] as const;
export const STAMPED = [...TRUSTING, "--timestamp-ca", "authority/root.pem"] as const;

/** Paths are relative to the folder `embedded`. Some of these must fail. */
const CHECKS = [
  ["verify", "single.json", "--key", "invoice", ...STAMPED],
  ["verify", "gathered.json", "--key", "line-2", ...STAMPED],
  ["verify", "gathered.json", "--key", "line-1", ...STAMPED],
  ["verify", "gathered.json", ...TRUSTING],
  ["verify", "gathered.json", ...TRUSTING, "--timestamp-ca", "ledger/service.pem"],
  ["verify", "export.html", "--list", ...STAMPED],
  ["ledger", "verify", "ledger", ...TRUSTING, "--contains", "gathered.json"],
  ["ledger", "verify", "backup", ...TRUSTING, "--secrets", "secrets.json"],
  ["ledger", "show", "ledger", "--secrets", "secrets.json"],
];
const CHECKS_OF_EVENTS = [
  ["verify", "report.html", "--list", "--prefix", "acme/", ...STAMPED],
  ["verify", "report.html", "--prefix", "other/", ...STAMPED],
];

/** Writes the folder `embedded` in the current directory. */
export async function makeEmbedded(programs: Programs): Promise<EmbeddedReport> {
  await mkdir("embedded");
  const command = programs.command.in("embedded");
  const authority = await startAuthority("embedded/authority");
  const checkpoints = { timestamp: authority.url, origin: "example.com/embedded" };
  const ledger = await programs.library.embedded.open("embedded/ledger", { as: "ada", gather: true, checkpoints });
  const histories: Record<string, unknown[]> = {};
  const events: unknown[] = [];
  try {
    await ledger.put("invoice", { total: 900 });
    await writeFile("embedded/single.json", (await ledger.proof("invoice")).proof);
    await Promise.all(GATHERED.map((key) => ledger.put(key, { of: key })));
    await ledger.remove("line-3");
    await writeFile("embedded/gathered.json", (await ledger.proof("line-2")).proof);
    for (const key of ["invoice", ...GATHERED]) {
      histories[key] = [];
      for await (const change of ledger.history(key)) histories[key].push(change);
    }
    if (hasEvents(programs.name)) {
      await ledger.append({ action: "login" }, { headers: IDEMPOTENT });
      await Promise.all([1, 2].map((total) => ledger.append({ total }, { as: "grace", prefix: "acme/" })));
      for await (const event of ledger.events()) events.push(event);
      await writeFile("embedded/report.html", await ledger.report({ from: new Date("2025-01-01"), prefix: "acme/" }));
    }
  } finally {
    await ledger.close().finally(() => authority.stop());
  }

  const folder = ["--data-dir", "ledger"];
  const stamped = ["--checkpoints", "ledger/log"];
  await command.run("proof", "export", "--from", "2025-01-01", "--out", "export.html", ...stamped, ...folder);
  await command.run("backup", "backup", ...folder);
  const share = ["--encryption-key", "ledger/member0.encryption.private.pem"];
  await command.run("ledger", "recover-secrets", "backup", ...share, "--out", "secrets.json");
  // These files name the machine.
  for (const dir of ["ledger", "ledger/publisher"]) await rm(`embedded/${dir}/occupant`, { force: true });

  const verdicts = [];
  for (const check of [...CHECKS, ...(hasEvents(programs.name) ? CHECKS_OF_EVENTS : [])])
    verdicts.push(await command.verdict(...check));
  return { histories, events, verdicts };
}
