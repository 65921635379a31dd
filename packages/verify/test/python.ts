/** Runs the verifier in Python. One process takes all cases, because starting it costs the most. */

import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { program } from "@sealane/test-support/programs";

export const SCRIPT = fileURLToPath(new URL("../verify.py", import.meta.url));

export const python = program("python3");

/** It adds the viewer of the test's files, so a stale digest in the script fails only one test. */
const LOAD = `
import contextlib, io, json, runpy, sys
script = runpy.run_path(sys.argv[1])
script["VIEWERS"].append(sys.argv[2])
`;
const DRIVER = `
for arguments in json.load(sys.stdin):
    with contextlib.redirect_stdout(io.StringIO()) as printed, contextlib.redirect_stderr(io.StringIO()) as said:
        try:
            code = script["main"]([*arguments, "--json"])
        except SystemExit as usage:
            code = usage.code
            print(json.dumps({"result": "unchecked", "reason": said.getvalue().splitlines()[-1]}))
    verdict, *rows = map(json.loads, printed.getvalue().splitlines())
    print(json.dumps({**verdict, "exitCode": code, "rows": rows}))
`;

function wordsFor(code: string, viewer?: string): string[] {
  const page = viewer ?? readFileSync(new URL("../../receipt/dist/audit.html", import.meta.url));
  return ["-B", "-c", LOAD + code, SCRIPT, createHash("sha256").update(page).digest("hex")];
}

/** Runs the script once, with exactly these arguments. */
export function runPython(words: readonly string[]) {
  const all = [...wordsFor('sys.exit(script["main"](sys.argv[3:]))'), ...words];
  return spawnSync(python, all, { encoding: "utf8", timeout: 120_000 });
}

/**
 * Returns what `--json` prints for each list of arguments, with its `exitCode` and its `rows`.
 * @param viewer - What the files have in the place of the built viewer.
 */
export function verifyInPython(cases: readonly (readonly string[])[], cwd: string, viewer?: string) {
  return linesOf(wordsFor(DRIVER, viewer), cases, cwd);
}

/** Evaluates an expression in the script's names for each `case`. A failure gives null. */
export function evaluateInPython(expression: string, cases: readonly unknown[]) {
  const code = `
work = eval("lambda case: " + sys.argv[3], script)
for case in json.load(sys.stdin):
    print(json.dumps(script["attempt"](work, case)))`;
  return linesOf([...wordsFor(code, ""), expression], cases);
}

function linesOf(words: readonly string[], cases: readonly unknown[], cwd?: string) {
  const options = { input: JSON.stringify(cases), cwd, encoding: "utf8", maxBuffer: 1e8, timeout: 120_000 } as const;
  const printed = execFileSync(python, words, options);
  return printed
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
}
