/** A program in Python follows the specification alone, and must find the same changes and root. */
import { execFileSync, spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { ProvenChange } from "@sealane/verify/parts";
import { verifyProof } from "@sealane/verify/parts";
import { formatTxId, fromUtf8, hex, seqno, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { secrets, suite, V2 } from "../../test/fixture.js";
import { checkExport, MapsState, StampedLedger, trust } from "../../test/stamped.js";
import { addStamp } from "../entry/add-stamp.js";
import { planEntry } from "../entry/encode-entry.js";

const SCRIPT = fileURLToPath(new URL("../../test/reference/verify_proof.py", import.meta.url));

const lacks = (program: string) => spawnSync(program, ["--help"]).error !== undefined;

function expectSame(pages: readonly string[], { root, rootTxId, recoveries }, changes: readonly ProvenChange[]) {
  const printed = execFileSync("python3", ["-B", SCRIPT, `${rootTxId.seqno}`], {
    input: pages.join("\n"),
    maxBuffer: 1e8,
  });
  const rows = changes.map(({ txId, caller = null, key, value }) => {
    return [formatTxId(txId), caller, fromUtf8(key), value === undefined ? null : fromUtf8(value)];
  });
  const lost = recoveries?.length ? recoveries.map(({ from, to }) => [from, to]) : undefined;
  expect(JSON.parse(printed.toString())).toEqual({ root: hex(root), rows, lost });
}

test.skipIf(lacks("python3") || lacks("openssl"))("Python and OpenSSL verify proofs and exports", async () => {
  const ledger = new StampedLedger();
  ledger.now = 1_790_000_000_123;
  const since = ledger.now + 3_000;
  for (let step = 0; step < 40; step++) {
    const keys = Array.from({ length: 1 + (step % 13) }, (_, key) => {
      return [`Zoë ${key}`, (step + key) % 5 === 0 ? null : `"${step}"\n`.repeat(step === 12 ? 30_000 : 1)];
    });
    ledger.tick().write({ a: { x: "1" }, m: Object.fromEntries(keys), z: { x: "1" } }, step % 2 ? "ada" : undefined);
    if (step % 3 === 0) ledger.sign();
    if (step === 8 || step === 9) ledger.tick(500).recover();
  }
  for (const prefix of ["", "Zoë 1"]) {
    const pages = ledger.pages("m", since, since + 30_000, prefix);
    const { rows, facts } = await checkExport(pages);
    expect(facts.recoveries).toHaveLength(2);
    expect(rows.length).toBeGreaterThan(20);
    expectSame(pages, facts, rows);
  }
  const proof = ledger.proof("m", "Zoë 7", { time: since + 20_000 });
  const facts = await verifyProof(proof, trust);
  expectSame([proof], facts, [facts.change as ProvenChange]);
});

test("the largest transaction still fits into an entry with its stamp", () => {
  const writeSet = Array.from({ length: 1_024 }, (_, map) => {
    const removes = Array.from({ length: 256 }, (_, key) => utf8(`${1_000 + key}`.padEnd(118, "k")));
    return { name: `${10_000 + map}`.padEnd(256, "m"), writes: [], removes };
  });
  // Each key is the last of its map, and was written long ago.
  const state = Object.assign(new MapsState(), { size: () => 256, versionOf: () => ({ seqno: 1 }) });
  const entry = { view: V2, seqno: seqno(2 ** 52), writeSet };
  expect(planEntry(entry).bytes).toBeGreaterThan(31.7 * 2 ** 20);
  expect(() => planEntry({ ...entry, ...addStamp(suite, secrets, state, entry, 0) })).not.toThrow();
});
