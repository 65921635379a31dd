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
function inNext(variable, value, cwd = process.cwd()) {
  const spies = [vi.spyOn(process, "emitWarning").mockImplementation(() => {}), vi.spyOn(process, "cwd")];
  spies[1].mockReturnValue(cwd);
  vi.stubEnv(variable, value);
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    vi.unstubAllEnvs();
  });
  return () => spies[0].mock.calls.map(([text]) => text);
}

test("in Next.js, a path that a build may copy causes one warning", async () => {
  const paths = [join(process.cwd(), "data", "none"), "./none", await newFolder()];
  const warnings = inNext("NEXT_RUNTIME", "nodejs");
  for (const path of [...paths, ...paths]) await open(path, { create: false }).catch(() => {});
  expect(warnings()).toEqual([expect.stringMatching(/private keys.* Write "\.\/data\/none"/)]);
});

/** A project with a standalone server in its build, as if this process were that server. */
async function inStandalone(distDir, within = "") {
  const project = join(await newFolder(), "apps", "web");
  const server = join(project, distDir, "standalone", within);
  await mkdir(server, { recursive: true });
  for (const folder of [project, server]) await writeFile(join(folder, "package.json"), "{}");
  const warnings = inNext("__NEXT_PRIVATE_STANDALONE_CONFIG", JSON.stringify({ distDir }), server);
  return { project, server, warnings };
}

test.each([
  ["./.next", ""],
  ["./build/next", ""],
  ["./build", "apps/web"],
])("a server in %s/standalone/%s keeps no ledger where a build deletes it", async (distDir, within) => {
  const { project, server, warnings } = await inStandalone(distDir, within);
  await mkdir(join(server, "copied"));
  await (await open("./ledger")).close();
  expect(await readdir(project)).toContain("ledger");
  expect(warnings()).toEqual([]);
  await expect(open(join(server, "ledger"))).rejects.toThrow(/next build of Next.js deletes.* a path outside/);
  await expect(open(join(distDir, "ledger"))).rejects.toThrow(/next build of Next.js deletes/);
  await expect(open("./copied")).rejects.toThrow(/move it out/);
  expect((await readdir(server)).sort()).toEqual(["copied", "package.json"]);

  // An image has the build without its project.
  await rm(join(project, "package.json"));
  await (await open("./ledger")).close();
  expect(await readdir(server)).toContain("ledger");
});

test.each([
  ["./.next", "apps/web/.next", "package.json"],
  ["./build", "apps/web/build", "apps/web/next.config.mjs"],
  ["./../../dist/web", "dist/web", "dist/web/build-manifest.json dist/web/routes-manifest.json"],
])("a server in %s keeps no ledger there, although its project has no package.json", async (distDir, build, files) => {
  const root = await newFolder();
  const server = join(root, build, "standalone", "apps", "web");
  await mkdir(server, { recursive: true });
  for (const file of files.split(" ")) await writeFile(join(root, file), "{}");
  inNext("__NEXT_PRIVATE_STANDALONE_CONFIG", JSON.stringify({ distDir }), server);
  for (const path of ["./ledger", "../../../../new", join(server, "ledger")])
    await expect(open(path)).rejects.toThrow(/next build of Next.js deletes.* path outside/);
  expect(await readdir(server)).toEqual([]);
  await (await open(join(root, "ledger"))).close();
});

test("`next start` keeps no ledger in a build whose name it does not tell", async () => {
  const build = await newFolder("out");
  await mkdir(build);
  for (const name of ["build", "routes"]) await writeFile(join(build, `${name}-manifest.json`), "{}");
  inNext("NEXT_RUNTIME", "nodejs", join(build, ".."));
  await expect(open("./out/ledger")).rejects.toThrow(/next build of Next.js deletes/);
});

test("a plain script begins no ledger in a build, but reaches one that is there", async () => {
  const build = await newFolder("out");
  const old = join(build, "standalone", "old");
  await (await open(old)).close();
  for (const name of ["build", "routes"]) await writeFile(join(build, `${name}-manifest.json`), "{}");
  const warnings = inNext("NEXT_RUNTIME", undefined);
  for (const path of [join(build, "new"), join(build, "standalone", "new")])
    await expect(open(path)).rejects.toThrow(/next build of Next.js deletes.* path outside/);
  expect(await readdir(join(build, "standalone"))).toEqual(["old"]);
  await (await open(old)).close();
  // A standalone server that was copied away has its build beside the ledger.
  await (await open(join(build, "..", "ledger"))).close();
  expect(warnings()).toEqual([expect.stringMatching(/next build of Next.js deletes .*old\. Move/)]);
});

test("a path that climbs out of the build begins no second ledger", async () => {
  const { project } = await inStandalone("./.next");
  const [meant, found] = [join(project, "../../data"), join(project, "data")];
  const certificateOf = async (path) => {
    const ledger = await open(path);
    await ledger.close();
    return ledger.serviceCertificate;
  };
  const first = await certificateOf(meant);
  expect(await certificateOf("../../data")).toBe(first);
  // The program may have known where its server works.
  const second = await certificateOf(found);
  await expect(open("../../data")).rejects.toThrow(/may mean .* an absolute path/);
  await rm(meant, { recursive: true });
  expect(await certificateOf("../../data")).toBe(second);
});
