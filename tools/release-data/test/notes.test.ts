/** Today's library continues the application that each release has stored. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import * as kv from "@sealane/kv";
import * as library from "@sealane/node";
import { expect, onTestFinished, test, vi } from "vitest";
import { ask, commit, contentAt } from "../src/ask.js";
import { notesApp, SESSION_MS } from "../src/notes-app.js";
import { hasEvents, untilActive } from "../src/programs.js";
import { IDEMPOTENT } from "../src/report.js";
import { dataOf, expectWhole, freeAddress, RELEASES } from "./support.js";

test("no release is missing", () => {
  expect(RELEASES).toEqual(expect.arrayContaining(["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0"]));
});

test.each(RELEASES)("an application's data of %s refuses a forgotten application", async (release) => {
  const { dir } = await dataOf(release);
  const addresses = { node: await freeAddress(), api: await freeAddress() };
  const started = library.startNode({ dataDir: join(dir, "notes"), service: { type: "resume" }, ...addresses });
  await expect(started.then((node) => node.stop())).rejects.toMatchObject({ code: "other-app" });
});

test.each(RELEASES)("an application's data of %s opens whole", async (release) => {
  const { dir, report } = await dataOf(release);
  const { headers, firstAnswer } = report.notes;
  expect(existsSync(join(dir, "notes/pages.cache"))).toBe(hasEvents(release));
  // Entries that expire are still there only on the day on which the data was made.
  const now = vi.spyOn(Date, "now");
  onTestFinished(() => now.mockRestore());
  const setClock = (atMs: number): void => {
    const sinceMs = performance.now();
    now.mockImplementation(() => Math.floor(atMs + performance.now() - sinceMs));
  };
  if (firstAnswer !== undefined) setClock(report.madeAtMs);

  const start = async (): Promise<library.RunningNode> => {
    const started = await library.startNode({
      dataDir: join(dir, "notes"),
      service: { type: "resume" },
      app: notesApp(release, { kv, node: library }),
      public: true,
      node: await freeAddress(),
      api: await freeAddress(),
    });
    onTestFinished(() => started.stop());
    await untilActive(started);
    return started;
  };
  const node = await start();
  await expectWhole(node, report.notes);
  await commit(node, "PUT", "/notes/new", { text: "today" }, headers);
  expect(await contentAt(node, "/notes/new", headers)).toEqual({ text: "today", length: 5 });
  if (firstAnswer === undefined) return;

  expect(await contentAt(node, "/notes/new")).toEqual({ error: "unauthenticated" });
  expect(await ask(node, "POST", "/sessions", undefined, { ...headers, ...IDEMPOTENT })).toEqual(firstAnswer);
  // A running node would doubt a leap of its clock for a hundredth of it (docs/guarantees.md).
  await node.stop();
  setClock(report.madeAtMs + SESSION_MS);
  const later = await start();
  await expect.poll(() => contentAt(later, "/sessions", headers)).toEqual({ sessions: [] });
});
