import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { beforeEach, expect, test } from "vitest";
import { type Io, run } from "../src/create.js";

let dir = "";
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), "create-sealane-"));
  return () => rm(dir, { recursive: true });
});

async function create(args: readonly string[], more: Partial<Io> = {}) {
  const [printed, warned]: [string[], string[]] = [[], []];
  const io = { version: "0.1.0", sealane: undefined, packageManager: "npm", ...more };
  const code = await run(args, { ...io, print: (text) => printed.push(text), warn: (text) => warned.push(text) });
  return { code, printed: printed.join("\n"), warned: warned.join("\n") };
}

test("makes a project with the name of its folder", async () => {
  const folder = join(dir, "Our Lunch");
  const { code, printed, warned } = await create([folder], { packageManager: "pnpm" });
  expect({ code, warned }).toEqual({ code: 0, warned: "" });
  expect(printed).toContain(`  cd "${folder}"\n  pnpm install\n  pnpm run dev\n`);
  expect(await readdir(folder)).toEqual(expect.arrayContaining([".gitignore", "README.md", "index.html", "src"]));
  const manifest = JSON.parse(await readFile(join(folder, "package.json"), "utf8"));
  expect(manifest).toMatchObject({ name: "our-lunch", dependencies: { sealane: expect.stringMatching(/^\^\d/) } });
  expect(await readFile(join(folder, "README.md"), "utf8")).toMatch(/^# our-lunch\n/);
});

test("gives the project the installed Sealane as a file", async () => {
  const sealane = join(dir, "installed");
  await mkdir(join(sealane, "dist"), { recursive: true });
  const manifest = { name: "sealane", version: "1.2.3", files: ["dist"], scripts: { prepare: "exit 1" } };
  await writeFile(join(sealane, "package.json"), JSON.stringify(manifest));
  for (const name of ["README.md", "LICENSE", "dist/main.js"]) await writeFile(join(sealane, name), "");
  const folder = join(dir, "$HOME's");
  const { code, printed } = await create([folder], { sealane });
  expect(code).toBe(0);
  expect(printed).toContain(`cd '${dir}/$HOME'\\''s'`);
  const { dependencies } = JSON.parse(await readFile(join(folder, "package.json"), "utf8"));
  expect(dependencies.sealane).toBe("file:vendor/sealane-1.2.3.tgz");
  expect(String(gunzipSync(await readFile(join(folder, "vendor/sealane-1.2.3.tgz"))))).toContain(
    "package/dist/main.js",
  );
});

test("asks for the name in a terminal", async () => {
  const asked: string[] = [];
  const answer = async (question: string) => {
    asked.push(question);
    return ` ${join(dir, "lunch")} `;
  };
  expect(await create([], { ask: answer })).toMatchObject({ code: 0 });
  expect(asked).toEqual(["Name of the new folder (my-app): "]);
  expect(await readdir(dir)).toEqual(["lunch"]);
});

test("uses an empty folder, even if it is a repository", async () => {
  await mkdir(join(dir, ".git"));
  expect(await create([dir])).toMatchObject({ code: 0 });
});

test("changes nothing in a folder that has files", async () => {
  await writeFile(join(dir, "notes.txt"), "");
  const { code, warned } = await create([dir]);
  expect(code).toBe(1);
  expect(warned).toBe(`create-sealane: The folder ${dir} is not empty: it has notes.txt. Choose another name.`);
  expect(await readdir(dir)).toEqual(["notes.txt"]);
});

test("says why it cannot write", async () => {
  await writeFile(join(dir, "file"), "");
  expect(await create([join(dir, "file")])).toMatchObject({
    code: 1,
    warned: expect.stringContaining("not a directory"),
  });
  expect(await create([join(dir, "file", "app")])).toMatchObject({ code: 1 });
});

test.each([
  ["without a name and a terminal", [], "The name of the new folder is missing."],
  ["with two names", ["our", "lunch"], "There is one folder too many: lunch."],
  ["with an unknown option", ["--template", "x"], "Unknown option '--template'"],
])("refuses to start %s", async (_, args, message) => {
  const { code, warned } = await create(args);
  expect(code).toBe(2);
  expect(warned).toContain(`create-sealane: ${message}`);
  expect(warned).toMatch(/Run: create-sealane my-app$/);
});

test("explains itself", async () => {
  expect(await create(["--help"])).toMatchObject({
    code: 0,
    printed: expect.stringContaining("create-sealane FOLDER"),
  });
  expect(await create(["--version"])).toEqual({ code: 0, printed: "0.1.0", warned: "" });
});
