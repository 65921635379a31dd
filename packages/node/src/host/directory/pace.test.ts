import { expect, test, vi } from "vitest";
import { pacer } from "./pace.js";

vi.mock("node:timers/promises", () => ({ setTimeout: async () => {} }));

test("a read does not wait for a file descriptor for ever", async () => {
  const error = Object.assign(new Error(), { code: "EMFILE" });
  let attempts = 0;
  const read = async () => ++attempts > 1_000 || Promise.reject(error);
  await expect(pacer(new AbortController().signal)(read)).rejects.toBe(error);
});
