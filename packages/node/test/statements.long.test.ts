/** Statements of three nodes, while a client keeps writing. */
import { nativeSuite as suite } from "@sealane/crypto/native";
import { ExportCheck, StateCheck, verifyProof } from "@sealane/ledger/proof";
import { suiteCrypto } from "@sealane/ledger/receipt";
import { fromUtf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { call, get, joined, pair, verifyDirectory } from "./support.js";

const PROOF = "proof=true&proofVersion=2";

test("any node makes the next page under writes, and the audit finds every statement true", async () => {
  const { primary, backup } = await pair();
  const nodes = [primary, backup, await joined(primary)];
  const trust = { crypto: suiteCrypto(suite), serviceCertificate: primary.node.serviceCertificate };
  let turn = 0;
  async function ask(method: string, path: string, body?: object) {
    const { node } = nodes[turn++ % nodes.length];
    for (;;) {
      const reply = await call(node, method, path, body);
      // A write may be repeated here, because the test reads what happened from an export.
      if (reply.body.error?.retryable !== true && reply.body.error?.code !== "undecided") return reply.body;
    }
  }
  async function rowsOf(check: ExportCheck | StateCheck, path: string) {
    const rows = [];
    while (check.cursor !== null)
      rows.push(
        ...(await check.add(JSON.stringify(await ask("GET", check.cursor ? `${path}&cursor=${check.cursor}` : path)))),
      );
    await check.end();
    return rows;
  }

  for (let key = 0; key < 12; key++) await ask("PUT", `/records/k${key}`, { value: "x".repeat(300_000) });
  let isWriting = true;
  const writer = async (first: number) => {
    for (let count = first; isWriting; count += 2) {
      await ask("PUT", "/records/hot", { value: count });
      await ask(
        count % 3 === 0 ? "DELETE" : "PUT",
        `/records/k${8 + (count % 7)}`,
        count % 3 === 0 ? undefined : { value: count },
      );
    }
  };
  const writers = Promise.all([writer(0), writer(1)]);
  try {
    for (let round = 0; round < 3; round++) {
      const proof = await verifyProof(
        JSON.stringify(await ask("GET", `/records/hot/history?${PROOF}&record=true`)),
        trust,
      );
      const [at, until] = [0, 1].map((ms) => new Date(proof.statement.time + ms).toISOString());
      const state = await rowsOf(new StateCheck(trust), `/changes?${PROOF}&at=${at}`);
      const period = `since=1970-01-01T00:00:00Z&until=${until}`;
      const changes = await rowsOf(new ExportCheck(trust), `/changes?${PROOF}&record=true&${period}`);
      const last = new Map(changes.map((change) => [fromUtf8(change.key), change]));
      const live = changes.filter((change) => last.get(fromUtf8(change.key)) === change && change.value !== undefined);
      const names = (rows) => rows.map(({ txId, key }) => `${txId.seqno} ${fromUtf8(key)}`);
      expect(names(state)).toEqual(names(live));
    }
  } finally {
    isWriting = false;
    await writers;
  }

  await get(primary, "k0"); // this node now has every committed entry
  const { dir } = primary;
  await Promise.all(nodes.map(({ node }) => node.stop()));
  const found = await verifyDirectory(dir);
  expect(found).toMatchObject({ ok: true });
  expect(found.statements).toBeGreaterThanOrEqual(9);
});
