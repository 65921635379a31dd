/**
 * Sealane on Windows' own Node.js, under Wine. That shows files, paths, locks, pipes, kills and
 * cmd. It cannot show the rights of accounts, PowerShell, or a power cut.
 */
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { expectCrowdLosesNothing } from "../../../packages/embedded/test/processes/crowd.js";
import {
  expectCopyIsApart,
  expectNobodyTakesOver,
  expectReleasesApart,
  expectTakeOverBesideBusyGuest,
  testStrangers,
} from "../../../packages/embedded/test/processes/holding.js";
import { userShell } from "../../../packages/wire/src/internal.js";
import { libraryOf } from "../../release-data/test/support.js";
import { ROOT, sh } from "./machine.js";
import { ANY_PORT } from "./new-user.js";
import { EXAMPLE, PRINTED } from "./users-tools.js";
import { installWindows, type Windows, windowsPath } from "./wine.js";

const dir = await mkdtemp(join(tmpdir(), "sealane-windows-"));
let windows: Windows;
const until = (read: () => Promise<string>) => expect.poll(read, { timeout: 120_000, interval: 200 });
/** The lines that a command has printed for its user to paste. */
const commandsIn = (text: string, start: RegExp) =>
  text.split("\n").filter((line) => /^ {2}\S/.test(line) && start.test(line.trim()));

beforeAll(async () => {
  windows = await installWindows(dir);
});
afterEach(() => windows.shutDown());
afterAll(() => rm(dir, { recursive: true, force: true, maxRetries: 10 }));

test("the README's example runs, and its folder is backed up and restored", async () => {
  await writeFile(join(windows.project, "example.mjs"), EXAMPLE);
  expect(await windows.run("node -p process.platform\nnode example.mjs")).toBe(`win32\n${PRINTED}`);
  expect((await readdir(join(windows.project, "ledger"))).filter((name) => /lock|occupant/.test(name))).toEqual([]);
  const told = await windows.run(`sealane backup backup --data-dir ledger
    sealane ledger recover-secrets backup --encryption-key ledger\\member0.encryption.private.pem --out secrets.json
    sealane restore backup --embedded --data-dir restored --secrets secrets.json --service-cert ledger\\service.pem
    sealane get 0000000001 --data-dir restored`);
  expect(told).toMatch(/has the rights of its folder.*\{"action":"invoice.approved","total":900\}\n$/s);
});

test("eight processes lose and double no write, while the holder is killed and suspended", () =>
  expectCrowdLosesNothing(windows));

test("nobody takes a folder from a suspended holder", () => expectNobodyTakesOver(windows, windows));

test("a busy guest keeps nobody from taking over", () => expectTakeOverBesideBusyGuest(windows));

test("a copy of an open folder does not lead to the holder of the original", () => expectCopyIsApart(windows));

testStrangers(() => windows);

test("a process of 0.4.0 and a new one never both hold a folder", async () => {
  const old = { ...windows, entry: (await libraryOf("0.4.0")).replace("file://", "file:///Z:") };
  await expectReleasesApart(old, windows, old);
  // 0.4.0 looks for a pipe whose name no holder has any more.
  await expectReleasesApart(windows, old, old, false);
});

test("cmd gives a program each quoted word and each variable as it was", async () => {
  const cmd = userShell({ platform: "win32", env: { PROMPT: "$P$G" } });
  const words = ["C:\\Ada Lovelace\\", '{"a":"b c\\"d"}', "R&D | <x> ^ (y)", "it's $5!", "a,b=c;d", ""];
  const [line] = cmd.setVariables({ PLACE: "C:\\R&D (old)\\a b" });
  await writeFile(
    join(windows.project, "words.mjs"),
    "const { env, argv } = process; console.log(JSON.stringify([env.PLACE, ...argv.slice(2)]))",
  );
  const printed = await windows.run(`${line}\nnode words.mjs ${words.map(cmd.word).join(" ")}`);
  expect(JSON.parse(printed)).toEqual(["C:\\R&D (old)\\a b", ...words]);
  const once = cmd.withVariable("PLACE", "C:\\R&D\\a b", "node words.mjs x");
  const both = await windows.run(`${once}& node words.mjs y`);
  expect(both.trim().split("\n").map(JSON.parse)).toEqual([
    ["C:\\R&D\\a b", "x"],
    [null, "y"],
  ]);
});

test("a node beside a virus scanner is killed, continues and is restored", async () => {
  await cp(join(ROOT, "tools/pack/test/virus-scanner.mjs"), join(dir, "scanner.mjs"));
  const scanned = `set NODE_OPTIONS=--import=file:///Z:${dir}/scanner.mjs\n`;
  const data = `"${windowsPath(join(dir, "Ada Lovelace ".repeat(6).trim(), "node"))}"`;
  const flags = `${ANY_PORT} --snapshot-every 4`;
  async function running(command: string) {
    const { output } = await windows.start(`${scanned}sealane ${command} ${flags}`);
    await until(output).toContain("service certificate:");
    return output;
  }
  const first = await running(`start --public --data-dir ${data}`);
  await until(first).toContain("sealane get");
  const pasted = commandsIn(await first(), /./).join("\n");
  const more = [..."abcdefgh"].map((key) => `sealane put ${key} 1`).join("\n");
  expect(await windows.run(`${pasted}\n${more}`)).toContain('{"name":"Vega"}\n');
  await expect(windows.run(`sealane start --data-dir ${data} ${flags}`)).rejects.toThrow("a node already runs in");
  await windows.shutDown();

  const get = async (output: () => Promise<string>, folder: string) =>
    windows.run(
      `sealane get h --url ${/clients: +(\S+)/.exec(await output())[1]} --service-cert ${folder}\\service.pem`,
    );
  expect(await get(await running(`start --data-dir ${data}`), data)).toBe("1\n");
  await windows.run(`${scanned}sealane backup node-backup --data-dir ${data}
    sealane ledger archive ${data} archive
    sealane ledger recover-secrets node-backup --encryption-key ${data}\\member0.encryption.private.pem --out node.json`);
  const from = `--secrets node.json --service-cert ${data}\\service.pem`;
  expect(await get(await running(`restore node-backup --data-dir node-restored ${from}`), "node-restored")).toBe("1\n");
});

test("`sealane init` leads to a proof on three nodes", async () => {
  const project = join(windows.project, "my-app");
  const page = await readFile(join(ROOT, "docs/start.md"), "utf8");
  await windows.run("sealane init my-app");
  // Wine 8 cannot load the native part of Vite, so Linux compiles the application.
  await sh("npm install --omit-lockfile-registry-resolved=false && npm run build && rm -r node_modules", {
    cwd: project,
  });
  const founded = await windows.run(`npm install\n${/^sealane found .*/m.exec(page)}`, project);
  const starts = commandsIn(founded, /^sealane start/);
  expect(starts).toHaveLength(3);
  const nodes = await Promise.all(starts.map((line) => windows.start(line, project)));
  for (const { output } of nodes) await until(output).toContain("service certificate:");
  const proving = `${commandsIn(founded, /^set /).join("\n")}
    set SEALANE_USER_API_KEY=service\\user.key
    sealane call PUT /invoices/1 "{""supplier"":""Vega"",""total"":900}"
    sealane proof get 1 --map invoices --out proof.json
    sealane verify proof.json`;
  expect(await windows.run(proving, project)).toMatch(/Value: .*"Vega".*\nMap: invoices\nCaller: ada\n/);
});
