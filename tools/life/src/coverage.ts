/**
 * Finds what the manual describes or promises, and the test of a life leaves out. Each exception
 * has its reason here.
 */
import { OPERATIONS } from "./operations.js";
import { PROMISES } from "./promises/promises.js";
import { readTable } from "./table.js";

/** The pages in `docs` whose headings are the tasks of an operator. */
export const TASK_PAGES = ["operations.md", "planned-changes.md", "disasters.md"];

/** The headings of those pages that have no row in the table. */
const OTHER_TASKS: Readonly<Record<string, string>> = {
  "The examples": "It is no task.",
  "Found a service with three members": "Every life begins with it.",
  "Closed or public": "It is a choice at the founding. The test `closed` of the node tries each way to start.",
  "Watch it": "It changes nothing.",
};

/** The columns that check each promise in docs/guarantees.md, or why no column does. */
const PROMISED: Readonly<Record<string, readonly string[] | string>> = {
  "Committed writes stay": ["reads", "history"],
  "A bad disk loses no write": ["reads", "history", "copies"],
  "A service repairs itself": ["history", "copies", "backup"],
  "Reads are up to date": ["reads", "history"],
  "Appended records never change": ["events"],
  "A report tells erased details from lost ones": ["events"],
  "The history stays readable": ["history", "copies"],
  "No write has a time in the future": ["times"],
  "A reader that resumes misses nothing": ["readers"],
  "Changes can be proven": ["proofs", "exports", "time stamps"],
  "Kept files stay valid": ["kept files", "witnesses"],
  "A service is closed unless it is `--public`":
    "On real processes, the operator forgets `--app` with each command that starts a node.",
  "A served log keeps its time stamps, witnesses and backup":
    "A life runs an application of its own. The command's test `log-life` draws the lives of a log.",
  "Members can open the ledger": ["backup"],
  "A write in doubt is `undecided`": "It is about faults during one call. The simulations of the client cause those.",
  "The client's retries execute a write once": "It is about faults during one call, too.",
  "A condition is compare-and-set": "The gathered writes between the operations fail unless each version has lasted.",
  "Writes keep their order": "The gathered writes between the operations check it.",
  "A node without its files confirms nothing": "No operation does that. The tests of an embedded ledger do.",
  "Untrusted nodes get no secrets": "It needs an attacker. docs/spec/threats.md names its tests.",
  "Nodes come back by themselves": "The operations wait for it, so they fail without it.",
  "Damage is found": "No operation leaves damage behind. The tests of the ledger change every byte.",
  "Private maps are encrypted once": "It is about bytes, which no operation changes.",
  "Old copies reveal nothing": "No operation puts a copy back. The command's test `put-back` draws lives that do.",
  "A start destroys nothing": "It needs damaged directories, which the seeded test of the disk code makes.",
  "Secrets stay in private files": "The output of every test is searched for keys.",
};

export interface Pages {
  readonly guarantees: string;
  /** The text of docs/spec/life.md. */
  readonly specification: string;
  /** The text of each of `TASK_PAGES`, by its name. */
  readonly operations: Readonly<Record<string, string>>;
}

/** @returns one sentence for each thing that is missing. */
export function gapsIn({ guarantees, specification, operations }: Pages): string[] {
  const table = readTable(specification);
  const rows = [...table.keys()];
  const columns = [...(table.values().next().value?.cells.keys() ?? [])];
  const links = [...table.values()].map(({ link }) => link);
  const unlinked = Object.entries(operations).flatMap(([name, text]) =>
    [...text.matchAll(/^## (.+)$/gm)]
      .map(([, heading = ""]) => heading)
      .filter((task) => !links.includes(`../${name}#${anchorOf(task)}`)),
  );
  const promised = promisesIn(guarantees);
  const checking = Object.values(PROMISED).flatMap((each) => (typeof each === "string" ? [] : each));
  return [
    ...without(unlinked, Object.keys(OTHER_TASKS)).map((task) => `The task "${task}" needs a row, or an exception.`),
    ...without(Object.keys(OTHER_TASKS), unlinked).map((task) => `The task "${task}" needs no exception.`),
    ...without(rows, Object.keys(OPERATIONS)).map((row) => `The row "${row}" needs an operation.`),
    ...without(Object.keys(OPERATIONS), rows).map((name) => `The operation "${name}" needs a row.`),
    ...without(columns, Object.keys(PROMISES)).map((column) => `The column "${column}" needs a check.`),
    ...without(Object.keys(PROMISES), columns).map((name) => `The check "${name}" needs a column.`),
    ...without(promised, Object.keys(PROMISED)).map((text) => `The promise "${text}" needs a column, or an exception.`),
    ...without(Object.keys(PROMISED), promised).map((text) => `The page does not promise "${text}".`),
    ...without(checking, columns).map((column) => `The table has no column "${column}".`),
  ];
}

/** Each item of the list below "Promises" begins with its promise in bold. */
function promisesIn(guarantees: string): string[] {
  const section = guarantees.split(/^## /m).find((each) => each.startsWith("Promises\n")) ?? "";
  return [...section.matchAll(/^- (?:\*\*(.+?)[.,]?\*\*|(.+))/gm)].map(([, bold, plain]) =>
    (bold ?? plain ?? "").replace(/\[(.+?)\]\(.+?\)/g, "$1"),
  );
}

function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^a-z0-9 -]/g, "")
    .replaceAll(" ", "-");
}

function without(some: readonly string[], others: readonly string[]): string[] {
  return some.filter((each) => !others.includes(each));
}
