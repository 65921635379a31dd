/** The examples of the specification are true, and have the levels that their text names. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parsePolicy, verify } from "../src/index.js";
import { auditFileEnd, auditFilePage, DATA_START, firstLine, parseStatement } from "../src/parts.js";
import { python, SCRIPT, verifyInPython } from "./python.js";

const text = readFileSync(new URL("../../../docs/spec/proof-examples.md", import.meta.url), "utf8");
const sections = [...text.matchAll(/^## (.*)\n([^#]*?)```\w+\n([^`]*)```/gm)].map(([, name, words, block]) => ({
  name,
  block,
  level: /level is `(\w+)`/.exec(words)?.[1],
}));
const blockOf = (wanted: string) => sections.find(({ name }) => name === wanted).block;
const [serviceCertificate, policy] = [blockOf("The certificate"), blockOf("The policy")];

const VIEWER = "<!doctype html>";

/** A page of an export or a state is checked inside a report. */
function fileOf(block: string): string {
  if (block.startsWith("{") && /"format": ?"sealane\/(export|state)/.test(block))
    return fileOf(`${DATA_START}\n${firstLine(serviceCertificate)}${auditFilePage(block)}${auditFileEnd()}`);
  return block.startsWith(DATA_START) ? `${VIEWER}\n${block}` : block;
}

const examples = sections.flatMap(({ name, block, level }) => (level ? [{ name, level, file: fileOf(block) }] : []));

test("the text has an example of each format", () => {
  expect(examples).toHaveLength(6);
  const statement = blockOf("A statement").trim();
  expect(JSON.parse(blockOf("A proof of version 2")).statement.text).toBe(statement);
  expect(parseStatement(statement)).toMatchObject({ type: "key", change: 2 });
});

test.each(examples)("$name is $level", async ({ file, level }) => {
  const witnesses = level === "witnessed" ? { policy: parsePolicy(policy) } : undefined;
  expect(await verify(file, { serviceCertificate, witnesses })).toMatchObject({ result: "proven", level });
});

test.each(examples)("$name is limited for a reader whose time is earlier than the ledger's", async ({ file }) => {
  const verdict = await verify(file, { serviceCertificate, now: Date.UTC(2020, 0, 1) });
  expect(verdict).toMatchObject({ result: "limited", title: expect.stringContaining("the ledger's time is ahead") });
});

/** Saves the files, and checks each with these arguments. */
function inPython(
  cases: readonly (readonly [file: string | Buffer, ...flags: string[]])[],
  ownPolicy = policy,
  certificate = serviceCertificate,
) {
  const folder = mkdtempSync(join(tmpdir(), "sealane-examples-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "service.pem"), certificate);
  writeFileSync(join(folder, "policy.txt"), ownPolicy);
  for (const [index, [file]] of cases.entries()) writeFileSync(join(folder, `${index}`), file);
  const all = cases.map(([, ...flags], index) => [`${index}`, "--service-cert", "service.pem", ...flags]);
  return verifyInPython(all, folder, VIEWER);
}

test("Python gives the same levels, however a file was saved, until a value changes", () => {
  const cases = examples.flatMap(({ file, level }) => {
    const flags = level === "witnessed" ? ["--policy", "policy.txt"] : [];
    const forms = [
      file,
      Buffer.from(`\uFEFF${file.replaceAll("\n", "\r\n")}`, "utf16le"),
      file.replace('"100"', '"900"'),
    ];
    return forms.map((form) => [form, ...flags] as const);
  });
  const outcomes = examples.flatMap(({ level }) => [`proven ${level} 0`, `proven ${level} 0`, "refused undefined 1"]);
  expect(inPython(cases).map(({ result, level, exitCode }) => `${result} ${level} ${exitCode}`)).toEqual(outcomes);
});

test("Python reads a day as the command does, and refuses another question", () => {
  const [, proof, period, state] = examples.map(({ file }) => file);
  const found = inPython([
    [period, "--map", "records", "--from", "2026-03-01", "--to", "2026-03-31", "--list"],
    [state, "--at", "2026-03-31"],
    [proof, "--key", "invoice-1", "--at", "2026-04-01T01:59:59.999+02:00"],
    [period, "--to", "2026-04-01"],
    [period, "--prefix", "invoice"],
    [proof, "--key", "invoice-1\u200b"],
    [examples[0].file, "--level", "recorded"],
  ]);
  expect(found.map(({ ok }) => ok)).toEqual([true, true, true, false, false, false, false]);
  const row = { time: "2026-03-01T09:30:00.000Z", txId: "2.2", caller: "ada", key: "invoice-1", value: "100" };
  expect([found[0].rows, found[2].change]).toEqual([[row], row]);
});

test("in both verifiers, an end without a start asks for everything from the beginning", async () => {
  const march = examples[2].file;
  const until = Date.UTC(2026, 3, 1);
  const verdicts = [
    await verify(march, { serviceCertificate, asked: { until } }),
    ...inPython([[march, "--to", "2026-03-31"]]),
  ];
  const reason = expect.stringMatching(/its start is 2026-03-01.*--from/);
  expect(verdicts).toMatchObject(Array(2).fill({ result: "refused", reason }));
});

test("the proof of version 3 answers only its own question", async () => {
  const [file, certificate] = [blockOf("A proof of version 3"), blockOf("The certificate of that ledger")];
  const questions = [{ map: "orders", key: "8" }, { map: "orders", key: '"8"' }, { key: "8" }];
  const flagsOf = (asked) => Object.entries(asked).map(([name, value]) => `--${name}=${value}`);
  const cases = questions.map((asked) => [file, ...flagsOf(asked)] as const);
  const ours = await Promise.all(questions.map((asked) => verify(file, { serviceCertificate: certificate, asked })));
  for (const verdicts of [ours, inPython(cases, policy, certificate)])
    expect(verdicts.map(({ result }) => result)).toEqual(["proven", "refused", "refused"]);
});

test("both verifiers skip blanks at line ends, and read a policy whose lines end with CR", async () => {
  const witnessed = examples.find(({ level }) => level === "witnessed");
  const files = [...examples.map(({ file }) => file), JSON.parse(witnessed.file).checkpoint].map((file) =>
    file.replaceAll("\n", " \t\n"),
  );
  const withCr = policy.replaceAll("\n", "\r");
  const levels = [...examples.map(({ level }) => level), "witnessed"];
  for (const [index, file] of files.entries()) {
    const witnesses = levels[index] === "witnessed" ? { policy: parsePolicy(withCr) } : undefined;
    expect(await verify(file, { serviceCertificate, witnesses })).toMatchObject({ level: levels[index] });
  }
  const cases = files.map(
    (file, at) => [file, ...(levels[at] === "witnessed" ? ["--policy", "policy.txt"] : [])] as const,
  );
  expect(inPython(cases, withCr).map(({ level }) => level)).toEqual(levels);
});

test.each([
  ["any", 0x06, "proven"],
  ["any", 0x7e, "proven"],
  ["all", 0x06, "refused"],
])(
  "with a quorum of %s, both verifiers name a witness of the type %i, and do not count it",
  async (count, type, result) => {
    const { file } = examples.find(({ level }) => level === "witnessed");
    const key = `pq.example+0a0b0c0d+${Buffer.concat([Buffer.of(type), Buffer.alloc(1_312, 7)]).toString("base64")}`;
    const wider = policy.replace(/^quorum (.*)$/m, `witness newer ${key}\ngroup both ${count} $1 newer\nquorum both`);
    const verdict = await verify(file, { serviceCertificate, witnesses: { policy: parsePolicy(wider) } });
    const said = [verdict.error ? verdict.reason : verdict.parts.map((part) => part.text).join()];
    expect(verdict.result).toBe(result);
    for (const other of inPython([[file, "--policy", "policy.txt"]], wider)) {
      expect(other.result).toBe(result);
      said.push(other.reason ?? other.notes.join());
    }
    for (const words of said) expect(words).toMatch(/newer.*not Ed25519|not Ed25519.*newer/);
  },
);

test.runIf(process.platform === "linux")("Python fails with one line on a full disk", () => {
  const words = ["-c", 'exec "$@" > /dev/full', "sh", python, "-B", SCRIPT, "missing.json"];
  const { status, stderr } = spawnSync("sh", words, { encoding: "utf8" });
  expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringMatching(/^The output is incomplete.*\n$/) });
});

test("the export of version 4 has two events without a gap", async () => {
  const [file, certificate] = [
    fileOf(blockOf("An export of version 4")),
    blockOf("The certificate of the third ledger"),
  ];
  const verdicts = [
    await verify(file, { serviceCertificate: certificate }),
    ...inPython([[file]], policy, certificate),
  ];
  const title = expect.stringContaining("events 1 to 2, without a gap");
  expect(verdicts).toMatchObject(Array(2).fill({ result: "proven", level: "recorded", title }));
});
