/** `sealane append` reads what Python's csv module writes. */

import { execFileSync } from "node:child_process";
import { program } from "@sealane/test-support/programs";
import { expect, test } from "vitest";
import { command } from "./fake-io.js";

const TEXTS = ["Zoë 😀", 'a "b"', '"', "a,b;c\td", "two\r\nlines\n", " 007 ", "", "\\"];
const ROWS = TEXTS.map((text, index) => ({ id: `r${index}`, text }));
const SCRIPT = `
import csv, json, sys
writer = csv.DictWriter(sys.stdout, ["id", "text"], dialect=sys.argv[1], quoting=getattr(csv, sys.argv[2]))
writer.writeheader()
writer.writerows(json.load(sys.stdin))`;

test.each(["excel", "excel-tab", "unix"])("the dialect %s keeps each cell", async (dialect) => {
  for (const quoting of ["QUOTE_MINIMAL", "QUOTE_ALL"]) {
    const args = ["-X", "utf8", "-c", SCRIPT, dialect, quoting];
    const table = execFileSync(program("python3"), args, { input: JSON.stringify(ROWS), encoding: "utf8" });
    const { code, out } = await command(["append", "--dry-run"], table);
    expect({ code, rows: out.map((line) => JSON.parse(line).value) }).toEqual({ code: 0, rows: ROWS });
  }
});
