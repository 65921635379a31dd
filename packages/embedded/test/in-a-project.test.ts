/** The folder lies among the files of a project, where git, editors and the system work too. */
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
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

/** @returns the warnings so far. */
function inNext(cwd = process.cwd()) {
  const spies = [vi.spyOn(process, "emitWarning").mockImplementation(() => {}), vi.spyOn(process, "cwd")];
  spies[1].mockReturnValue(cwd);
  vi.stubEnv("NEXT_RUNTIME", "nodejs");
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    vi.unstubAllEnvs();
  });
  return () => spies[0].mock.calls.map(([text]) => text);
}

test("in Next.js, a path that a build may copy causes one warning", async () => {
  const paths = [join(process.cwd(), "data", "none"), "./none", await newFolder()];
  const warnings = inNext();
  for (const path of [...paths, ...paths]) await open(path, { create: false }).catch(() => {});
  expect(warnings()).toEqual([expect.stringMatching(/private keys.* Write "\.\/data\/none"/)]);
});

test.each([".next", "other-dist"])("a server in %s keeps no ledger where a build deletes it", async (name) => {
  const project = await newFolder();
  const server = join(project, name, "standalone");
  await mkdir(join(server, "copied"), { recursive: true });
  for (const file of ["package.json", `${name}/BUILD_ID`, `${name}/standalone/package.json`])
    await writeFile(join(project, file), "{}");
  const warnings = inNext(server);

  await (await open("./ledger")).close();
  expect(await readdir(project)).toContain("ledger");
  expect(warnings()).toEqual([expect.stringContaining(`so the ledger is in ${join(project, "ledger")}.`)]);
  await expect(open(join(server, "ledger"))).rejects.toThrow(/next build of Next.js deletes.* a path outside/);
  await expect(open("./copied")).rejects.toThrow(/move it out/);
  expect((await readdir(server)).sort()).toEqual(["copied", "package.json"]);

  // An image has the build without its project.
  await rm(join(project, "package.json"));
  await (await open("./ledger")).close();
  expect(await readdir(server)).toContain("ledger");
});
