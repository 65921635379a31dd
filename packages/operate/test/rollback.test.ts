/** A node can roll back the end of its ledger while `checkLedger` reads it. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { startNode } from "@sealane/node";
import { expect, test, vi } from "vitest";
import { changeFields } from "../../node/test/kept-files.js";
import { checkLedger } from "../src/index.js";
import { temporary } from "./temporary.js";

test("a check is repeated only for entries that a running node has not committed", async () => {
  const at = await temporary();
  const node = await startNode({ dataDir: at("node"), service: { type: "new" }, public: true });
  await node.ready;
  await node.stop();
  const [chunk, state] = [at("node/ledger/ledger_1"), at("node/state.json")];
  const [good, stored] = [readFileSync(chunk), JSON.parse(readFileSync(state, "utf8"))];
  async function isAccepted(commitSeqno, isRolledBack) {
    changeFields(state, { commitSeqno });
    writeFileSync(chunk, good.with(-200, good.at(-200) ^ 1));
    const { signal } = new AbortController();
    const reads = vi.spyOn(signal, "throwIfAborted");
    const options = {
      ledger: at("node"),
      signal,
      // Each attempt asks for these before its first read.
      get receipts() {
        if (isRolledBack && reads.mock.calls.length > 0) writeFileSync(chunk, good);
        return [];
      },
    };
    return (await checkLedger(options)).ok;
  }
  writeFileSync(at("node/occupant"), "");
  expect(await isAccepted(1, true)).toBe(true);
  expect(await isAccepted(1, false)).toBe(false);
  expect(await isAccepted(stored.commitSeqno, true)).toBe(false);
  rmSync(at("node/occupant"));
  expect(await isAccepted(1, true)).toBe(false);
});
