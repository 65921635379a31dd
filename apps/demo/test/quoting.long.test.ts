/** The commands that the page shows keep hostile paths and values as they are. */
import { execFileSync, spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { type CommandTarget, joinCommands, writeCommands } from "../src/page/commands.js";

const SHELLS = ["dash", "bash"].filter((shell) => spawnSync(shell, ["-c", "true"]).status === 0);
const certificateFile = `/Ada's "files"/$(echo x) \\n\n/service.pem`;
const value = { note: "one\ntwo \\c 'three' $HOME \u009b\u202e" };
const node = { apiUrl: "https://127.0.0.1:1", dataDir: "", pid: 0, id: "a" };
const target = { certificateFile, node } as CommandTarget;
const { curl, sealane, typescript } = writeCommands(target, "Zoë's $(key)-1", value);

test.each(SHELLS)("in %s", (shell) => {
  const programs = `curl() { printf '%s\\0' "$@"; }; npx() { cat; printf '\\0%s' "$@"; };`;
  const words = (command: string) => execFileSync(shell, ["-c", programs + command], { encoding: "utf8" }).split("\0");
  const sent = words(curl);
  expect(sent[1]).toBe(certificateFile);
  expect(JSON.parse(sent[7] ?? "")).toEqual({ value });
  expect(decodeURIComponent(sent[8] ?? "")).toBe(`${node.apiUrl}/records/Zoë's $(key)-1`);
  const [input = "", ...args] = words(sealane);
  expect(JSON.parse(input)).toEqual(value);
  expect(args).toEqual(expect.arrayContaining([certificateFile, "--prefix=Zoë's $(key)"]));
});

test("in a program", async () => {
  const seen: unknown[] = [];
  const note = (...args: unknown[]) => seen.push(args);
  const body = typescript.replace(/^import .*$/gm, "");
  const run = new Function("readFile", "connect", "console", `return (async () => {${body}})()`);
  await run(note, () => ({ put: note, close() {} }), { log() {} });
  expect(seen).toEqual([
    [certificateFile, "utf8"],
    ["Zoë's $(key)-1", value],
  ]);
  expect(joinCommands(target).typescript).toContain(`readFile(${JSON.stringify(certificateFile)},`);
});
