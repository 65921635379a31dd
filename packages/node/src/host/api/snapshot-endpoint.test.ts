import type { SnapshotName } from "@sealane/ledger/snapshot";
import { expect, it } from "vitest";
import type { FileAnswer } from "./api-server.js";
import { SENDING_OF_SENDER_MAX } from "./sending-places.js";
import { snapshotEndpoint } from "./snapshot-endpoint.js";

const NAME = "snapshot_20_22.committed";

async function* bytes(): AsyncGenerator<Uint8Array, void, undefined> {
  yield new Uint8Array(10);
}

/**
 * An endpoint with one snapshot of 10 bytes, taken at seqno 20.
 * @param serviceSince - The seqno at which the service got its identity.
 */
function endpoint(serviceSince: number): ReturnType<typeof snapshotEndpoint> {
  const snapshot: SnapshotName = { name: NAME, seqno: 20, evidenceSeqno: 22, committed: true };
  const store = {
    newestName: () => Promise.resolve(snapshot),
    size: (name: string) => Promise.resolve(name === NAME ? 10 : undefined),
    pieces: bytes,
  };
  return snapshotEndpoint(store, { serviceSince, snapshotSender: () => "anybody" });
}

const ask = (since: number, path: string, range?: string) =>
  endpoint(since).handle({ method: "GET", path, headers: { range } });

it("announces no snapshot from before the service was recovered", async () => {
  for (const since of [1, 20]) {
    expect(await ask(since, "/node/snapshot")).toMatchObject({ status: 308, location: `/node/snapshot/${NAME}` });
  }
  await expect(ask(21, "/node/snapshot")).rejects.toMatchObject({ code: "not-found" });
});

it("sends only a few files at a time to one sender", async () => {
  const one = endpoint(1);
  const request = { method: "GET", path: `/node/snapshot/${NAME}`, headers: {} };
  const sending: FileAnswer[] = [];
  for (let index = 0; index < SENDING_OF_SENDER_MAX; index++) {
    const answer = await one.handle(request);
    if ("pieces" in answer) sending.push(answer);
  }
  expect(sending).toHaveLength(SENDING_OF_SENDER_MAX);
  await expect(one.handle(request)).rejects.toMatchObject({ code: "overloaded" });
  sending[0]?.done();
  expect(await one.handle(request)).toMatchObject({ status: 200, bytes: 10 });
});

it("gives a slow client more time for a longer range", async () => {
  const part = await ask(1, `/node/snapshot/${NAME}`, "bytes=0-1");
  const whole = await ask(1, `/node/snapshot/${NAME}`);
  if (!("pieces" in part && "pieces" in whole)) throw new Error("both are files");
  expect(Number.isInteger(part.timeoutMs) && part.timeoutMs <= whole.timeoutMs).toBe(true);
});
