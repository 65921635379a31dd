/** Adds the programs and the data of a release to this package. The README has the steps. */
import { execFileSync } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { ANYWHERE, movePaths, pack } from "./archive.js";
import { bundle, bundleChannel } from "./bundle.js";
import { copyManual } from "./copy-manual.js";
import { makeAuditLog } from "./make-audit-log.js";
import { makeEmbedded } from "./make-embedded.js";
import { makeEvidence } from "./make-evidence.js";
import { makeLogs } from "./make-logs.js";
import { makeNotes } from "./make-notes.js";
import { makeRecords } from "./make-records.js";
import { hasEmbedded, hasLogs, hasProofs, loadPrograms } from "./programs.js";
import type { Report } from "./report.js";

const [release, checkout] = process.argv.slice(2);
if (release === undefined || checkout === undefined) throw new Error("usage: make.js VERSION BUILT_CHECKOUT");
const git = (...args: string[]): string => execFileSync("git", ["-C", checkout, ...args], { encoding: "utf8" }).trim();
if (git("status", "--porcelain") !== "") throw new Error(`${checkout} has changes. Use a clean checkout.`);
const commit = git("rev-parse", "HEAD");

const work = await mkdtemp(join(tmpdir(), "sealane-release-"));
const programsDir = join(work, "programs");
const channelDir = join(work, "channel");
const manualDir = join(work, "manual");
const dataDir = join(work, "data");
try {
  for (const dir of [programsDir, dataDir]) await mkdir(dir);
  await bundle(resolve(checkout), programsDir);
  await bundleChannel(resolve(checkout), channelDir);
  await copyManual(checkout, manualDir);
  const programs = await loadPrograms(release, programsDir);
  // With relative paths, nothing that the release writes or prints names this machine's folders.
  process.chdir(dataDir);
  const records = await makeRecords(programs);
  const notes = await makeNotes(programs);
  const proofs = hasProofs(release) && { evidence: await makeEvidence(programs), audit: await makeAuditLog(programs) };
  const embedded = hasEmbedded(release) && { embedded: await makeEmbedded(programs) };
  const logs = hasLogs(release) && { logs: await makeLogs(programs) };
  const report: Report = { release, commit, madeAtMs: Date.now(), records, notes, ...proofs, ...embedded, ...logs };
  await movePaths(".", process.cwd(), ANYWHERE);
  await writeFile("report.json", JSON.stringify(report));

  const target = fileURLToPath(new URL(`../${release}`, import.meta.url));
  await mkdir(target, { recursive: true });
  // This fails for a release that is there, because its files must never change.
  await writeFile(join(target, "commit.txt"), `${commit}\n`, { flag: "wx" });
  await pack(programsDir, join(target, "programs.json.br"));
  await pack(channelDir, join(target, "channel.json.br"));
  await pack(manualDir, join(target, "manual.json.br"));
  await pack(dataDir, join(target, "data.json.br"));
} finally {
  await rm(work, { recursive: true, force: true });
}
