/** No header of a client turns a write in doubt into one that it may send again. */
import { Agent, fetch } from "undici";
import { expect, onTestFinished, test } from "vitest";
import { OpenCalls } from "../src/host/open-calls.js";
import { found, joined } from "./support.js";

test("a write without a majority is undecided, also for fetch that accepts only JSON", async () => {
  const first = await found({ commitTimeoutMs: 1_500 });
  const { apiUrl, serviceCertificate: ca } = first.node;
  await (await joined(first)).node.stop();
  const dispatcher = new Agent({ connect: { ca } });
  onTestFinished(() => dispatcher.close());
  const init = { headers: { accept: "application/json" }, dispatcher };
  const response = await fetch(`${apiUrl}/records/a`, { ...init, method: "PUT", body: Buffer.from('{"value":1}') });
  expect([response.status, await response.json()]).toMatchObject([
    504,
    { error: { code: "undecided", retryable: false, txId: expect.any(String) } },
  ]);
});

test("a write that the core has not answered when the node stops is undecided", async () => {
  const calls = new OpenCalls({ core: { isBusy: () => false }, handle() {} });
  const answers = ["PUT", "GET"].map((method) =>
    calls.request({ method, path: "/a", body: new Uint8Array() }, undefined),
  );
  calls.end({ isSound: true, hasLostPage: false });
  expect((await Promise.all(answers)).map(({ status }) => status)).toEqual([504, 503]);
});
