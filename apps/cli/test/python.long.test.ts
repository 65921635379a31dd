/** `verify.py` gives the result, the level and the exit code of `sealane verify`. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { servicePem } from "../../../packages/ledger/test/fixture.js";
import { resigned, StampedLedger } from "../../../packages/ledger/test/stamped.js";
import { policyText, proofOf, world as receipts } from "../../../packages/ledger/test/witness-proof.js";
import { fileOf } from "../../../packages/receipt/test/exports.js";
import { packed } from "../../../packages/receipt/test/forge.js";
import { history, hour, identitiesUntil, SIGNERS } from "../../../packages/receipt/test/history.js";
import { typedRowKey } from "../../../packages/verify/src/keys/row-key.js";
import { evaluateInPython, verifyInPython } from "../../../packages/verify/test/python.js";
import { moment, since, until } from "../src/times.js";
import { storedKey } from "../src/values.js";
import { command } from "./fake-io.js";

const folder = mkdtempSync(join(tmpdir(), "sealane-python-"));
afterAll(() => rmSync(folder, { recursive: true }));
let count = 0;
function saved(content: string | Uint8Array, name = `${++count}`): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const world = await history();
const honest = (wanted: string, log?: typeof world.logs.true) =>
  packed(
    world.honest.find(({ name }) => name === `${wanted}, recorded`),
    SIGNERS.service,
    log,
  );
const proof = await honest("a past value");
const witnessProof = await proofOf(receipts.receipt(3).cose, [
  ["a", 1],
  ["b", 2],
]);
const orders = Object.assign(new StampedLedger(), { now: hour(0), recoveries: [] });
orders.write({ orders: { a: "1" } });
orders.now = hour(20);
const FILES = {
  proof,
  bundle: await honest("a change and its caller", world.logs.true),
  period: await honest("a period with callers", world.logs.true),
  recovery: await honest("a period with a recovery"),
  quiet: fileOf(orders.recordedPages("orders", hour(1), hour(9), "")),
  state: await honest("a state"),
  log: await honest("an audit log"),
  consistency: JSON.parse(proof).root.receipt,
  receipt: JSON.stringify(receipts.receipt(3).json),
  witnessProof,
  checkpoint: world.logs.true.note,
};
type Name = keyof typeof FILES;
type Case = readonly [label: string, words: readonly string[]];

const certificates = [saved(servicePem), saved(receipts.servicePem)];
const policy = saved(policyText("group two 2 a b c\nquorum two"), "policy");
const [identities, consistency] = [saved(identitiesUntil("3.999"), "identities"), saved(FILES.consistency, "root")];
const iso = (hours: number) => new Date(hour(hours)).toISOString();

function caseOf(name: Name, flags: readonly string[], content = FILES[name], label = ""): Case {
  const certificate = certificates[Number(name === "receipt" || name === "witnessProof")];
  return [`${name} ${label} ${JSON.stringify(flags)}`, [saved(content), "--service-cert", certificate, ...flags]];
}

/** @returns The outcomes. */
async function expectSame(cases: readonly Case[]): Promise<Set<string>> {
  const outcomeOf = ({ result = "unchecked", level, reason, exitCode }) =>
    [result, ...(reason === undefined && level ? [level] : []), exitCode].join(" ");
  const found = verifyInPython(
    cases.map(([, words]) => words),
    folder,
  );
  const differences = [];
  for (const [index, [label, words]] of cases.entries()) {
    const { code, out, err } = await command(["verify", ...words, "--json"]);
    const [ours, theirs] = [{ ...JSON.parse(out[0] ?? "{}"), exitCode: code }, found[index]].map(outcomeOf);
    if (ours !== theirs) differences.push(`${label}: ${ours} (${err.trim()}), but ${theirs} (${found[index].reason})`);
  }
  expect(differences).toEqual([]);
  return new Set(found.map(outcomeOf));
}

test("each option fits the same kinds of file", async () => {
  const options = [[], ["--list"], ["--policy", policy], ["--with", identities], ["--prefix="], ["--from", iso(1)]];
  const names = Object.keys(FILES);
  const outcomes = await expectSame(names.flatMap((name: Name) => options.map((flags) => caseOf(name, flags))));
  expect(outcomes).toEqual(
    new Set([
      "proven recorded 0",
      "proven witnessed 0",
      "limited recorded 1",
      "refused 1",
      "unchecked 1",
      "unchecked 2",
    ]),
  );
});

test("options that are empty, repeated or wrong have the same effect", async () => {
  const values = {
    ...{ key: "a1", map: "records", prefix: "a", log: "shop", table: "t", from: iso(1), to: iso(9), at: iso(1.5) },
    ...{ level: "recorded", policy, with: identities, "service-cert": certificates[0], "accept-recovery": "3.1" },
  };
  await expectSame([
    ...Object.entries(values).flatMap(([name, value]) =>
      [[""], ["--"], [value, `--${name}=${value}`]].map((words) => caseOf("proof", [`--${name}`, ...words])),
    ),
    ...[
      ["--from", iso(1), "--to", iso(1)],
      ["--with", policy],
      ["--with", identities, "--with", consistency],
      ["--with", saved(identitiesUntil("3.999").replace("3.999", "3.998"))],
      ["--level", "unconfirmed"],
      ["--ke", "a1"],
      ...[[], ["--map=records"], ["--map=m"], ["--table=t"]].flatMap((more) =>
        ["", "a\t", `{"hex":"${"61".repeat(200)}"}`].map((key) => [...more, "--key", key]),
      ),
      ...[receipts.servicePem + servicePem, JSON.stringify(servicePem), btoa(servicePem)].map((pem) => [
        "--service-cert",
        saved(pem),
      ]),
    ].map((flags) => caseOf("proof", flags)),
    ...["--log=shop", "--log=bank", "--map=audit", "--table=t", "--key=shop", `--at=${iso(9)}`].map((flag) =>
      caseOf("log", [flag]),
    ),
    caseOf("proof", ["--list"], proof.slice(0, 900), "cut off"),
    caseOf("proof", [], "", "empty"),
    caseOf("bundle", ["--policy", saved(policyText("group two +2 a b\nquorum two"))]),
    ["no evidence", [policy]],
    ["no certificate", [saved(proof), "--policy", identities]],
  ]);
});

test("a recovery passes only by the name that the command suggests", async () => {
  const { err } = await command(["verify", ...caseOf("recovery", [])[1]]);
  const [, name, transaction] = /--accept-recovery (([\d.]+)@\S+Z)/.exec(err);
  const outcomes = (...names) => expectSame(names.map((each) => caseOf("recovery", ["--accept-recovery", each])));
  expect(await outcomes(name, `2.1,${name}`)).toEqual(new Set(["proven recorded 0"]));
  const others = [transaction, "2.1", `${transaction}@2001-01-01T00:00:00.000Z`];
  expect(await outcomes(...others)).toEqual(new Set(["limited recorded 1"]));
  expect(await outcomes(`${transaction}@`, "2.0")).toEqual(new Set(["unchecked 2"]));
});

test("a file passes with two restores that have no write between them", async () => {
  const ledger = Object.assign(new StampedLedger(), { now: hour(0) });
  ledger
    .write({ records: { a: "1" } })
    .tick()
    .recover()
    .tick()
    .recover()
    .tick();
  const file = ledger.proof("records", "a");
  const { err } = await command(["verify", ...caseOf("proof", [], file)[1]]);
  const flags = /(--accept-recovery) (\S+Z,\S+Z)/.exec(err).slice(1);
  expect(await expectSame([caseOf("proof", flags, file)])).toEqual(new Set(["proven asserted 0"]));
});

test("a statement cannot take the place of the previous page's last transaction", async () => {
  const ledger = Object.assign(new StampedLedger(), { now: hour(2), recoveries: [] });
  ledger.write({ records: { a: "1" } }).now = hour(20);
  const [page] = ledger.pages("records", hour(1), hour(9));
  const { statement } = JSON.parse(ledger.recordedPages("records", hour(1), hour(9), "").at(-1));
  const { txId } = JSON.parse(page).transactions.at(-1);
  const split = (more) => {
    const first = { next: "1", root: undefined, recoveries: undefined };
    const last = { cursor: "1", transactions: [], ...more };
    const pages = [first, last].map((members) => resigned(page, (each) => Object.assign(each, members)));
    return [caseOf("period", [], fileOf(pages))];
  };
  expect(await expectSame(split({}))).toEqual(new Set(["proven asserted 0"]));
  expect(await expectSame(split({ statement: { ...statement, txId, hashes: [] } }))).toEqual(new Set(["refused 1"]));
});

const STAMP = '{"checkpoint":"","token":"AA==","path":[]}';
const withStamps = (stamps: string) => ['"checkpoint":', `"timestamps":${stamps},$&`] as const;
const edited = (name: Name, from: string | RegExp, to: string): Case =>
  caseOf(name, name === "witnessProof" ? ["--policy", policy] : [], FILES[name].replace(from, to), `${from} ${to}`);
const bundled = (member: string) => edited("proof", /.+/s, `{"format":"sealane/bundle/1",${member},"proof":$&}`);

test("both refuse a part that they cannot judge", async () => {
  const stamps = ["null", "[{}]", `[${STAMP.replace("AA==", "AA")}]`, `[${STAMP.replace("{", '{"more":1,')}]`];
  const outcomes = await expectSame([
    edited("period", "<header>", "$&All is well"),
    edited("state", "\n", "\u0085\n"),
    edited("state", /^\{"version":\d/m, '{"version":9'),
    edited("bundle", "bundle/1", "bundle/9"),
    edited("witnessProof", "@v1", "@v2"),
    edited("witnessProof", /$/, "— x AA==\n"),
    ...["version", "path"].map((name) => edited("period", `\n{"${name}"`, `\n{"more":1,"${name}"`)),
    ...["signature", "commit_evidence"].map((name) => edited("receipt", `"${name}"`, '"more":1,$&')),
    edited("period", /^\{"format":"sealane\/callers\/1"/m, '$&,"more":1'),
    ...['"more":1', '"table":"t"'].map((member) => edited("log", '"log":"shop"', `$&,${member}`)),
    edited("receipt", "{", '{"leaf":null,'),
    edited("receipt", /(,"is_signature_transaction":false)?\}$/, ',"is_signature_transaction":true}'),
    ...['"more":1', '"callers":null', '"paths":[]', '"timestamps":[]'].map(bundled),
    ...["ab".repeat(31), "ab".repeat(33), "AB".repeat(32)].map((salt) => bundled(`"salt":"${salt}"`)),
    ...stamps.flatMap((each) => [edited("bundle", ...withStamps(each)), edited("period", ...withStamps(each))]),
  ]);
  expect(outcomes).toEqual(new Set(["refused 1"]));
});

test("both pass time stamps that nobody has asked for, and Python says so", async () => {
  const cases = ["bundle", "period"].map((name: Name) => edited(name, ...withStamps(`[${STAMP}]`)));
  expect(await expectSame(cases)).toEqual(new Set(["proven recorded 0"]));
  for (const { notes } of verifyInPython(
    cases.map(([, words]) => words),
    folder,
  ))
    expect(notes.join()).toContain("time stamps, which were not checked");
});

function expectSameValues(expression: string, read: (text: string) => unknown, texts: readonly string[]): void {
  const found = evaluateInPython(expression, texts);
  const ours = (text: string) => {
    try {
      return read(text).valueOf();
    } catch {
      return null;
    }
  };
  expect(
    texts.filter((text, index) => found[index] !== ours(text)),
    expression,
  ).toEqual([]);
}

test("a date has the same meaning, or none", () => {
  const days =
    "2026-03-01|2026/3/1|20260301|2026-02-30|2026-W09-7|1969-12-31|9999-12-31|Sun, 1 March 2026|Mar 1, 2026|Sun Mar  1";
  const clocks =
    "|T17|T1705|t17:05| 24:00| 12:05\u202fAM| 13:05 pm|T23:59:60| 7:05:09,5|T17:05:09.99999| 17:05:09 2026";
  const zones = "|Z|-05|+1|+130|-05:30|+24:00| +0100 CET| GMT+0100 (CET)|+01:00[Europe/Paris]| UTC 2026| CST|+01:00:30";
  const texts = [
    ...days
      .split("|")
      .flatMap((day) => clocks.split("|").flatMap((clock) => zones.split("|").map((zone) => day + clock + zone))),
    ...["@1772323200", "1772323200", "2.17", "02.17", "2.0", "2147483648.1", "2026-03-0\u0661", "\ufeff2026-03-01\n"],
  ];
  expectSameValues("date(case)", since, texts);
  expectSameValues("end_date(case)", until, texts);
  expectSameValues("plain(date_or_transaction(case))", moment, texts);
});

test("the same texts are keys", () => {
  const characters = [...Array(0x3001).keys(), 0xd800, 0xfeff].map((code) => String.fromCodePoint(code));
  const texts = ["", ".", "..", "%2e", "%2E%2E", "😀".repeat(256), "a".repeat(257)];
  expectSameValues("typed_key(case).decode()", storedKey, [
    ...texts,
    ...characters.flatMap((each) => [each, `a${each}b`]),
  ]);
});

test("Python reads the key of a row as its event writes it", () => {
  const found = evaluateInPython("raw_members(case)", ['{"a": 1.50, "b": [1,2] ,"c":"x,}"}', "null"]);
  expect(found).toEqual([{ a: "1.50", b: "[1,2]", c: '"x,}"' }, {}]);
});

test("no two rows of a table are typed alike", () => {
  const rows = ['{"a":"x,y","b":"z"}', '{"a":"x","b":"y,z"}', '{"a":"x","b":1.50}', '{"a":"x,é","b":7}', '{"a":"x,y"}'];
  const typed = ['["x,y","z"]', '["x","y,z"]', "x,1.50", '["x,é","7"]', "x,y"];
  expect([rows.map(typedRowKey), evaluateInPython("typed_row_key(raw_members(case))", rows)]).toEqual([typed, typed]);
});
