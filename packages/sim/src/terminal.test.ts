import fs, { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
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

// Windows has no such rights.
test.skipIf(process.platform === "win32")(
  "a file stays until its replacement is whole, and keeps its rights and its link",
  () => {
    const folder = mkdtempSync(join(tmpdir(), "sealane-terminal-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const [file, link] = [join(folder, "scenario"), join(folder, "link")];
    writeFileSync(file, "old", { mode: 0o600 });
    symlinkSync(file, link);
    // This disk has room for five characters in a file.
    const write = fs.writeFileSync;
    const full = vi.spyOn(fs, "writeFileSync").mockImplementation((path, text, options) => {
      write(path, text.slice(0, 5), options);
      if (text.length > 5) throw Object.assign(new Error("the disk is full"), { code: "ENOSPC", syscall: "write" });
    });
    syncBuiltinESMExports();
    onTestFinished(() => {
      full.mockRestore();
      syncBuiltinESMExports();
    });
    for (const path of [file, link, join(folder, "new")])
      expect(() => terminal.writeText(path, "too long")).toThrow("the disk is full");
    expect(readFileSync(file, "utf8")).toBe("old");
    expect(readdirSync(folder).sort()).toEqual(["link", "scenario"]);
    terminal.writeText(link, "new");
    expect([readFileSync(file, "utf8"), statSync(file).mode & 0o777]).toEqual(["new", 0o600]);
  },
);
