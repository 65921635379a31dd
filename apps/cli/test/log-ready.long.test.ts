/** A script that waits for `/ready`, as Docker Compose does, then copies the log's two secrets. */
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { listening, runNode } from "./served-log.js";
import { newDirectory } from "./service.js";

test("a new log is ready only when it has its setting and its recovery file", async () => {
  const at = await newDirectory();
  const [, monitor] = listening();
  const starting = runNode(at("ledger"), ["start", "--app", "sealane/log", ...listening(), "--monitor", monitor]);
  const isReady = () =>
    fetch(`http://${monitor}/ready`).then(
      ({ ok }) => ok,
      () => false,
    );
  await expect.poll(isReady, { interval: 1 }).toBe(true);
  expect(["setting.txt", "recovery-key.pem"].filter((name) => !existsSync(at(`ledger/${name}`)))).toEqual([]);
  await starting;
});
