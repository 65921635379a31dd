import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Command } from "commander";
import { beforeAll, expect, test } from "vitest";
import { addJoin } from "../src/commands/join.js";
import { readSettings } from "../src/settings.js";
import { command, FakeIo, ONE_LINE } from "./fake-io.js";

let dir = "";
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "sealane-settings-"));
  return () => rm(dir, { recursive: true });
});

async function file(text: string): Promise<string> {
  const path = join(dir, "node.yaml");
  await writeFile(path, text);
  return path;
}

function joinCommand(): Command {
  const program = new Command();
  addJoin(program, new FakeIo());
  return program.commands[0] ?? program;
}

test("the example has every setting, and is valid once its comments are taken away", async () => {
  const { out } = await command(["config", "example", "--join"]);
  expect(out).toContain("#data-dir: dir");
  expect(out.join("\n")).toContain("(SEALANE_DATA_DIR)");
  expect(out.join("\n")).toContain("\n#service-cert: file");
  const values = {
    "<host:port>": "127.0.0.1:1",
    "<duration>": "5s",
    "<n>": "5",
    "<percent>": "5",
    "<url>": "https://a:1",
    "<origin>": "https://a",
    "<level>": "info",
  };
  const lines = out.filter((line) => /^#[a-z]/.test(line)).map((line) => line.slice(1));
  const filled = lines.map((line) => {
    const [name, kind = ""] = line.split(": ");
    return `${name}: ${Reflect.get(values, `<${kind}>`) ?? kind}`;
  });
  const settings = await readSettings(joinCommand(), await file(filled.join("\n")));
  expect(settings.size).toBe(lines.length);
});

test.each([
  ["heartbeet: 5", 'has no setting "heartbeet"'],
  ["heartbeat: soon", "heartbeat: Expected a time"],
  ["log-json: maybe", "log-json: Expected true or false"],
  ["a: b: c", "is not valid YAML"],
  ["- a", 'must have lines such as "data-dir'],
])("%j is refused with a sentence", async (text, reason) => {
  const { code, err } = await command(["config", "check", await file(text)]);
  expect(code).toBe(2);
  expect(err).toMatch(ONE_LINE);
  expect(err).toContain(reason);
});

test("the command line wins over the environment, and the environment over the file", async () => {
  const config = await file("data-dir: /dev/null/file\nheartbeat: 5\n");
  const failed = async (args: readonly string[], env = {}): Promise<string> =>
    (await command(["start", "--node", "127.0.0.1:0", "--api", "127.0.0.1:0", ...args], "", env)).err;
  expect(await failed(["--config", config])).toContain("/dev/null/file");
  const env = { SEALANE_CONFIG: config, SEALANE_DATA_DIR: "/dev/null/variable" };
  expect(await failed([], env)).toContain("/dev/null/variable");
  expect(await failed(["--data-dir", "/dev/null/argument"], env)).toContain("/dev/null/argument");
  expect(await failed([], { SEALANE_HEARTBEAT: "soon" })).toContain("SEALANE_HEARTBEAT: Expected a time");
});
