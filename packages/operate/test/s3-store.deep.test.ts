/** A bucket on a real S3 server. The tests need `weed`, the program of SeaweedFS. */
import { HeadObjectCommand } from "@aws-sdk/client-s3";
import { freePorts } from "@sealane/node/testing";
import { breakDownloads, startWeed, type Weed } from "@sealane/test-support/s3";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { logPlace } from "../src/store/log-place.js";
import { s3Store } from "../src/store/s3-store.js";
import { LONG, testStore } from "./store-suite.js";

const IMPATIENT = { stalledMsMax: 500, pausesMs: [1, 1, 1] };

describe("a bucket", () => {
  let weed: Weed;
  let count = 0;

  beforeAll(async () => {
    weed = await startWeed(freePorts);
  }, 400_000);
  beforeEach(() => weed.useSettings());
  afterEach(() => void vi.unstubAllEnvs());
  afterAll(() => weed?.stop());

  testStore("writable", async () => ({ location: `s3://backups/stores/${count++}` }));

  test("tells caches not to keep a checkpoint", async () => {
    await logPlace(s3Store("s3://backups")).write("checkpoint", LONG.subarray(0, 9));
    const head = await weed.admin.send(new HeadObjectCommand({ Bucket: "backups", Key: "checkpoint" }));
    expect(head).toMatchObject({ CacheControl: "no-cache", ContentType: "text/plain; charset=utf-8" });
  });

  test("tells caches to keep a tile", async () => {
    await logPlace(s3Store("s3://backups")).write("tile/0/000.p/1", LONG.subarray(0, 32));
    const head = await weed.admin.send(new HeadObjectCommand({ Bucket: "backups", Key: "tile/0/000.p/1" }));
    expect(head).toMatchObject({ CacheControl: "max-age=31536000, immutable" });
  });

  test.each(["cut", "stall"] as const)("a download continues where it was: %s", async (how) => {
    await s3Store(`s3://backups/${how}`).write("file", LONG.subarray(0, 10_000));
    let bytesMax = 1_000;
    const host = await breakDownloads(weed, how, (body) => body.subarray(0, bytesMax));
    const [file] = await s3Store(`s3://backups/${how}`, IMPATIENT).list(["file"]);
    expect(await file?.read(7, 4_500)).toEqual(LONG.slice(7, 4_507));
    bytesMax = 0;
    const why = how === "cut" ? "it breaks the connection" : "TimeoutError: its answer has stalled";
    await expect(file?.read(7, 10)).rejects.toThrow(`the object store at ${host} cannot be used: ${why}`);
  });
});
