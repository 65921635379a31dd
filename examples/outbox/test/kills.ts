/** Kills the example at random moments, and compares its events with its database. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { statSync } from "node:fs";
import { chmod, cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { open } from "@sealane/embedded";
import { SeededRandom } from "@sealane/sim";
import { program } from "@sealane/test-support/programs";
import { expect, onTestFinished } from "vitest";
import { POSTGRES, startPostgres } from "../../../packages/audit/test/processes.js";

const MAIN = fileURLToPath(new URL("../dist/main.js", import.meta.url));
const KILLS_MAX = 200;
const PYTHON = `import sqlite3, sys
with sqlite3.connect(sys.argv[1]) as db: print(*("|".join(map(str, row)) for row in db.execute(sys.argv[2])), sep="\\n")`;

const isNoSocket = (path) => !statSync(path).isSocket();

/** Each returns the place of a new database, and a way to ask it without the example's code. */
export const DATABASES = {
  async SQLite(dir) {
    const file = join(dir, "shop.db");
    return [file, (sql) => execFileSync(program("python3"), ["-X", "utf8", "-c", PYTHON, file, sql])];
  },
  async PostgreSQL(dir) {
    const running = [];
    const address = `postgres://owner@/postgres?host=${await startPostgres(running, dir, [])}`;
    onTestFinished(() => running[0].kill("SIGQUIT"));
    return [address, (sql) => execFileSync(join(POSTGRES, "psql"), [address, "-Atqc", sql])];
  },
};

/** @param killsMin - An even number. Half way, the test copies the ledger, to restore it later. */
export async function expectOneEventEach(name: string, killsMin: number): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-outbox-"));
  await chmod(dir, 0o755);
  onTestFinished(() => rm(dir, { recursive: true, force: true, maxRetries: 5 }));
  const [place, ask] = await DATABASES[name](dir);
  const random = new SeededRandom(Number(process.env.SEALANE_SEED ?? 1));
  const lines = [];
  const printed = (word) => lines.filter((line) => line.startsWith(word)).map((line) => line.split(" ").at(-1));

  /** @param killAfter - So many payments. Without it, the program only empties the outbox. */
  async function run(folder, killAfter) {
    const args = ["--no-warnings", MAIN, place, join(dir, folder), killAfter === undefined ? "0" : "1000000"];
    const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
    onTestFinished(() => child.kill("SIGKILL"));
    const ended = once(child, "close");
    let payments = 0;
    for await (const line of createInterface(child.stdout)) {
      lines.push(line);
      if (/^(committed|rolled)/.test(line) && ++payments === killAfter)
        setTimeout(() => child.kill("SIGKILL"), random.below(5));
    }
    expect(await ended).toEqual(killAfter === undefined ? [0, null] : [null, "SIGKILL"]);
  }

  async function expectWhole(folder) {
    const ledger = await open(join(dir, folder));
    const events = [];
    for (const tenant of ["acme", "Müller & Co"])
      for await (const { value } of ledger.log(tenant).events())
        events.push(`${value.payment}|${tenant}|${value.total}`);
    await ledger.close();
    const payments = `${ask("select * from payments")}`.trim().split("\n");
    expect(events.sort()).toEqual(payments.sort());
    const ids = payments.map((row) => row.split("|")[0]);
    expect(printed("committed").filter((id) => !ids.includes(id))).toEqual([]);
    expect(printed("rolled").filter((id) => ids.includes(id))).toEqual([]);
  }

  // At least one kill must come after an append, and before the outbox has noted it.
  for (let kills = 0; kills < killsMin || printed("found").length === 0; kills++) {
    expect(kills).toBeLessThan(KILLS_MAX);
    await run("ledger", 1 + random.below(60));
    if (kills % 5 === 4) await run("ledger");
    if (kills === killsMin / 2 - 1)
      await cp(join(dir, "ledger"), join(dir, "older"), { recursive: true, filter: isNoSocket });
  }
  await run("ledger");
  expect(printed("rolled").length).toBeGreaterThan(killsMin);
  await expectWhole("ledger");

  ask("update outbox set key = null");
  await run("older");
  await expectWhole("older");
}
