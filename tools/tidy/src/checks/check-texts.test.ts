import { expect, test } from "vitest";
import { checkCitations, checkLinks, checkWidth } from "./check-texts.js";

const SPEC: [string, string] = ["docs/spec/ledger.md", "# Ledger\n\n## 3. Entries\n\n### 3.2 Header\n\nSee §3.\n"];
const SOURCE = "packages/ledger/src/entry.ts";

test.each([
  "// docs/spec/ledger.md §3.2: the header comes first.",
  "// The header comes first (docs/spec/ledger.md §3 and §3.2).",
  "/**\n * The header is in docs/spec/ledger.md\n * §3.2.\n */",
  "// RFC 5280 §4.1.2.5: the time is UTC.",
])("%j leads somewhere", (text) => {
  expect(checkCitations(new Map([SPEC, [SOURCE, text]]))).toEqual([]);
});

test.each([
  ["// §3.2: the header comes first.", "of which text?"],
  ["// docs/spec/ledger.md §3.3: the header comes first.", "has no §3.3"],
  ["// docs/spec/ledger.md §3 and §4", "has no §4"],
  ["// docs/spec/tree.md §3", "there is no document"],
])("%j leads nowhere", (text, violation) => {
  expect(checkCitations(new Map([SPEC, [SOURCE, text]]))).toEqual([expect.stringContaining(violation)]);
});

test("links lead to files and headings that exist", () => {
  const links = "[a](docs/spec/ledger.md#32-header) [b](docs/spec/ledger.md#33) [c](gone.md) [d](https://example.com)";
  const text = `${links}\n<source srcset="./gone.webp" /><img src="docs/spec/ledger.md" />`;
  const files = new Map([SPEC, ["README.md", text]]);
  expect(checkLinks(files, (path) => files.has(path))).toEqual([
    "README.md: docs/spec/ledger.md#33 names no heading",
    "README.md: gone.md leads nowhere",
    "README.md: ./gone.webp leads nowhere",
  ]);
});

test("paths that comments name exist", () => {
  const files = new Map([SPEC, [SOURCE, "// docs/spec/ledger.md, docs/tree.md"]]);
  expect(checkLinks(files, (path) => files.has(path))).toEqual([`${SOURCE}: there is no docs/tree.md`]);
});

test("wide comments and prose are found, wide code and tables are not", () => {
  const wide = "word ".repeat(25);
  const files = new Map([
    [SOURCE, `// ${wide}\nconst text = "${wide}";`],
    ["README.md", `${wide}\n| ${wide} |\n\`\`\`\n${wide}\n\`\`\`\n`],
  ]);
  expect(checkWidth(files)).toEqual([`${SOURCE}:1: 128 columns`, "README.md:1: 125 columns"]);
});
