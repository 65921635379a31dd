/**
 * Nodes with a wrong time of day, and clients with the right one. These tests set the clock of
 * JavaScript, which nodes use. The clients' TLS uses the clock of the machine.
 */
import { createServiceIdentity, endorse, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { suiteCrypto, verifyReceipt } from "@sealane/ledger/receipt";
import { fromUtf8, utf8 } from "@sealane/wire";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { defineApp } from "../src/app/app.js";
import { ApiServer } from "../src/host/api/api-server.js";
import { LoneCore } from "./lone-core.js";
import {
  call,
  callBytes,
  copyOf,
  found,
  joined,
  leaderOf,
  resume,
  resumeAll,
  sharedByTests,
  WatchedNode,
} from "./support.js";

const YEAR_MS = 365 * 86_400_000;

const { timeOrigin } = performance;

/** Does what a running process sees when somebody sets the machine's clock. */
function setTimeOfDay(byMs: number): void {
  const now = Date.now.bind(Date);
  vi.spyOn(Date, "now").mockImplementation(() => now() + byMs);
}

/** Does what a process sees that starts on a machine with a wrong clock. */
function setClocks(byMs: number): void {
  setTimeOfDay(byMs);
  Object.defineProperty(performance, "timeOrigin", { value: timeOrigin + byMs, configurable: true });
}

function correctClocks(): void {
  vi.restoreAllMocks();
  Object.defineProperty(performance, "timeOrigin", { value: timeOrigin, configurable: true });
}

afterEach(correctClocks);

const stoppedNode = sharedByTests(async () => {
  const { dir, node } = await found();
  await node.stop();
  return dir;
});

async function answers({ node }: WatchedNode): Promise<boolean> {
  return (await call(node, "GET", "/node/state")).status === 200;
}

it.each([
  ["ahead", YEAR_MS],
  ["behind", -YEAR_MS],
])("a primary whose clock is a year %s accepts clients and joiners", async (_name, byMs) => {
  const dataDir = await copyOf(stoppedNode());
  setClocks(byMs);
  const wrong = await resume(dataDir);
  await leaderOf([wrong]);
  const joiner = await joined(wrong);
  expect([await answers(wrong), await answers(joiner)]).toEqual([true, true]);
  await Promise.all([wrong.node.stop(), joiner.node.stop()]);

  correctClocks();
  for (const { dir } of [wrong, joiner]) expect(await answers(await resume(dir))).toBe(true);
});

it("a service can be founded while the clock is a year ahead", async () => {
  setClocks(YEAR_MS);
  expect(await answers(await found())).toBe(true);
});

it("a service can be recovered while the clock is a year ahead", async () => {
  const dataDir = await copyOf(stoppedNode());
  setClocks(YEAR_MS);
  expect(await answers(await WatchedNode.start({ dataDir, service: { type: "recover" } }))).toBe(true);
});

it("a single node neither stamps nor signs a time to which somebody has just set the clock", async () => {
  const { node } = await found();
  setTimeOfDay(YEAR_MS);
  const { body } = await call(node, "PUT", "/records/ship", { value: "Vega" });
  const receipt = await callBytes(node, `/tx/${(body as { txId: string }).txId}/receipt?form=cose`);
  const options = { crypto: suiteCrypto(suite), serviceCertificate: node.serviceCertificate ?? "" };
  const { signature } = await verifyReceipt(receipt.body, options);
  const yearsAhead = (ms: number): number => Math.abs(Math.round((ms - timeOrigin) / YEAR_MS));
  const history = await call(node, "GET", "/records/ship/history?times=true");
  const [, time = ""] = /"time":"(.*?)"/.exec(JSON.stringify(history.body)) ?? [];
  expect([(signature?.issuedAt ?? 0) * 1_000, Date.parse(time)].map(yearsAhead)).toEqual([0, 0]);
  expect((await call(node, "GET", "/node/time")).body).toEqual({ aheadMs: expect.closeTo(-YEAR_MS, -5) });
});

it("a node that starts a year ahead of the others notices it, and runs nothing that is scheduled", async () => {
  const runs: number[] = [];
  const job = { everyMs: 3_600_000, run: (_: unknown, { now }: { readonly now: number }) => void runs.push(now) };
  const options = { app: defineApp({ name: "clock", endpoints: {}, scheduled: { job } }) };
  const first = await found(options);
  const second = await joined(first, options);
  await Promise.all([first, second].map(({ node }) => node.stop()));
  // The date in the answers of a node still comes from the clock of the machine.
  setClocks(YEAR_MS);
  const { primary } = await resumeAll([first.dir, second.dir], options);
  const isNextYear = (now: number): boolean => now > timeOrigin + YEAR_MS;
  await primary.until(() => runs.some(isNextYear) || primary.events.some(({ type }) => type === "clock"));
  expect(runs.filter(isNextYear)).toEqual([]);
});

it("a node forgets no answer by a clock that it has not compared", () => {
  const lone = new LoneCore();
  const txIdOfWrite = (key: string): unknown => {
    const request = { id: 0, method: "PUT", path: "/records/ship", body: utf8(JSON.stringify({ value: key })) };
    lone.core.handle({ type: "request", request: { ...request, headers: { "idempotency-key": key } } }, 0);
    const answer = lone.settle().find((output) => output.type === "respond");
    return JSON.parse(fromUtf8(answer?.body ?? utf8("{}"))).txId;
  };
  lone.settle();
  const first = txIdOfWrite("a");
  lone.core.handle({ type: "clock", wallMs: YEAR_MS }, 0);
  lone.core.handle({ type: "clock-compared", aheadMs: undefined }, 0);
  txIdOfWrite("b");
  expect([typeof first, txIdOfWrite("a")]).toEqual(["string", first]);
});

it("a node says once that its clock is wrong, and once that it is right again", () => {
  const lone = new LoneCore({}, undefined, undefined, { observe: true });
  const saidAfter = (aheadMs: number | undefined): number[] => {
    lone.core.handle({ type: "clock-compared", aheadMs }, 0);
    const events = lone.turn().flatMap((output) => (output.type === "event" ? [output.event] : []));
    return events.flatMap((event) => (event.type === "clock" ? [event.aheadMs] : []));
  };
  // Undefined means that somebody has set the clock, so the node compares it anew.
  expect([60_000, 61_000, undefined, 50, 60].map(saidAfter)).toEqual([[60_000], [], [], [50], []]);
});

it.each([
  ["not valid yet", 1],
  ["no longer valid", -2],
])(
  "a joiner that finds the service's certificate %s tells its operator to check the clock",
  async (when, beginsInYears) => {
    const beginMs = Date.now() + beginsInYears * YEAR_MS;
    const times = { notBefore: new Date(beginMs), notAfter: new Date(beginMs + YEAR_MS) };
    const service = createServiceIdentity(suite, { name: "made by an earlier version", ...times });
    const { publicKey, privateKey } = suite.generateKeyPair("P-384");
    const node = endorse(suite, service, { publicKey, name: "node", hosts: ["127.0.0.1"], ...times });
    const identity = {
      certificate: pemEncode("CERTIFICATE", node),
      privateKey: pemEncode("PRIVATE KEY", suite.exportPrivateKey(privateKey)),
    };
    const handleRequest = () => Promise.reject(new Error("asked"));
    const handlers = { handleRequest, openSession: () => undefined };
    const api = await ApiServer.listen({ host: "127.0.0.1", port: 0 }, identity, handlers);
    onTestFinished(() => api.close(0));
    const url = `https://127.0.0.1:${api.port}`;
    const serviceCertificate = pemEncode("CERTIFICATE", service.certificate);
    const joiner = await WatchedNode.start({ service: { type: "join", url, serviceCertificate } });
    await expect(joiner.node.ready).rejects.toMatchObject({
      code: "wrong-service",
      message: expect.stringContaining(`The certificate of ${url} is ${when} by this machine's clock`),
    });
  },
);
