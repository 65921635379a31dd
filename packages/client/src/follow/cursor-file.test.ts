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
