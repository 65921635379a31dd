/** Runs the verifier in Python. One process takes all cases, because starting it costs the most. */

import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { program } from "@sealane/tidy/programs";

export const SCRIPT = fileURLToPath(new URL("../verify.py", import.meta.url));

export const python = program("python3");

const DRIVER = `
import contextlib, io, json, runpy, sys
main = runpy.run_path(sys.argv[1])["main"]
for arguments in json.load(sys.stdin):
    with contextlib.redirect_stdout(io.StringIO()) as printed:
        code = main([*arguments, "--json"])
    verdict, *rows = map(json.loads, printed.getvalue().splitlines())
    print(json.dumps({**verdict, "exitCode": code, "rows": rows}))
`;

/** Returns what `--json` prints for each list of arguments, with its `exitCode` and its `rows`. */
export function verifyInPython(cases: readonly (readonly string[])[], cwd: string) {
  const options = { input: JSON.stringify(cases), cwd, encoding: "utf8", maxBuffer: 1e8, timeout: 120_000 } as const;
  const printed = execFileSync(python, ["-B", "-c", DRIVER, SCRIPT], options);
  return printed
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
}
