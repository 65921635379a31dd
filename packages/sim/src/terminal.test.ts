import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { terminal } from "./terminal.js";

test("a result replaces an earlier one, but no key and no ledger", () => {
  const dir = mkdtempSync(join(tmpdir(), "sealane-terminal-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, "out");
  for (const text of ["first", "second"]) terminal.writeText(file, text);
  expect(readFileSync(file, "utf8")).toBe("second");
  for (const kept of ["-----BEGIN PRIVATE KEY-----\n", "\0\0"]) {
    writeFileSync(file, kept);
    expect(() => terminal.writeText(file, "third")).toThrow("Choose another file");
    expect(readFileSync(file, "utf8")).toBe(kept);
  }
});
