/** The functions as a program calls them, with one real node. */
import { existsSync } from "node:fs";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startNode } from "@sealane/node";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { changeFields } from "../../node/test/kept-files.js";
import { backUpNode, checkLedger, openPublisher, prepareRestore, startWitness } from "../src/index.js";
import { type FileStore, openStore } from "../src/store.js";
import { temporary } from "./temporary.js";

let dataDir = "";
let serviceCertificate = "";

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), "sealane-operated-"));
  const node = await startNode({ dataDir, service: { type: "new" }, public: true });
  await node.ready;
  await node.stop();
  serviceCertificate = await readFile(join(dataDir, "service.pem"), "utf8");
});
afterAll(() => rm(dataDir, { recursive: true }));

async function newPublisher() {
  const at = await temporary();
  const options = { ledger: dataDir, to: at("log"), stateDir: at("publisher"), origin: "example.com/log" };
  const publisher = await openPublisher(options);
  onTestFinished(publisher.close);
  return { at, options, publisher };
}

test("a backup passes the check, and a restore would keep all of it", async () => {
  const to = (await temporary())("backup");
  const { last, leftOut, written } = await backUpNode({ dataDir, to });
  expect({ leftOut, written }).toEqual({ leftOut: undefined, written: [expect.stringMatching(/^ledger\//)] });
  expect(await checkLedger({ ledger: to, serviceCertificate })).toMatchObject({ ok: true, lastSigned: last });
  expect(await checkLedger({ ledger: to, receipts: ["{}"] })).toMatchObject({
    ok: false,
    findings: [{ type: "invalid" }],
  });
  const ledgerSecrets = JSON.stringify([{ from_seqno: 1, key: "07".repeat(32) }]);
  const service = await prepareRestore({
    from: to,
    serviceCertificate,
    ledgerSecrets,
    upTo: `${last.view}.${last.seqno}`,
  });
  expect(service).toMatchObject({ type: "restore", plan: { last, backedUp: last } });
  expect(service.ledgerSecrets).toEqual([{ from: 1, key: new Uint8Array(32).fill(7) }]);
});

test("a ledger that has lost its end is neither backed up nor restored as if it were whole", async () => {
  const at = await temporary();
  const from = at("node");
  await cp(dataDir, from, { recursive: true });
  const { last } = await backUpNode({ dataDir: from, to: at("whole") });
  const ledgerSecrets = JSON.stringify([{ from_seqno: 1, key: "07".repeat(32) }]);
  const restore = { from, serviceCertificate, ledgerSecrets };
  expect((await prepareRestore(restore)).plan.last).toEqual(last);

  changeFields(join(from, "state.json"), { commitSeqno: last.seqno + 2 });
  const lost = { code: "gap", message: expect.stringContaining(`noted the commit of entry ${last.seqno + 2}`) };
  await expect(backUpNode({ dataDir: from, to: at("short") })).rejects.toMatchObject(lost);
  expect(existsSync(at("short"))).toBe(false);
  await expect(prepareRestore(restore)).rejects.toMatchObject(lost);
  expect((await prepareRestore({ ...restore, upTo: last })).plan.last).toEqual(last);

  await rm(join(from, "ledger", "ledger_1"));
  await expect(backUpNode({ dataDir: from, to: at("empty") })).rejects.toMatchObject(lost);
});

test("a signal stops a backup while it writes, and the next run completes it", async () => {
  const store = await openStore((await temporary())("backup"));
  const stopping = new AbortController();
  const reason = new Error("stopped");
  const to: FileStore = { ...store, write: (...args) => store.write(...args).then(() => stopping.abort(reason)) };
  await expect(backUpNode({ dataDir, to, signal: stopping.signal })).rejects.toBe(reason);
  expect(await store.list(["ledger/ledger_", "ledger/tail_"])).toEqual([]);
  await backUpNode({ dataDir, to: store });
  expect(await checkLedger({ ledger: store.location })).toMatchObject({ ok: true });
  await expect(checkLedger({ ledger: store.location, signal: stopping.signal })).rejects.toBe(reason);
});

test("a witness cosigns a published log until its signal stops it", async () => {
  const { at, publisher } = await newPublisher();
  const stopping = new AbortController();
  const options = { stateDir: at("witness"), name: "w", logs: [publisher.key] };
  const witness = await startWitness({ ...options, signal: stopping.signal });
  const policy = `log ${publisher.key}\n${witness.policyLine}\nquorum w\n`;
  expect(await publisher.publish({ policy })).toMatchObject({ hasQuorum: true, isPublished: true });
  expect(await readFile(at("log", "checkpoint"), "utf8")).toContain("— w ");

  stopping.abort();
  expect((await publisher.publish({ policy }))?.answers.get("w")?.type).toBe("unreachable");
  await witness.stop();
  await expect(startWitness({ ...options, signal: stopping.signal })).rejects.toBe(stopping.signal.reason);
  const again = await startWitness(options);
  await again.stop();
  expect(again.key).toBe(witness.key);
});

test("a publisher runs one round at a time, and none after a signal or its end", async () => {
  const { publisher, options } = await newPublisher();
  const signal = AbortSignal.abort();
  await expect(publisher.publish({ signal })).rejects.toBe(signal.reason);
  const first = publisher.publish();
  await expect(publisher.publish()).rejects.toMatchObject({ code: "in-use" });
  await expect(openPublisher(options)).rejects.toMatchObject({ code: "in-use" });
  await publisher.close();
  expect(await first).toMatchObject({ isPublished: true });
  await expect(publisher.publish()).rejects.toMatchObject({ code: "in-use" });
});

test("each mistake has a code, names no flag, and makes no key", async () => {
  const { at, publisher, options: used } = await newPublisher();
  await publisher.publish();
  await backUpNode({ dataDir, to: at("public", "backup") });
  await writeFile(at("foreign"), "");
  const stateDir = at("new");
  const options = { ...used, to: at("public"), stateDir };
  const witness = { stateDir, name: "w", logs: [publisher.key] };
  const running = await startWitness({ ...witness, stateDir: at("running") });
  onTestFinished(running.stop);
  const listen = { host: "127.0.0.1", port: Number(new URL(running.url).port) };
  const other = await openPublisher({ ...used, stateDir: at("other") });
  onTestFinished(other.close);
  const restore = { from: at("public", "backup"), serviceCertificate, ledgerSecrets: [] };
  const mistakes: [() => Promise<unknown>, code: string, option?: string][] = [
    [() => backUpNode({ dataDir, to: dataDir }), "unsafe-location"],
    [() => backUpNode({ dataDir: at("none"), to: at("backup") }), "bad-certificate"],
    [() => checkLedger({ ledger: at() }), "no-ledger"],
    [() => openPublisher({ ...options, origin: undefined }), "bad-option", "origin"],
    [() => openPublisher({ ...options, to: running.url }), "bad-option"],
    [() => openPublisher({ ...options, ledger: at("log") }), "no-ledger", "ledger"],
    [() => openPublisher({ ...options, ledger: at("public", "backup") }), "bad-option", "serviceCertificate"],
    [
      () => openPublisher({ ...options, ledger: at("public", "backup"), serviceCertificate }),
      "unsafe-location",
      "ledger",
    ],
    [() => openPublisher({ ...options, stateDir: at("public", "state") }), "unsafe-location", "stateDir"],
    [() => openPublisher({ ...options, to: at("public", "backup") }), "unsafe-location"],
    [() => backUpNode({ dataDir, to: "S3://backups/deeds" }), "bad-option"],
    [() => backUpNode({ dataDir }), "bad-option"],
    [() => prepareRestore({ ...restore, to: "2.3" }), "bad-option"],
    [
      () => prepareRestore({ ...restore, ledgerSecrets: [{ from_seqno: 1, key: "00" }] }),
      "bad-option",
      "ledgerSecrets",
    ],
    [() => other.publish("quorum none"), "bad-option"],
    [() => other.publish(), "bad-log"],
    [() => startWitness({ ...witness, logs: ["key"] }), "bad-option", "logs"],
    [() => startWitness({ ...witness, stateDir: at() }), "bad-state", "stateDir"],
    [() => startWitness({ ...witness, stateDir: at("second"), listen }), "cannot-listen", "listen"],
  ];
  for (const [call, code, option] of mistakes) {
    const message = expect.not.stringMatching(/(^| )--\w/);
    await expect(call()).rejects.toMatchObject({ name: "OperateError", code, option, message });
  }
  expect(existsSync(stateDir)).toBe(false);
});
