/** The tools of users that take too long for CI: Next.js, and the compiler of TypeScript. */
import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { freePorts } from "../../../packages/node/src/testing.js";
import { packBuilt } from "./built-package.js";
import { MODULES } from "./entry-paths.js";
import { npmInstall, type Shell, sh } from "./machine.js";
import { newUser } from "./new-user.js";
import { folderIn, NEXT_ENV, PRINTED, ROUTE, STRICT, serving, TYPED, writeFiles } from "./users-tools.js";

const TOOLS = [
  "next@16.5.3 react@19.3.1 react-dom@19.3.1 typescript@5.9.3 @types/node@26.6.13",
  "publint@0.3.25 @arethetypeswrong/cli@0.18.6",
].join(" ");
const dir = await mkdtemp(join(tmpdir(), "sealane-next-"));
let project: Shell;
let packed = "";

/** It opens the ledger at its top, and never closes it. */
const feeModule = (fee: number, more = "") => `
  import { open } from "sealane";
  import { map, u64, utf8Text } from "sealane/kv";
  import { defineApp, everyone, write } from "sealane/node/app";
  const counts = map("counts", { key: utf8Text, value: u64 });
  const charge = write({ allow: everyone, handler(tx) {
    tx.map(counts).put("all", (tx.map(counts).get("all") ?? 0) + 1);
    return "fee ${fee}, number " + tx.map(counts).get("all");
  } });
  export const ledger = await open("./fees", { app: defineApp({ name: "fees", endpoints: { "POST /fees": charge, ${more} } }) });`;
const feeRoute = (path = "/fees") => `
  import { ledger } from "../../fees.js";
  export const dynamic = "force-dynamic";
  export const GET = async () => new Response((await ledger.call("POST ${path}")).result);`;
const FEE_PAGE = `
  import { ledger } from "../../fees.js";
  export const dynamic = "force-dynamic";
  export default async function Page() { return (await ledger.call("POST /fees")).result; }`;
const configWith = (more = {}) => ({
  "next.config.mjs": `export default ${JSON.stringify({ output: "standalone", ...more })};`,
});

beforeAll(async () => {
  packed = await packBuilt(join(dir, "package"));
  project = await newUser(join(dir, "project"), NEXT_ENV);
  await writeFiles(project.cwd, {
    "package.json": "{}",
    ...configWith(),
    "fees.js": feeModule(1),
    "app/example/route.js": ROUTE,
    "app/fee/route.js": feeRoute(),
    "app/layout.js": "export default ({ children }) => <html><body>{children}</body></html>;",
    "app/shown/page.js": FEE_PAGE,
  });
  await npmInstall(`${packed} ${TOOLS}`, project);
});
afterAll(() => rm(dir, { recursive: true, force: true }));

test.each(["next dev", "next build && next start"])("without settings, %s serves the example", async (line) => {
  await sh("rm -rf .next fees next.config.mjs", project);
  onTestFinished(() => writeFiles(project.cwd, configWith()));
  onTestFinished(() => rm(join(project.cwd, "ledger"), { recursive: true, force: true }));
  const npx = line.replaceAll("next ", "npx next ");
  expect(await (await serving(`${npx} --hostname 127.0.0.1 --port 0`, project))("example")).toBe(PRINTED);
});

test.each(["--turbopack", "--webpack"])("a standalone server of %s runs far from its project", async (bundler) => {
  await sh(`rm -rf .next fees && npx next build ${bundler}`, project);
  const cwd = join(dir, `server${bundler}`);
  await cp(join(project.cwd, ".next/standalone"), cwd, { recursive: true, verbatimSymlinks: true });
  // The build has opened the ledger. Its keys must not get into an image.
  expect(await sh("find . -name '*.private.*' -o -name '@aws-sdk' -o -name service.pem", { cwd })).toBe("");
  const [port] = await freePorts(1);
  const get = await serving("node server.js", { cwd, env: { PORT: `${port}` } });
  expect(await get("example")).toBe(PRINTED);
  // A page and a route have a copy of the package each.
  expect(await get("fee")).toBe("fee 1, number 1");
  expect(await get("shown")).toContain("fee 1, number 2");
  expect(await get("fee")).toBe("fee 1, number 3");
});

test.each([
  [".next", {}],
  ["build/next", { distDir: "build/next", serverExternalPackages: ["sealane"] }],
])("a standalone server that runs in %s keeps its ledger through the next build", async (build, more) => {
  await writeFiles(project.cwd, configWith(more));
  onTestFinished(() => writeFiles(project.cwd, configWith()));
  await sh("rm -rf .next fees", project);
  for (const number of [1, 2]) {
    await sh("npx next build", project);
    const [port] = await freePorts(1);
    const env = { ...project.env, PORT: `${port}` };
    const get = await serving(`node ${build}/standalone/server.js`, { ...project, env });
    expect(await get("fee")).toBe(`fee 1, number ${number}`);
  }
});

test("after a hot reload the new handlers run, and git sees no key", async () => {
  await sh("rm -rf .next build fees && git init -q", project);
  const get = await serving("npx next dev --hostname 127.0.0.1 --port 0", project);
  const until = (route: string) => expect.poll(() => get(route), { timeout: 120_000, interval: 200 });
  expect(await get("fee")).toBe("fee 1, number 1");
  await writeFiles(project.cwd, { "fees.js": feeModule(2) });
  await until("fee").toMatch(/^fee 2,/);
  await writeFiles(project.cwd, {
    "fees.js": feeModule(3, '"POST /more": charge'),
    "app/more/route.js": feeRoute("/more"),
  });
  await until("more").toMatch(/^fee 3,/);
  const number = Number(/\d+$/.exec(await get("fee")));
  expect(await get("shown")).toContain(`fee 3, number ${number + 1}`);
  expect(await sh("git status --porcelain --untracked-files=all fees", project)).toBe("");
});

test.each([
  ["node10", "commonjs", "main.ts"],
  ["node16", "node16", "main.cts"],
  ["node16", "node16", "main.mts"],
  ["nodenext", "nodenext", "main.cts"],
  ["bundler", "preserve", "main.mts"],
])("TypeScript compiles it with the resolution %s, as %s from %s", async (resolution, module, file) => {
  const shell = await folderIn(project, `typescript-${resolution}-${file}`, { [file]: TYPED });
  await sh(`tsc --module ${module} --moduleResolution ${resolution} ${STRICT} --skipLibCheck ${file}`, shell);
  expect(await sh(`node ${file.replace(/ts$/, "js")} 2>&1`, shell)).toBe(PRINTED);
});

test.each(["main.cts", "main.mts"])("the types that %s gets have no mistake of their own", async (file) => {
  await writeFiles(project.cwd, { [`typed/${file}`]: TYPED });
  await sh(`npx tsc --module node16 ${STRICT} --noEmit typed/${file}`, project);
});

test.each(["library.cts", "library.mts"])("%s can declare types that it has not imported", async (file) => {
  const library = 'import { open } from "sealane"; export const acme = async () => (await open("l")).log("acme");';
  const shell = await folderIn(project, `declared-${file}`, { [file]: library });
  await sh(`tsc --module node16 ${STRICT} --skipLibCheck --declaration --emitDeclarationOnly ${file}`, shell);
  expect(await sh("cat library.d.*", shell)).toContain('import("sealane/client")');
});

test("publint finds nothing in the packed file", () => sh(`npx publint run ${packed} --strict`, project));

test("each entry point has the right types for each resolution", async () => {
  // The tool does not look behind a pattern by itself.
  await sh(`npx attw ${packed} --entrypoints ${MODULES.map(({ path }) => path).join(" ")}`, project);
});
