/** The demo as a process: it ends in order and leaves no node behind. */
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ClusterView } from "../src/server/feed.js";
import { isAlive, runDemo } from "./built.js";

let dir = "";
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "sealane-demo-test-"));
});
afterAll(() => rm(dir, { recursive: true, force: true }));

test("--help explains the flags", async () => {
  const { code, stdout, stderr } = await runDemo(["--help"]).ended;
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  for (const flag of ["--nodes", "--port", "--data-dir"]) expect(stdout).toContain(flag);
});

test.each<[string, () => Promise<string>, string]>([
  ["a data directory that cannot exist", async () => "/dev/null/data", "cannot be used"],
  [
    "a damaged cluster.json",
    async () => {
      const damaged = await mkdtemp(join(dir, "damaged-"));
      await writeFile(join(damaged, "cluster.json"), '{"nodes":[{"api":1}]}');
      return damaged;
    },
    "cluster.json is damaged",
  ],
])("%s is an error in one line", async (_, directory, message) => {
  const { code, stdout, stderr } = await runDemo(["--port", "0", "--data-dir", await directory()]).ended;
  expect({ code, stdout }).toEqual({ code: 1, stdout: "" });
  expect(stderr).toMatch(/^demo: [^\n]+\n$/);
  expect(stderr).toContain(message);
});

test("a pair ends on SIGTERM and continues from its directory as the same nodes", async () => {
  const data = join(dir, "pair");
  const ids: (string | null)[][] = [];
  for (let run = 0; run < 2; run++) {
    const demo = runDemo(["--port", "0", "--data-dir", data]);
    const [, url] = await demo.printed(/Open (http:\S+)/);
    await demo.printed(/Ctrl-C stops everything/);
    const answer = await fetch(`${url}api/cluster`);
    // The server answers with the view of feed.ts.
    const { nodes } = (await answer.json()) as ClusterView;
    expect(nodes.map((node) => node.process)).toEqual(["up", "up"]);
    expect(nodes.flatMap((node) => node.channels.map((channel) => channel.state))).toEqual([
      "ESTABLISHED",
      "ESTABLISHED",
    ]);
    ids.push(nodes.map((node) => node.id));
    demo.child.kill("SIGTERM");
    const { code, stderr } = await demo.ended;
    expect(stderr).toBe("");
    expect(code).toBe(0);
    for (const { pid } of nodes) expect(pid === null || isAlive(pid)).toBe(false);
  }
  expect(ids[1]).toEqual(ids[0]);
});

test("the nodes end when the demo is killed", async () => {
  const demo = runDemo(["--port", "0", "--data-dir", join(dir, "orphans")]);
  const [, url] = await demo.printed(/Open (http:\S+)/);
  await demo.printed(/Ctrl-C stops everything/);
  // The server answers with the view of feed.ts.
  const { nodes } = (await (await fetch(`${url}api/cluster`)).json()) as ClusterView;
  demo.child.kill("SIGKILL");
  await demo.ended;
  const pids = nodes.flatMap(({ pid }) => (pid === null ? [] : [pid]));
  expect(pids).toHaveLength(2);
  await expect.poll(() => pids.filter(isAlive)).toEqual([]);
});

test("the demo ends in order when nobody reads its output", async () => {
  const temporary = await mkdtemp(join(dir, "tmp-"));
  const demo = runDemo(["--port", "0"], { TMPDIR: temporary });
  await demo.printed(/Ctrl-C stops everything/);
  expect(await readdir(temporary)).toHaveLength(1);
  demo.child.stdout?.destroy();
  demo.child.kill("SIGTERM");
  expect((await demo.ended).code).toBe(0);
  expect(await readdir(temporary)).toEqual([]);
});

test("a second signal ends the demo at once, and its directory is removed", async () => {
  const temporary = await mkdtemp(join(dir, "tmp-"));
  const demo = runDemo(["--port", "0"], { TMPDIR: temporary });
  await demo.printed(/Starting 2 nodes/);
  demo.child.kill("SIGINT");
  await demo.printed(/Stopping/);
  demo.child.kill("SIGINT");
  await demo.ended;
  expect(await readdir(temporary)).toEqual([]);
});
