/** The backup of a folder on a real S3 server, and many more kills. */

import { open } from "@sealane/embedded";
import { freePorts } from "@sealane/node/testing";
import { openStore } from "@sealane/operate/store";
import { need } from "@sealane/test-support/programs";
import { forward, serve, startWeed, type Weed } from "@sealane/test-support/s3";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { seeds, warnings } from "../../../packages/embedded/test/support.js";
import { killAtRandom, loseTheDiskTwice } from "./folder-backup.js";
import { newDirectory } from "./service.js";

need("openssl", "weed");
const LONG = { timeout: 900_000 };
let weed: Weed;
beforeAll(async () => {
  weed = await startWeed(freePorts);
}, 400_000);
afterAll(() => weed?.stop());

test("the page works with a bucket, after two losses of the disk", LONG, () =>
  loseTheDiskTwice("s3://backups/ledger", weed.settings),
);
test.each(seeds(4))("killed programs leave a whole backup in a directory, seed %i", LONG, (seed) =>
  killAtRandom(seed + 1, 8),
);
test.each(seeds(2))("killed programs leave a whole backup in a bucket, seed %i", LONG, (seed) =>
  killAtRandom(seed + 10, 6, `s3://backups/killed-${seed}`, weed.settings),
);

test("a step takes the same few requests in a large ledger, and an idle one sends none", LONG, async () => {
  const at = await newDirectory();
  warnings();
  const requests: string[] = [];
  let sent = 0;
  const { host } = await serve((from, to) => {
    requests.push(
      from.url.includes("list-type") ? `LIST ${new URL(from.url, "http://a").searchParams.get("prefix")}` : from.method,
    );
    sent += Number(from.headers["content-length"] ?? 0);
    forward(weed.endpoint, from, to);
  });
  weed.useSettings();
  vi.stubEnv("AWS_ENDPOINT_URL", `http://${host}`);
  const backup = await openStore("s3://backups/counted");
  const ledger = await open(at("ledger"), { backup });
  const untilCurrent = () =>
    vi.waitFor(async () => expect(await ledger.backupStatus()).toMatchObject({ isCurrent: true }), LONG);
  for (let count = 0; count < 203; count++) await ledger.append("x".repeat(500_000));
  await untilCurrent();
  await ledger.append(1);
  await untilCurrent();

  // A second ledger shows that time has passed: its backup takes three turns.
  const clock = await open(at("clock"), { backup: at("clock-backup") });
  async function pass(turns: number): Promise<void> {
    for (let turn = 0; turn < turns; turn++) {
      await clock.append(turn);
      await vi.waitFor(async () => expect((await clock.backupStatus()).isCurrent).toBe(true), LONG);
    }
  }
  await pass(1);
  [requests.length, sent] = [0, 0];
  await pass(3);
  expect(requests).toEqual([]);
  await ledger.append(2);
  await ledger.close();
  await clock.close();
  expect(requests.filter((each) => each !== "DELETE")).toEqual(["LIST counted/ledger/tail_", "PUT", "GET", "PUT"]);
  expect(sent).toBeLessThan(10_000);
  vi.unstubAllEnvs();
});
