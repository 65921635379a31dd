import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { cursorFile } from "./cursor-file.js";

test("a save that the follower has given up does not replace the cursor", async () => {
  const folder = await mkdtemp(join(tmpdir(), "sealane-cursor-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = cursorFile(join(folder, "cursor"));
  const wanted = new AbortController().signal;
  await file.save("first", wanted);
  const givenUp = new AbortController();
  const late = file.save("late", givenUp.signal);
  givenUp.abort();
  await expect(late).rejects.toBe(givenUp.signal.reason);
  expect(await file.load()).toBe("first");
  await file.save("next", wanted);
  expect(await file.load()).toBe("next");
});

test("a follower neither takes nor replaces the cursor that another one has saved meanwhile", async () => {
  const folder = await mkdtemp(join(tmpdir(), "sealane-cursor-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [first, second] = [cursorFile(join(folder, "cursor")), cursorFile(join(folder, "cursor"))];
  const { signal } = new AbortController();
  await first.load();
  await first.save("1", signal);
  expect(await second.load()).toBe("1");
  await second.save("2", signal);
  await expect(first.load()).rejects.toMatchObject({ code: "bad-cursor", retryable: false });
  await expect(first.save("3", signal)).rejects.toMatchObject({ code: "bad-cursor" });
  expect(await second.load()).toBe("2");
});
