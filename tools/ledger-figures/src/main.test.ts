import { expect, onTestFinished, test, vi } from "vitest";

test("the command fails if it has nothing to compare", async () => {
  vi.stubEnv("SEALANE_SHARED", import.meta.filename);
  const warned = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => {
    warned.mockRestore();
    vi.unstubAllEnvs();
    process.exitCode = undefined;
  });
  vi.resetModules();
  await import("./main.js");
  expect(process.exitCode).toBe(1);
  expect(warned).toHaveBeenCalledWith(expect.stringContaining("Nothing was compared"));
});
