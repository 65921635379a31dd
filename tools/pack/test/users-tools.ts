/** Runs the README's example through the tools with which users build and test their programs. */
import { cp, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { ROOT, type Shell, sh, start } from "./machine.js";

/** Only these tests need them, so they are not among the dependencies of a clone. */
export const TOOLS = "esbuild@0.28.2 vite@8.4.6 vitest@5.1.2 jest@30.5.2";

const readme = await readFile(join(ROOT, "README.md"), "utf8");
export const EXAMPLE = /```js\n(.*?)```/s.exec(readme)[1];
export const PRINTED = /```text\n(.*?)```/s.exec(readme)[1];
const [, IMPORT, BODY] = /^(.*?)\n\n(.*)/s.exec(EXAMPLE);
/** CommonJS has no `await` at the top. */
const IN_A_FUNCTION = `${IMPORT}\nasync function main() {${BODY}}\nvoid main();\n`;
/** The same as the body of a function that returns what it would print. */
const RETURNING = `let printed = "";\n${BODY.replace(/console\.log\((.*)\);/, 'printed += $1 + "\\n";')}\nreturn printed;`;
export const ROUTE = `${IMPORT}
  export const dynamic = "force-dynamic";
  async function example() { ${RETURNING} }
  export async function GET() { return new Response(await example()); }`;
export const NEXT_ENV = { NEXT_TELEMETRY_DISABLED: "1" };

/** What else an application imports: its own endpoints, a client of a service, and the verifier. */
const OTHER_ENTRIES = `
  import { openTemporary } from "sealane";
  import { ClientError, connect } from "sealane/client";
  import { map, utf8Text } from "sealane/kv";
  import { defineApp, everyone, write } from "sealane/node/app";
  import { startCluster } from "sealane/node/testing";
  import { verify } from "sealane/verify";
  const notes = map("notes", { key: utf8Text, value: utf8Text });
  const put = write({ allow: everyone, handler: (tx, { params }) => void tx.map(notes).put(params.id, "noted") });
  const app = defineApp({ name: "notes", endpoints: { "PUT /notes/:id": put } });
  async function others() {
    const ledger = await openTemporary({ app });
    await ledger.call("PUT /notes/:id", { params: { id: "1" } });
    const { proof } = await ledger.proof({ endpoint: "/node/maps/notes/history?key=1" });
    const { result } = await verify(proof, { serviceCertificate: ledger.serviceCertificate });
    const error = await ledger.put("no", "records").catch((cause) => cause);
    await ledger.close();
    const cluster = await startCluster({ app, nodes: 1 });
    const client = connect(cluster);
    await client.call("PUT /notes/2");
    client.close();
    await cluster.stop();
    return [result, error instanceof ClientError, error.code].join();
  }`;
const OTHERS_PRINT = "proven,true,not-found";
/** Its end fails if the package has no types, and all is `any`. */
export const TYPED = `${IN_A_FUNCTION}${OTHER_ENTRIES.replace("(cause)", "(cause: any)")}
  // @ts-expect-error
  export const wrong = () => open(1);`;
export const STRICT = "--strict --target es2022 --lib es2022 --types node";

export async function writeFiles(cwd: string, files: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(cwd, name)), { recursive: true });
    await writeFile(join(cwd, name), text);
  }
}

/** Starts a server of Next.js on a free port. @returns a function that gets the text of a route. */
export async function serving(line: string, shell: Shell) {
  const told = start(line, { ...shell, env: { ...shell.env, ...NEXT_ENV, HOSTNAME: "127.0.0.1" } });
  const [, url] = await told(/Local: +(http:\S+)\s.*Ready in/s);
  return async (route: string) => (await fetch(`${url}/${route}`)).text();
}

/** Each tool works in a folder of its own, and finds the packages above it. */
export async function folderIn(project: Shell, name: string, files: Readonly<Record<string, string>>): Promise<Shell> {
  const cwd = join(project.cwd, name);
  await writeFiles(cwd, { "package.json": "{}", ...files });
  return { cwd, env: { ...project.env, PATH: `${project.cwd}/node_modules/.bin:${project.env.PATH}` } };
}

/** @param installed - A project with `sealane` and `TOOLS`. */
export function testUsersTools(installed: () => Shell): void {
  const folder = (name: string, files: Readonly<Record<string, string>>) => folderIn(installed(), name, files);

  /** Runs a bundle where it finds no package. */
  async function runAlone(shell: Shell, out: string, file: string): Promise<string> {
    const cwd = join(installed().cwd, "..", "alone");
    await rm(cwd, { recursive: true, force: true });
    await cp(join(shell.cwd, out), cwd, { recursive: true });
    return sh(`node ${file} 2>&1`, { cwd });
  }

  const sources = { "example.mjs": EXAMPLE, "main.mjs": IN_A_FUNCTION };
  const others = { "others.mjs": `${OTHER_ENTRIES}\nothers().then(console.log);` };

  test.each([
    ["esm", "example.mjs", "mjs"],
    ["cjs", "main.mjs", "cjs"],
  ])("esbuild bundles it as %s, without a warning about the example", async (format, source, extension) => {
    const shell = await folder(`esbuild-${format}`, { ...sources, ...others });
    const flags = `--bundle --platform=node --format=${format} --log-level=warning`;
    expect(await sh(`esbuild ${source} ${flags} --outfile=out/a.${extension} 2>&1`, shell)).toBe("");
    expect(await runAlone(shell, "out", `a.${extension}`)).toBe(PRINTED);
    const code = await readFile(join(shell.cwd, `out/a.${extension}`), "utf8");
    // Two lines ask whether a folder around a build of Next.js is a project. They read nothing.
    const lines = code.split("\n").filter((line) => /@aws-sdk|package\.json/.test(line));
    expect(lines.map((line) => line.replace(/^\s*(var )?/, "")).sort()).toEqual([
      expect.stringMatching(/PROJECT_FILES = \["package\.json"/),
      expect.stringMatching(/has\(\w+\)\("package\.json"\)/),
    ]);
    await sh(`esbuild others.mjs ${flags} --outfile=out/b.${extension}`, shell);
    expect(await runAlone(shell, "out", `b.${extension}`)).toBe(`${OTHERS_PRINT}\n`);
  });

  test.each([
    ["es", "example.mjs", "mjs"],
    ["cjs", "main.mjs", "cjs"],
  ])("Vite builds it as %s, with the package outside and inside", async (format, source, extension) => {
    const output = { format, entryFileNames: `a.${extension}`, chunkFileNames: `[hash].${extension}` };
    const config = (noExternal?: true) =>
      `export default ${JSON.stringify({ ssr: { noExternal }, build: { ssr: source, rolldownOptions: { output } } })};`;
    const shell = await folder(`vite-${format}`, {
      ...sources,
      "a.config.mjs": config(),
      "b.config.mjs": config(true),
    });
    await sh("vite build --config a.config.mjs && vite build --config b.config.mjs --outDir inside", shell);
    expect(await sh(`node dist/a.${extension} 2>&1`, shell)).toBe(PRINTED);
    expect(await runAlone(shell, "inside", `a.${extension}`)).toBe(PRINTED);
  });

  /** @param timers - The object of the test runner that has `useFakeTimers`. */
  const testsWith = (timers: string, imports: (code: string) => string) => ({
    "example.test.js": imports(`${IMPORT}
      async function example() { ${RETURNING} }
      test("plain", async () => expect(await example()).toBe(${JSON.stringify(PRINTED)}), 120_000);
      test("fake timers", async () => {
        ${timers}.useFakeTimers();
        expect(await example()).toBe(${JSON.stringify(PRINTED)});
      }, 120_000);`),
    "others.test.js": imports(`${OTHER_ENTRIES}
      test("others", async () => expect(await others()).toBe("${OTHERS_PRINT}"), 120_000);`),
  });

  test("Jest runs it, also with fake timers from the start", async () => {
    const required = (code: string) => code.replace(/import (\{.*?\}) from (".*?");/g, "const $1 = require($2);");
    const shell = await folder("jest", testsWith("jest", required));
    expect(await sh("jest 2>&1", shell)).toMatch(/Tests: +3 passed, 3 total/);
    const faked = `jest --fakeTimers='{"enableGlobally":true}' 2>&1`;
    expect(await sh(faked, shell)).toMatch(/Tests: +3 passed, 3 total/);
  });

  test("Vitest runs it, also with fake timers from the start", async () => {
    const vitest = 'import { expect, test, vi } from "vitest";';
    const shell = await folder("vitest", {
      ...testsWith("vi", (code) => vitest + code),
      "faked.mjs": 'export default { test: { setupFiles: ["setup.js"] } };',
      "setup.js": `${vitest} vi.useFakeTimers();`,
    });
    expect(await sh("vitest run", shell)).toMatch(/Tests +3 passed \(3\)/);
    expect(await sh("vitest run --config faked.mjs", shell)).toMatch(/Tests +3 passed \(3\)/);
  });

  test("a program that has both forms gets one ledger, and can tell its errors apart", async () => {
    const program = `
      import { createRequire } from "node:module";
      import * as module from "sealane";
      const required = createRequire(import.meta.url)("sealane");
      const [a, b] = await Promise.all([module.open("both"), required.open("both")]);
      await a.put("key", 1);
      await a.close();
      const error = await required.open("none", { create: false }).catch((cause) => cause);
      console.log((await b.get("key")).value, error.code, error instanceof module.FolderError);`;
    const shell = await folder("both", { "both.mjs": program });
    expect(await sh("node both.mjs 2>&1", shell)).toBe("1 no-ledger true\n");
    // Only without `require` of modules are there two copies.
    expect(await sh("node --no-experimental-require-module both.mjs 2>&1", shell)).toBe("1 no-ledger false\n");
  });
}
