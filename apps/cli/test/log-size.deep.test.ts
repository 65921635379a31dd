/** A folder with years of events and time stamps grows to three nodes, while its program writes. */
import { readFile } from "node:fs/promises";
import { open } from "@sealane/embedded";
import { verify } from "@sealane/verify";
import { timestampAuthority } from "@sealane/verify/timestamps";
import { expect, test } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { warnings } from "../../../packages/embedded/test/support.js";
import { newLog, PATIENTLY } from "./served-log.js";

const [STAMPS, EVENTS_PER_STAMP] = [500, 400];
const SLOWLY = { ...PATIENTLY, timeout: 900_000 };

test("new nodes copy a large log without an election, and one of them continues it", {
  timeout: 3_600_000,
}, async () => {
  const { at, serve, addNode, nodes, connect } = await newLog();
  const authority = await startAuthority(at("authority"));
  warnings();
  const folder = await open(at("ledger"), { checkpoints: { timestamp: authority.url }, backup: at("backup") });
  for (let stamp = 0; stamp < STAMPS; stamp++) {
    const event = (at: number) => ({ action: "invoice.approved", invoice: `${stamp}-${at}`, total: at * 12.5 });
    const append = (at: number) =>
      folder.log(at === 0 ? "small" : `t${at % 20}`).append(event(at), { as: `u${at % 50}` });
    const [{ key }] = await Promise.all(Array.from({ length: EVENTS_PER_STAMP }, (_, at) => append(at)));
    await folder.proof(key);
  }
  const { serviceCertificate } = folder;
  await folder.close();

  await serve();
  const ledger = await connect();
  const views = new Set();
  let isWriting = true;
  const writing = (async () => {
    for (; isWriting; await ledger.log("small").events({ limit: 1 }).next()) {
      views.add((await ledger.log("busy").append(1)).txId.split(".")[0]);
    }
  })();
  await addNode();
  await addNode();
  const hasCheckpoint = ({ dataDir }) => readFile(`${dataDir}/log/checkpoint`).then(Boolean, () => false);
  for (const node of nodes) await expect.poll(() => hasCheckpoint(node), SLOWLY).toBe(true);
  isWriting = false;
  await writing;
  expect(views.size).toBe(1);

  await nodes[0].stop("SIGKILL");
  const report = await new Response(await ledger.log("small").report()).text();
  const verdict = await verify(report, {
    serviceCertificate,
    timestamps: { authority: timestampAuthority(authority.root) },
  });
  expect(verdict).toMatchObject({ result: "proven", title: expect.stringContaining(`events 1 to ${STAMPS}, without`) });
  await expect.poll(() => ledger.backupStatus(), SLOWLY).toMatchObject({ isCurrent: true });
  expect(
    nodes
      .slice(1)
      .map(({ stderr }) => stderr())
      .join(),
  ).not.toMatch(/cannot (keep|take|get|make)/);
});
