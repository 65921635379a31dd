/**
 * True files are edited and signed again. No false statement may get a level that its signer alone
 * cannot give, and the command, the pages and the verifier in Python must agree in every case.
 * `SEALANE_SEED` chooses other cases.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type AuditRow, LEVELS, parsePolicy, type Valid, verify } from "@sealane/verify";
import { USERS_MAP } from "@sealane/verify/parts";
import { formatTxId, fromUtf8 } from "@sealane/wire";
import { afterAll, beforeAll, expect, test } from "vitest";
import { command } from "../../../apps/cli/test/fake-io.js";
import { servicePem } from "../../ledger/test/fixture.js";
import { trust } from "../../ledger/test/stamped.js";
import { policyText, proofOf, world as receipts } from "../../ledger/test/witness-proof.js";
import { verifyInPython } from "../../verify/test/python.js";
import { isOwnViewer } from "../src/audit.js";
import { judge } from "../src/judge.js";
import { decide } from "../src/page/audit/decide.js";
import { coverWith, EDIT_NAMES, editMember, forge, packed, pickerOf } from "./forge.js";
import { ERASED, EVENTS, history, hour, identitiesUntil, LOST, SIGNERS } from "./history.js";

const SEED = Number(process.env.SEALANE_SEED ?? 20_260_301);
const CASES = 240;
const POLICY = policyText("group two 2 a b c\nquorum two");
const QUESTIONS = [
  { map: "records" },
  { key: "a1" },
  { prefix: "a" },
  { log: "shop" },
  { at: hour(3) },
  { since: hour(1) },
];
/** These edit the checkpoint and the paths, which nothing signs with a key of the service. */
const LATER_EDITS = [
  (file: string) => file.replace(/("paths?":\[+)"[^"]*",/, "$1"),
  (file: string) => file.replace(/("paths?":\[+)("[^"]*"),("[^"]*")/, "$1$3,$2"),
  (file: string) => file.replace(/^\{"path":.*\n/m, ""),
  (file: string) => file.replace(/(\\u2014|—) b [^\\]*\\n/, ""),
];

const world = await history();
const folder = mkdtempSync(join(tmpdir(), "sealane-agreement-"));
const cases: Awaited<ReturnType<typeof checked>>[] = [];
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function checked(evidence, { name, signer, file, options }) {
  const { policy, ...others } = options;
  const rows: AuditRow[] = [];
  const verdict = await verify(file, {
    ...trust,
    ...others,
    isKnownViewer: isOwnViewer,
    witnesses: policy && { policy: parsePolicy(policy) },
    onRows: (more) => void rows.push(...more),
  });
  return { name, evidence, signer, file, options, verdict, rows };
}

beforeAll(async () => {
  for (const evidence of world.honest) {
    const file = await packed(evidence, SIGNERS.service, world.logs.true);
    for (const options of [{}, { policy: POLICY }])
      cases.push(await checked(evidence, { name: evidence.name, signer: "service", file, options }));
  }
  const pick = pickerOf(SEED);
  // A thief of the former key, and operators who face a policy, need no edit for these lies.
  for (const evidence of world.all.filter(({ name }) => /old disk|fork/.test(name))) {
    for (const [signer, options] of [
      ["former", { identities: identitiesUntil("3.999") }],
      ["service", { policy: POLICY }],
    ] as const) {
      const lines = await forge(evidence, { edits: [], signer: SIGNERS[signer], pick, cover: () => undefined });
      const file = await packed({ ...evidence, lines }, SIGNERS[signer], world.logs[evidence.isFork ? "fork" : "true"]);
      cases.push(await checked(evidence, { name: `${evidence.name}; key of the ${signer}`, signer, file, options }));
    }
  }
  for (let index = 0; index < CASES; index++) {
    const evidence = pick(world.all);
    const signer = pick(["service", "service", "former", "stranger"]);
    const edits = pick([[], [pick(EDIT_NAMES)], [pick(EDIT_NAMES)], [pick(EDIT_NAMES), pick(EDIT_NAMES)]]);
    const own = evidence.isFork ? world.logs.fork : world.logs.true;
    const lines = await forge(evidence, { edits, signer: SIGNERS[signer], pick, cover: coverWith(own.leaves) });
    const hasPolicy = pick([true, false, false]);
    const log = pick([own, own, world.logs.true, hasPolicy ? own : undefined]);
    const laterEdit = pick([...Array(20).fill(String), ...LATER_EDITS]);
    const file = laterEdit(await packed({ ...evidence, lines }, SIGNERS[signer], log));
    // The current key signs a consistency receipt only for a root of the true ledger.
    const ofRoot = evidence.isFork ? world.honest[0] : evidence;
    const consistency = ofRoot.lines.map((line) => JSON.parse(line).root?.receipt).findLast(Boolean);
    const [identities, ended] = [identitiesUntil("3.999"), identitiesUntil("2.5")];
    const histories = [
      { identities },
      { identities },
      { consistency },
      { consistency, identities },
      { identities: ended },
    ];
    const options = {
      ...(hasPolicy && { policy: POLICY }),
      ...(signer !== "service" && pick([{}, ...histories])),
      ...pick([
        {},
        {},
        {},
        {},
        {},
        {},
        { level: pick(hasPolicy ? LEVELS.slice(1) : LEVELS.slice(1, 3)) },
        { asked: pick(QUESTIONS) },
      ]),
    };
    const name = `case ${index} of seed ${SEED}: ${evidence.name}; ${edits.join(" and ")}; key of the ${signer}; ${Object.keys(options)}`;
    cases.push(await checked(evidence, { name, signer, file, options }));
  }
}, 300_000);

const outcomeOf = ({ result, level }: { result: string; level?: string }) => [result, level].join(" ").trim();
const isValid = ({ verdict }) => verdict.error === undefined;

/** Compares all that a verdict states with the plain list of the true changes. */
function isTrue({ kind, facts, result }: Valid, rows: readonly AuditRow[]): boolean {
  const text = (bytes) => bytes && fromUtf8(bytes);
  const lineOf = (row) => row && [formatTxId(row.txId), row.time, row.caller, text(row.key), text(row.value)].join();
  const ofMap = world.changes.filter(({ map }) => map === facts.map);
  const ofPrefix = ofMap.filter(({ key }) => text(key).startsWith(text(facts.prefix)));
  const hasTrueUser = ({ user, caller, txId }) => {
    const own = world.changes.filter(({ map, key }) => map === USERS_MAP && text(key) === caller);
    const record = own.findLast((change) => change.txId.seqno < txId.seqno);
    return user === undefined || `${user?.roles}` === `${record && JSON.parse(text(record.value)).roles}`;
  };
  const hidesRecovery = (from: number, to: number) => result === "proven" && from <= LOST[1] && to > LOST[0];
  if (kind === "proof") {
    const { at = { time: facts.issuedAt - 1 }, change, user } = facts;
    const isIn = ({ time, txId }) => ("time" in at ? time <= at.time : txId.seqno <= at.txId.seqno);
    const last = ofMap.findLast((each) => text(each.key) === text(facts.key) && isIn(each));
    const isDoubtful = facts.recoveries !== undefined && "time" in at && hidesRecovery(last?.time ?? 0, at.time);
    return lineOf(last) === lineOf(change) && !isDoubtful && (!change || hasTrueUser({ ...change, user }));
  }
  if (kind === "state-file") {
    const past = ofPrefix.filter(({ time }) => time <= facts.at);
    const live = past.filter((each) => each.value && each === past.findLast(({ key }) => text(key) === text(each.key)));
    return `${live.map(lineOf)}` === `${rows.map(lineOf)}` && rows.every(hasTrueUser);
  }
  const until = facts.isOver ? facts.until : facts.issuedAt;
  const inside = ofPrefix.filter(({ time }) => facts.since <= time && time < until);
  if (facts.recoveries !== undefined && hidesRecovery(facts.since, until)) return false;
  if (facts.events === undefined) return `${inside.map(lineOf)}` === `${rows.map(lineOf)}` && rows.every(hasTrueUser);
  const batches = inside.filter(({ key }) => text(key) === facts.events.log);
  const count = batches.flatMap(({ value }) => JSON.parse(text(value)).digests).length;
  const isRight = ({ key, value, absent }) =>
    absent === "erased" ? +text(key) === ERASED : text(value) === EVENTS[+text(key) - 1];
  return rows.length === count && rows.every(isRight);
}

test("each true file passes, and one with a statement is witnessed", () => {
  for (const { name, verdict, rows, options } of cases.slice(0, 2 * world.honest.length)) {
    if (name.endsWith("recorded")) expect(verdict.level, name).toBe(options.policy ? "witnessed" : "recorded");
    else if (!options.policy) expect(verdict.level, name).toMatch(/asserted|recorded/);
    if (verdict.error === undefined) expect(isTrue(verdict, rows), name).toBe(true);
  }
});

test("no false statement gets a level that its signer alone cannot give", () => {
  const lies = cases.filter((each) => isValid(each) && !isTrue(each.verdict, each.rows));
  for (const { name, signer, evidence, verdict, options } of lies) {
    // Only a second ledger lets the operators record a lie.
    const ofService = evidence.isFork ? "recorded" : "asserted";
    const allowed = LEVELS.slice(0, LEVELS.indexOf(signer === "service" ? ofService : "unconfirmed") + 1);
    expect.soft(options.policy ? [] : allowed, name).toContain(verdict.level);
  }
  // The forger succeeds as far as the rules allow, so the cases do reach the rules.
  expect(new Set(lies.map(({ verdict }) => verdict.level))).toEqual(new Set(LEVELS.slice(0, 3)));
});

test("the pages agree, and are green only for what the ledger holds", { timeout: 300_000 }, async () => {
  const forPages = cases.filter(({ options }) => Object.keys(options).every((name) => name === "policy"));
  for (const { name, evidence, file, options, verdict } of forPages) {
    const policy = options.policy && { name: "policy.txt", content: options.policy };
    const shown = evidence.isProof
      ? await judge(() => ({ receipt: file }), servicePem, options.policy)
      : await decide(file, { carried: "", certificate: { name: "service.pem", content: servicePem }, policy });
    const isGreen = verdict.result === "proven" && verdict.level !== "asserted";
    expect.soft(shown.tone === "good", name).toBe(isGreen);
    if ("result" in shown) expect.soft(outcomeOf(shown), name).toBe(outcomeOf(verdict));
    else if (shown.holds)
      expect.soft([shown.isWhole, shown.level], name).toEqual([verdict.result === "proven", verdict.level]);
    else expect.soft(verdict.error, name).toBeDefined();
  }
});

let files = 0;
function saved(content: string | Uint8Array): string {
  const path = join(folder, `${++files}`);
  writeFileSync(path, content);
  return path;
}

function argumentsOf({ file, options: { asked = {}, level, ...others } }, certificate: string): string[] {
  const flags = { since: "--from", policy: "--policy", consistency: "--with", identities: "--with" };
  return [
    ...[saved(file), "--service-cert", certificate, ...(level ? ["--level", level] : [])],
    ...Object.entries(others).flatMap(([name, content]) => [flags[name], saved(content)]),
    ...Object.entries(asked).flatMap(([name, value]) => [
      flags[name] ?? `--${name}`,
      typeof value === "number" ? new Date(value).toISOString() : value,
    ]),
  ];
}

/** Returns the result, the level of a valid file, and the exit code. */
async function commandOutcome(words: readonly string[]): Promise<string> {
  const { code, out } = await command(["verify", ...words, "--json"]);
  const { result = "unchecked", level, reason } = JSON.parse(out[0] ?? "{}");
  return `${outcomeOf({ result, level: reason === undefined ? level : undefined })} ${code}`;
}

const EXIT_CODES = { proven: 0, limited: 1, refused: 1, unchecked: 1 };
const withExitCode = (verdict) => `${outcomeOf(verdict)} ${verdict.exitCode ?? EXIT_CODES[verdict.result]}`;

test("the command agrees", { timeout: 300_000 }, async () => {
  const certificate = saved(servicePem);
  // The command takes one `--with`.
  for (const each of cases.filter(({ options }) => !(options.consistency && options.identities)))
    expect.soft(await commandOutcome(argumentsOf(each, certificate)), each.name).toBe(withExitCode(each.verdict));
});

test("the verifier in Python agrees", { timeout: 300_000 }, () => {
  const certificate = saved(servicePem);
  const found = verifyInPython(
    cases.map((each) => [...argumentsOf(each, certificate), ...(each.evidence.isProof ? [] : ["--list"])]),
    folder,
  );
  for (const [index, { name, verdict, rows }] of cases.entries()) {
    const reasons = `${name}\n${verdict.reason}\n${found[index].reason}`;
    expect.soft(withExitCode(found[index]), reasons).toBe(withExitCode(verdict));
    if (verdict.error !== undefined || found[index].reason !== undefined) continue;
    expect
      .soft(
        found[index].rows.map(({ txId, user }) => [txId, user?.roles]),
        name,
      )
      .toEqual(rows.map(({ txId, user }) => [formatTxId(txId), user?.roles]));
  }
});

test("both agree on edited receipts, witness proofs and checkpoints", async () => {
  const pick = pickerOf(SEED);
  const { json, cose } = receipts.receipt(3);
  const proof = await proofOf(cose, [
    ["a", 1],
    ["b", 2],
    ["c", 3],
  ]);
  const editedJson = () => {
    const copy = structuredClone(json);
    editMember(copy, pick);
    return JSON.stringify(copy);
  };
  const editedLines = (text: string) => {
    const lines = text.split("\n");
    const at = pick([...lines.keys()]);
    return lines.toSpliced(at, 1, ...pick([[], [lines[at], lines[at]], [pick(lines)]])).join("\n");
  };
  const note = proof.slice(proof.indexOf("\n\n") + 2);
  const options = { policy: POLICY };
  const edited = [
    ...[JSON.stringify(json), JSON.stringify(receipts.receipt(5).json), cose].map((file) => ({ file, options: {} })),
    ...[proof, note].map((file) => ({ file, options })),
    ...Array.from({ length: CASES / 10 }, () => [
      { file: editedJson(), options: {} },
      { file: editedLines(pick([proof, note])), options },
    ]).flat(),
  ];
  const certificate = saved(receipts.servicePem);
  const all = edited.map((each) => argumentsOf(each, certificate));
  const found = verifyInPython(all, folder).map(withExitCode);
  const [recorded, witnessed] = ["proven recorded 0", "proven witnessed 0"];
  expect(found.slice(0, 5)).toEqual([recorded, "limited unconfirmed 1", recorded, witnessed, witnessed]);
  for (const [index, words] of all.entries())
    expect.soft(found[index], `${edited[index].file}`).toBe(await commandOutcome(words));
}, 300_000);
