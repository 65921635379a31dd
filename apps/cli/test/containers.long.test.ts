/** Nodes in containers with a common directory. Each one has process id 1 in its container. */

import { once } from "node:events";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { need } from "@sealane/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { finished, launch } from "./command.js";
import { ONE_LINE } from "./fake-io.js";
import { LISTEN } from "./listen.js";

need("unshare");

const CONTAINER = ["unshare", "--user", "--map-root-user", "--pid", "--fork", "--kill-child", "--mount-proc"];
const ANY_PORT = [...LISTEN, "--json"];

test("only one of two containers with the same directory runs the node", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-containers-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  /** Waits until the node has printed its line of JSON, or has ended. */
  const start = async () => {
    const process = launch(["start", "--public", "--data-dir", dir, ...ANY_PORT], {}, CONTAINER);
    onTestFinished(() => void process.kill("SIGKILL"));
    const end = finished(process);
    const line = process.stdout === null ? [] : await Promise.race([once(process.stdout, "data"), end.then(() => [])]);
    return { process, end, facts: line.length === 0 ? undefined : JSON.parse(String(line[0])) };
  };
  const first = await start();
  expect(first.facts).toMatchObject({ pid: 1, resumed: false });
  // After a kill, two containers start at the same time.
  first.process.kill("SIGKILL");
  await first.end;
  const both = await Promise.all([start(), start()]);
  const [winner] = both.filter(({ facts }) => facts !== undefined);
  const [loser] = both.filter(({ facts }) => facts === undefined);
  expect(winner?.facts).toMatchObject({ pid: 1, resumed: true });
  const told = await loser?.end;
  expect(told).toMatchObject({ code: 1, stdout: "", stderr: expect.stringMatching(ONE_LINE) });
  expect(told?.stderr).toContain("runs in");
  expect((await readdir(dir)).filter((name) => name.startsWith("lock."))).toHaveLength(1);
});
