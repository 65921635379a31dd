import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { Command, type Option } from "commander";
import * as fc from "fast-check";
import { beforeAll, expect, test } from "vitest";
import { CliError } from "../src/cli-error.js";
import { addJoin } from "../src/commands/join.js";
import { readSettings, readVariables } from "../src/settings.js";
import { parseSettings } from "../src/settings-file.js";
import { command, FakeIo, ONE_LINE } from "./fake-io.js";

let dir = "";
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "sealane-settings-"));
  return () => rm(dir, { recursive: true });
});

async function file(text: string | Uint8Array): Promise<string> {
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
    "<version>": "1.2",
    "<level>": "info",
    "<kind>": "snp",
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
  ["data-dir:", "data-dir has no value"],
  ["data-dir: ~", "data-dir has no value"],
  ["data-dir: []", "data-dir has no value"],
  ['data-dir: ""', "data-dir is empty"],
  ["data-dir:\n  path: a", "data-dir is nested"],
  ["data-dir: {{ data_dir }}", "data-dir is nested, or a template"],
  ['data-dir: "{{ data_dir }}"', "data-dir has a placeholder"],
  ["data-dir: $HOME/a", "data-dir has a placeholder"],
  ["data-dir: [a, b]", "data-dir takes one value"],
  ["data-dir: a\ndata-dir: b", "data-dir is there twice"],
  ["data-dir: !vault a", "not valid YAML in line 1"],
  ["data-dir: a\n---\ndata-dir: b", "line 2: a second document"],
  ["data-dir: ~ada/a", "home of a user"],
  ["election-timeout: 5", "(5ms) must be at least 3 times --heartbeat (100ms)"],
  ["election-timeout: 3s\nheartbeat: 2s", "--election-timeout (3s) must be at least 3 times --heartbeat (2s)"],
  ["app: sealane/log\npublic: true", "Give only one of them"],
  ["web: 127.0.0.1:1", "needs all four"],
  ["api: 0.0.0.0:1", "Use --published-api"],
  ["api: 127.0.0.1:1\nnode: 127.0.0.1:1", "both use port 1"],
  ["member-encryption-key: a.pem", "for each --member-cert"],
  [`member-cert: [${"a,".repeat(1_025)}]`, "at most 1024 members"],
  ["- a", 'must have lines such as "data-dir'],
])("config check and start refuse the same settings, case %#", async (text, reason) => {
  const path = await file(text);
  const { code, err } = await command(["config", "check", path]);
  expect(await command(["start", "--data-dir", "/dev/null/a", "--config", path])).toEqual({ code, err, out: [] });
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

function byName(settings: Map<Option, unknown>): Record<string, unknown> {
  return Object.fromEntries([...settings].map(([option, value]) => [option.name(), value]));
}

test("paths stay as typed, and ~ is the home directory", async () => {
  const settings = await readSettings(joinCommand(), await file("data-dir: 01\napp: ~/app.js\nweb-key: 1.10"));
  expect(byName(settings)).toEqual({ "data-dir": "01", app: join(homedir(), "app.js"), "web-key": "1.10" });
  const { err } = await command(["join", "--url=https://127.0.0.1:1", "--data-dir=a", "--service-cert=~/no such.pem"]);
  expect(err).toContain(join(homedir(), "no such.pem"));
});

test("a variable turns on a switch, and an empty one is not set", () => {
  const env = {
    SEALANE_LOG_JSON: "true",
    SEALANE_APP: "",
    SEALANE_DATA_DIR: "",
    SEALANE_HEARTBEAT: "1s\r",
    SEALANE_LOG_LEVEL: "INFO",
  };
  expect(byName(readVariables(joinCommand(), env))).toEqual({
    "log-json": true,
    heartbeat: 1_000,
    "log-level": "info",
  });
});

test("no variable confirms a recovery", async () => {
  const { err } = await command(["recover", "--data-dir", "/dev/null/a"], "", { SEALANE_MAJORITY_IS_LOST: "true" });
  expect(err).toContain("--majority-is-lost is missing");
});

test("any way to write the same settings gives the same values", async () => {
  const lines = fc.tuple(
    fc.constantFrom(
      "data-dir: Zoë 1",
      "data-dir:   'Zoë 1'  # here",
      '"data-dir": "Zo\\u00eb 1"',
      "data-dir: >\n  Zoë\n  1",
    ),
    fc.constantFrom("heartbeat: 2000", "heartbeat: 2s", 'heartbeat: "2000"', "heartbeat: 2e3", "heartbeat: 2 seconds"),
    fc.constantFrom("log-json: true", "log-json: True", "log-json: yes", "\n# a comment\nlog-json: on"),
    fc.constantFrom("web-origin: https://a", "web-origin: [https://a]", "web-origin:\n- https://a"),
  );
  const encodings = fc.constantFrom(
    (text: string) => Buffer.from(text),
    (text: string) => Buffer.from(`\uFEFF---\n${text}`),
    (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le"),
    (text: string) => Buffer.from(text, "utf16le").swap16(),
  );
  const orders = lines.chain((each) => fc.shuffledSubarray(each, { minLength: each.length }));
  await fc.assert(
    fc.property(orders, fc.constantFrom("\n", "\r\n", "\r"), encodings, async (each, lineEnd, encode) => {
      const path = await file(encode(each.join("\n").replaceAll("\n", lineEnd)));
      const expected = { "data-dir": "Zoë 1", heartbeat: 2_000, "log-json": true, "web-origin": ["https://a"] };
      expect(byName(await readSettings(joinCommand(), path))).toEqual(expected);
    }),
    { numRuns: 50 },
  );
});

test("any text gives settings or a sentence", async () => {
  const unit = fc.constantFrom(...`a:-?[]{},#&*!|>'"%~ \t\n`, ": ", "- ", "a: ", "&a ", "*a", "!!binary ", "---\n");
  const check = (text: string): void => {
    try {
      parseSettings(text, "a.yaml");
    } catch (error) {
      expect(error).toBeInstanceOf(CliError);
    }
  };
  await fc.assert(fc.property(fc.string({ unit, maxLength: 20 }), check), { numRuns: 500 });
  for (const deep of ["[", "{a: ", "- ", "? "]) check(deep.repeat(50_000));
});

test("aliases work, and cannot multiply the work", () => {
  expect(parseSettings("api: &a x\nweb: *a", "a.yaml").get("web")).toEqual([{ typed: "x", meant: "x" }]);
  const names = Array.from({ length: 100 }, (_, index) => `n${index}: *list`);
  const text = [`list: &list [${"x,".repeat(100)}]`, ...names].join("\n");
  expect(() => parseSettings(text, "a.yaml")).toThrow("more than 4096 values");
});
