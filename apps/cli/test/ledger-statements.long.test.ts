import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openLedger } from "@sealane/ledger/files";
import { hex } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import { secrets } from "../../../packages/ledger/test/fixture.js";
import { StampedLedger } from "../../../packages/ledger/test/stamped.js";
import { command } from "./fake-io.js";

async function verify(ledger: StampedLedger) {
  const dir = await mkdtemp(join(tmpdir(), "sealane-statements-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const { storage } = await openLedger(join(dir, "ledger"));
  storage.append(ledger.entries);
  await storage.close();
  const keys = secrets.list().map(({ from, key }) => ({ from_seqno: from, key: hex(key) }));
  await writeFile(join(dir, "secrets.json"), JSON.stringify(keys));
  return command(["ledger", "verify", join(dir, "ledger"), "--secrets", join(dir, "secrets.json")]);
}

test("ledger verify counts true statements, and names a false one", async () => {
  const ledger = new StampedLedger().write({ m: { a: "1" } }).tick();
  ledger.recordedProof("m", "a");
  expect(await verify(ledger)).toMatchObject({ code: 0, out: expect.arrayContaining(["statements checked: 1"]) });

  ledger.recordedProof("m", "a", undefined, { change: undefined, next: undefined });
  const { code, err } = await verify(ledger);
  expect(code).toBe(1);
  expect(String(err)).toMatch(
    /entry 6 .* its statement about map m is false: it leaves out the change of its key in entry 2/,
  );
});
