/** The last release keeps today's services closed, and its open ones can be closed. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@sealane/embedded";
import { expect, onTestFinished, test } from "vitest";
import { commit, contentAt } from "../src/ask.js";
import { LISTEN, programsOf, serviceIn, TODAY, temporaryDir } from "./support.js";

const REFUSED = { error: "unauthenticated" };

test("no flag of 0.6.0 opens a new service of today", async () => {
  const service = serviceIn(await temporaryDir());
  const [node] = service.nodes;
  await node.start(TODAY, "start", ...LISTEN);
  await node.stop();
  await node.start((await programsOf("0.6.0")).command, "start", "--app", "records", "--public");
  expect(await contentAt(service.server(), "/records/salary")).toEqual(REFUSED);
});

test("an open service of 0.6.0 is closed with one start, which makes its first key", async () => {
  const service = serviceIn(await temporaryDir());
  const [node] = service.nodes;
  await node.start((await programsOf("0.6.0")).command, "start", ...LISTEN);
  await commit(service.server(), "PUT", "/records/salary", { value: 900 });
  await node.stop();
  await expect(node.start(TODAY, "start")).rejects.toThrow("--app sealane/log once");
  await node.start(TODAY, "start", "--app", "sealane/log");
  await node.stop();
  await node.start(TODAY, "start");
  expect(await contentAt(service.server(), "/records/salary")).toEqual(REFUSED);
  const client = connect(await readFile(join(node.dir, "setting.txt"), "utf8"));
  onTestFinished(() => client.close());
  expect((await client.get("salary")).value).toBe(900);
});
