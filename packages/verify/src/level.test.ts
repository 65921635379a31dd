import { utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { servicePem } from "../../ledger/test/fixture.js";
import { resigned, StampedLedger } from "../../ledger/test/stamped.js";
import { logOf, signerOf } from "../../ledger/test/witness.js";
import { log, optionsFor } from "../../ledger/test/witness-proof.js";
import { CALLERS_LINE } from "./audit-file/file-check.js";
import { auditFileEnd, auditFilePage, DATA_START, firstLine } from "./audit-file/lines.js";
import { bundleText } from "./proof/bundle.js";
import { USERS_MAP } from "./proof/callers.js";
import { verify } from "./verify.js";
import { visibleText } from "./visible-text.js";
import { addWitnesses } from "./witness/add-witnesses.js";
import { cosign, signCheckpoint } from "./witness/checkpoint.js";

const YEAR_MS = 365 * 86_400_000;
const trust = { serviceCertificate: servicePem };
const demand = { ...trust, witnesses: { policy: optionsFor("quorum a").policy } };
const html = (lines) =>
  `<!doctype html>\n${DATA_START}\n${firstLine(servicePem, { version: 2 })}${lines.map(auditFilePage).join("")}${auditFileEnd()}`;
const user = (role) => ({ [USERS_MAP]: { ada: JSON.stringify({ roles: [role], credentials: [] }) } });

/** The disk was copied after the first invoice. Then the map has been quiet for a year. */
function story(isOldDisk = false) {
  const ledger = new StampedLedger();
  ledger.recoveries = [];
  ledger
    .write(user("clerk"))
    .tick()
    .write({ m: { a: "900", b: "1", c: "2" } }, "ada")
    .sign();
  if (!isOldDisk)
    ledger
      .write(user("boss"))
      .tick()
      .write({ m: { b: "5000", new: "3" } }, "ada");
  return ledger.tick(YEAR_MS);
}

const FILES = {
  "a present value": (ledger) => ledger.recordedProof("m", "b"),
  "a past value": (ledger) => ledger.recordedProof("m", "b", { time: 9_000 }),
  "an absent key": (ledger) => Object.assign(ledger, { keyCodecs: ["plain"] }).recordedProof("m", "d"),
  "a period": (ledger) => html(ledger.recordedPages("m", 0, 9_000)),
  "a prefix": (ledger) => html(ledger.recordedPages("m", 0, 9_000, "b")),
  "a state": (ledger) => html(ledger.statePages("m", 9_000)),
};

async function witnessed(file, ledger) {
  const { place, tree } = await logOf([new Uint8Array(32), ...ledger.entries.map(({ leaf }) => leaf)]);
  const note = signCheckpoint(log, tree);
  let text = "";
  for await (const part of addWitnesses(file, place, note + cosign(signerOf("witness", "a"), note, 1_000)))
    text += part;
  return text;
}

test.each(Object.keys(FILES))("%s is witnessed only if it comes from the witnessed ledger", async (name) => {
  const ledger = story();
  const file = await witnessed(FILES[name](ledger), ledger);
  expect(await verify(file, demand)).toMatchObject({ result: "proven", level: "witnessed" });
  expect(await verify(file, trust)).toMatchObject({ result: "proven", level: "recorded" });
  expect(await verify(file, { ...trust, level: "witnessed" })).toMatchObject({ error: { code: "below-level" } });
  const old = await witnessed(FILES[name](story(true)), ledger);
  expect(await verify(old, demand)).toMatchObject({ error: { code: "not-included" } });
});

test("an old disk can only assert, although the witnesses have all entries that it shows", async () => {
  for (const file of [
    story(true).proof("m", "b"),
    ...["", "b"].map((prefix) => html(story(true).pages("m", 0, 9_000, prefix))),
  ]) {
    const verdict = await verify(await witnessed(file, story().sign()), demand);
    expect(verdict).toMatchObject({ error: { code: "below-level" }, fileAlone: { level: "asserted" } });
    expect(verdict.fileAlone.title).toMatch(/\(asserted by the operators\)$/);
  }
});

test("a statement counts only for its own question, and a new checkpoint does not renew it", async () => {
  const ledger = story();
  const proof = ledger.recordedProof("m", "d");
  for (const change of [{ key: "a" }, { issuedAt: "2030-01-01T00:00:00.000Z" }, { map: "n" }])
    expect(
      await verify(
        resigned(proof, (page) => Object.assign(page, change)),
        trust,
      ),
    ).toMatchObject({ result: "refused" });
  const now = (2 * YEAR_MS) / 1_000;
  const witnesses = { ...demand.witnesses, recent: { now, ageMax: 60 } };
  expect((await verify(await witnessed(proof, ledger), { ...trust, witnesses })).reason).toContain(
    "it shows the value of",
  );
});

test("a link of 0 does not prove that an earlier release wrote nothing", async () => {
  const ledger = new StampedLedger(false).write({ m: { k: "1" } }).write({ m: { k: null } });
  ledger.hasStamps = true;
  ledger.tick().write({ m: { k: "2" } });
  const lie = ledger.proof("m", "k", { txId: ledger.changes[0].txId }, { change: undefined, next: ledger.changes[2] });
  expect(await verify(lie, trust)).toMatchObject({ level: "asserted", facts: { basis: "service" } });
});

test("a file about anything else than what was asked for is refused", async () => {
  const files = Object.fromEntries(Object.entries(FILES).map(([name, make]) => [name, make(story())]));
  const cases = [
    ["a present value", { map: "m", key: "b", at: 5_000 }, [{ key: "b\u200b" }, { at: 2_500 }, { since: 0 }]],
    ["a past value", { key: utf8("b"), at: 9_000 }, [{ at: 9_001 }, { at: "2.3" }, { prefix: "" }]],
    ["a period", { map: "m", since: 0, until: 9_000 }, [{ until: 9_001 }, { prefix: "b" }, { key: "b" }, { log: "m" }]],
    ["a prefix", { map: "m", prefix: "b" }, [{ prefix: undefined }, { prefix: "b " }]],
    ["a state", { map: "m", at: 9_000 }, [{ at: 8_999 }, { map: "m " }]],
  ];
  for (const [name, asked, others] of cases) {
    expect(await verify(files[name], { ...trust, asked }), name).toMatchObject({ result: "proven" });
    for (const other of others) {
      const verdict = await verify(files[name], { ...trust, asked: { ...asked, ...other } });
      expect(verdict.error?.code, JSON.stringify(other)).toBe("other-question");
    }
  }
  const unknown = await verify(files["a state"], { ...trust, isKnownViewer: () => false });
  expect(unknown).toMatchObject({ result: "refused", error: { code: "other-viewer" } });
});

test("callers have the roles of their time, and their records count for the level", async () => {
  const ledger = story();
  const own = ledger.recordedPages("m", 0, 9_000);
  const fileWith = (pages) => html([CALLERS_LINE, ...pages, ...own]);
  const roles = [];
  const onRows = (rows) => void roles.push(...rows.map((row) => row.user.roles[0]));
  const file = await witnessed(fileWith(ledger.recordedPages(USERS_MAP, 0, 9_000)), ledger);
  expect(await verify(file, { ...demand, onRows })).toMatchObject({ level: "witnessed" });
  expect(roles).toEqual(["clerk", "clerk", "clerk", "boss", "boss"]);
  expect(await verify(fileWith(story(true).pages(USERS_MAP, 0, 9_000)), trust)).toMatchObject({ level: "asserted" });
  expect(await verify(fileWith(ledger.pages(USERS_MAP, 0, 1_500)), trust)).toMatchObject({ result: "refused" });

  const { txId } = ledger.around("m", "b").change;
  const bundle = (at) =>
    bundleText({ proof: ledger.recordedProof("m", "b"), callers: ledger.recordedProof(USERS_MAP, "ada", at) });
  const verdict = await verify(await witnessed(bundle({ txId }), ledger), demand);
  expect(verdict.fields).toContainEqual({ label: "Roles", text: '"boss"' });
  expect(await verify(bundle({ time: 1_000 }), trust)).toMatchObject({ result: "refused" });
});

test("an audit log with another name, and without its events, is not proven", async () => {
  const ledger = story()
    .write({ audit: { shop: '{"first":1,"digests":["AA=="]}' } })
    .tick();
  const fileOf = (name) => {
    const pages = ["audit.erased", "audit"].flatMap((map) => ledger.pages(map, 0, ledger.now));
    return html([JSON.stringify({ format: "sealane/events/1", log: name }), ...pages]);
  };
  expect(await verify(fileOf("shop "), trust)).toMatchObject({ result: "refused" });
  expect(await verify(fileOf("sh0p"), trust)).toMatchObject({ result: "limited" });
  expect(await verify(fileOf("sh0p"), { ...trust, asked: { log: "shop" } })).toMatchObject({ result: "refused" });
  expect(await verify(fileOf("quiet"), { ...trust, asked: { log: "quiet" } })).toMatchObject({ result: "proven" });
});

test.each(["\u200b", "\u00ad", "\u2060", "\ufe0f", "\u00a0", "\u3164", "\u{e0041}", "\u0301", "\u0435", " "])(
  "a key or a prefix that ends with %j does not look like the one without",
  async (hidden) => {
    const { fields } = await verify(story().proof("m", `invoice${hidden}`), trust);
    expect(fields[0]).toEqual({ label: "Key (JSON string)", text: expect.stringMatching(/^"invoice[ -~]+"$/) });
    const { title } = await verify(html(story().pages("m", 0, 9_000, `e${hidden}`)), trust);
    expect(title).toMatch(/with the prefix "e[ -~]+"/);
  },
);

test("ordinary text of any script stays as it is", () => {
  for (const text of ["zoë", "счёт-1", "請求書", "😀", "नमस्ते"]) expect(visibleText(text)).toBe(text);
});

test("a proof that shows a person another value than the verifier is refused", async () => {
  const proof = story().proof("m", "b");
  for (const file of [proof, bundleText({ proof })]) {
    const verdict = await verify(file.replace('"is":"5000"', '"is":"5","is":"5000"'), trust);
    expect(verdict).toMatchObject({ result: "refused", reason: "it has a member twice" });
  }
});
