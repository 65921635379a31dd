/** The folder lies among the files of a project, where git, editors and the system work too. */
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { open } from "../src/index.js";
import { newFolder, opened } from "./support.js";

const STRAY = [".DS_Store", "._.DS_Store", "Thumbs.db", "Desktop.ini", ".directory", ".keep", ".notes.txt.swp"];

test("stray files do no harm, before the ledger is there or within it", async () => {
  const folder = await newFolder();
  await mkdir(join(folder, ".vscode"), { recursive: true });
  const litter = (place) => Promise.all(STRAY.map((name) => writeFile(join(folder, place, name), "stray")));
  await litter(".");
  const first = await opened(folder);
  await first.put("a", 1);
  await Promise.all(["ledger", "snapshots", "guests"].map(litter));
  await writeFile(join(folder, "ledger/._ledger_1"), "stray");
  await first.put("a", 2);
  await first.close();
  expect((await (await opened(folder)).proof("a")).verdict.result).toBe("proven");
});

test("the folder keeps git out, and an owner may decide otherwise later", async () => {
  const folder = await newFolder();
  const file = join(folder, ".gitignore");
  const afterOpen = async () => {
    await (await open(folder)).close();
    return readFile(file, "utf8");
  };
  await mkdir(folder);
  await writeFile(file, "*.log");
  expect(await afterOpen()).toMatch(/^\*\.log\n\n#.*\n\*\n$/);
  await writeFile(file, "*.private.*\n");
  expect(await afterOpen()).toBe("*.private.*\n");
  await rm(file); // A folder of 0.4.0 has none.
  expect(await afterOpen()).toMatch(/^#.*\n\*\n$/);
});

test.each(["~", "~/ledger", "~\\ledger"])("%s is refused, because it is not the home folder", async (path) => {
  await expect(open(path)).rejects.toThrow(/only a shell/);
});

test("in Next.js, a path that a build would copy or delete causes a warning", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => {
    warn.mockRestore();
    vi.unstubAllEnvs();
  });
  const paths = [
    join(process.cwd(), "data", "none"),
    join(await newFolder(), ".next/standalone/none"),
    "./none",
    await newFolder(),
  ];
  const tryAll = () => Promise.allSettled(paths.map((path) => open(path, { create: false })));
  await tryAll();
  expect(warn).not.toHaveBeenCalled();
  vi.stubEnv("NEXT_RUNTIME", "nodejs");
  await tryAll().then(tryAll);
  expect(warn.mock.calls.map(([text]) => text)).toEqual([
    expect.stringMatching(/private keys.* Write "\.\/data\/none"/),
    expect.stringContaining("will delete the ledger"),
  ]);
});
