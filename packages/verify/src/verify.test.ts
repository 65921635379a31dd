import { createHmac } from "node:crypto";
import { Readable } from "node:stream";
import { pemEncode, spkiHash } from "@sealane/crypto";
import { base64, fromUtf8, hex, parseTxId, utf8 } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { signIdentities } from "../../ledger/src/prove/vouch.js";
import { service, servicePem, suite } from "../../ledger/test/fixture.js";
import { History, identity } from "../../ledger/test/histories.js";
import { signAgain } from "../../ledger/test/receipts.js";
import { StampedLedger } from "../../ledger/test/stamped.js";
import { logOf, signerOf } from "../../ledger/test/witness.js";
import { log, optionsFor, proofOf, world } from "../../ledger/test/witness-proof.js";
import { auditFileEnd, auditFilePage, DATA_START, firstLine } from "./audit-file/lines.js";
import { verify } from "./verify.js";
import { cosign, signCheckpoint } from "./witness/checkpoint.js";

const SALT = "ab".repeat(32);
const hmacSha256 = createHmac("sha256", Buffer.from(SALT, "hex")).update("contract").digest("hex");
const storyOf = (value) =>
  new StampedLedger()
    .tick()
    .write({ m: { k: value, file: JSON.stringify({ hmacSha256 }) } }, "ada")
    .tick()
    .write({ m: { k: "zoë" } })
    .tick();
const ledger = storyOf("1");
const trust = { serviceCertificate: servicePem };
const proof = ledger.proof("m", "k", { time: 2_000 });
const salted = JSON.stringify({ salt: SALT, proof: JSON.parse(ledger.proof("m", "file")) });
const auditFile = (until) =>
  `<!doctype html><p>viewer\n${DATA_START}\n${firstLine(servicePem)}${ledger.pages("m", 0, until).map(auditFilePage).join("")}${auditFileEnd()}`;

const own = identity();
const history = new History(own).write("a", "b");
const witnessProof = await proofOf(world.receipt(3).cose, [["a", 1_000]]);
const witnessed = { serviceCertificate: world.servicePem, witnesses: { policy: optionsFor("quorum a").policy } };

const FILES = [
  { kind: "receipt", text: history.receipts(2).json, options: own.trust },
  { kind: "receipt", text: base64(history.receipts(2).cose), options: own.trust },
  { kind: "consistency-receipt", text: base64(history.consistency(2)), options: own.trust },
  { kind: "proof", text: proof, options: trust },
  { kind: "proof", text: salted, options: trust },
  { kind: "audit-file", text: auditFile(2_500), options: trust },
  { kind: "witness-proof", text: witnessProof, options: witnessed },
  { kind: "checkpoint", text: witnessProof.slice(witnessProof.indexOf("\n\n") + 2), options: witnessed },
];

async function* inChunks(bytes, size) {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

describe.each(FILES)("a $kind", ({ kind, text, options }) => {
  test("is found and valid, however it was saved or is read", async () => {
    const windows = Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}\r\n`, "utf16le");
    for (const file of [text, utf8(`\ufeff${text}`), windows, inChunks(utf8(text), 7), inChunks(windows, 1)])
      expect(await verify(file, options)).toMatchObject({ kind, result: "proven" });
  });

  test("is refused when it is cut off anywhere", async () => {
    for (let length = 0; length < text.trim().length - 2; length += 53)
      expect(await verify(text.slice(0, length), options), `at ${length}`).toMatchObject({ result: "refused" });
  });

  test("is not proven for another service, or another log", async () => {
    const policy = { ...witnessed.witnesses.policy, logs: [signerOf("log", "other").key] };
    const other = kind === "checkpoint" ? { witnesses: { policy } } : identity().trust;
    expect(await verify(text, { ...options, ...other })).toMatchObject({ kind, result: "refused" });
  });

  test("meets no demand that it cannot be checked against, and no demand for another kind", async () => {
    const bytes = utf8("other");
    const demands = {
      kinds: [],
      claims: bytes,
      record: bytes,
      consistency: bytes,
      identities: bytes,
      ledger: { root: bytes, serviceIds: [] },
      witnesses: { policy: optionsFor("quorum b").policy },
      asked: { map: "other" },
    };
    for (const [name, demand] of Object.entries(demands))
      expect((await verify(text, { ...options, [name]: demand })).result, name).toMatch(/^(refused|unchecked)$/);
  });
});

test("an invalid certificate, or a missing policy, says nothing about the file", async () => {
  const unchecked = (code) => ({ result: "unchecked", error: { code } });
  expect(await verify(proof, { serviceCertificate: "x" })).toMatchObject(unchecked("bad-service-certificate"));
  expect(await verify(witnessProof, { serviceCertificate: world.servicePem })).toMatchObject(unchecked("cannot-check"));
});

test.each([
  { policy: witnessed.witnesses.policy },
  { kind: "proof" },
  { kinds: "witness-proof" },
  { kinds: ["proofs"] },
  { claims: "" },
  { level: "high" },
  { asked: { from: 1 } },
  { asked: { since: new Date() } },
  { record: "1" },
  { consistency: null },
  { ledger: { serviceIds: [] } },
  { serviceCertificate: undefined },
  { witnesses: { policy: "quorum none" } },
  { witnesses: { ...witnessed.witnesses, ageMax: 1 } },
  { witnesses: { ...witnessed.witnesses, log: "./log" } },
  { witnesses: { ...witnessed.witnesses, recent: { now: 1_800_000_000_000, ageMax: 1 } } },
  { witnesses: { ...witnessed.witnesses, recent: { now: 1, maxAge: 1 } } },
])("a mistake in the options is thrown, and names the option: %#", async (mistake) => {
  const message = expect.stringContaining(`"${Object.keys(mistake)[0]}"`);
  await expect(verify(proof, { ...trust, ...mistake })).rejects.toMatchObject({ name: "TypeError", message });
});

test("a file in another form is a mistake, and not a false file", async () => {
  for (const file of [JSON.parse(proof), utf8(proof).buffer, new Blob([proof]), Readable.from([proof])])
    await expect(verify(file, trust)).rejects.toThrow(/must (be text|give bytes)/);
});

test("an endless stream is refused and closed, and the error of a stream is thrown", async () => {
  let isClosed = false;
  async function* endless() {
    try {
      for (;;) yield new Uint8Array(1 << 20);
    } finally {
      isClosed = true;
    }
  }
  expect(await verify(endless(), trust)).toMatchObject({ result: "refused", error: { code: "too-large" } });
  expect(isClosed).toBe(true);
  async function* failing() {
    yield utf8(auditFile(2_500).slice(0, 100));
    throw new Error("disk");
  }
  await expect(verify(failing(), trust)).rejects.toThrow("disk");
});

test("a report gives its rows and its viewer, and is limited while its period lasts", async () => {
  const keys = [];
  const onRows = (rows) => void keys.push(...rows.map(({ key }) => fromUtf8(key)));
  const verdict = await verify(auditFile(99_000), { ...trust, onRows });
  expect(verdict).toMatchObject({ result: "limited", viewer: "<!doctype html><p>viewer", facts: { changes: 3 } });
  expect(keys).toEqual(["file", "k", "k"]);
});

test("a record is compared with a value, and with the digest of a file", async () => {
  const digest = async (salt) => createHmac("sha256", salt).update("contract").digest();
  for (const [file, record] of [
    [proof, utf8("1")],
    [salted, utf8("contract")],
    [salted, digest],
  ])
    expect(await verify(file, { ...trust, record })).toMatchObject({ result: "proven" });
  const other = { result: "refused", error: { code: "other-record" }, fileAlone: { kind: "proof" } };
  expect(await verify(salted, { ...trust, record: utf8("contract ") })).toMatchObject(other);
  expect(await verify(salted.replace(SALT, "cd".repeat(32)), { ...trust, record: digest })).toMatchObject(other);
  // HMAC pads a short key with zeros, so only one length of salt may pass.
  expect(await verify(salted.replace(SALT, `${SALT}00`), { ...trust, record: digest })).toMatchObject({
    result: "refused",
  });
});

test("witnesses confirm the history of their log, and not a fork", async () => {
  const { place, tree } = await logOf([new Uint8Array(32), ...ledger.entries.map(({ leaf }) => leaf)]);
  const note = signCheckpoint(log, tree);
  place.files.set("checkpoint", utf8(note + cosign(signerOf("witness", "a"), note, 1_000)));
  const options = { ...trust, witnesses: { ...witnessed.witnesses, log: place } };
  expect(await verify(proof, options)).toMatchObject({ level: "witnessed", witnessed: { quorumTime: 1_000 } });
  expect(await verify(auditFile(2_500), options)).toMatchObject({ error: { code: "below-level" } });
  const fork = storyOf("9").proof("m", "k", { time: 2_000 });
  expect(await verify(fork, options)).toMatchObject({ result: "refused", error: { code: "not-included" } });
  expect(await verify(proof, { ...trust, witnesses: witnessed.witnesses })).toMatchObject({
    result: "unchecked",
  });
});

describe("after a new key", () => {
  const current = identity().service;
  const serviceCertificate = pemEncode("CERTIFICATE", current.certificate);
  const id = spkiHash(suite, service.keyPair.publicKey.spki);

  test("the word of a former key is limited, in a receipt as in a proof and a report", async () => {
    const former = [{ id, last: parseTxId("2.99"), endedBy: "new-key" } as const];
    const identities = JSON.stringify(signIdentities(suite, current.keyPair, former));
    const { json } = history.receipts(2, [signAgain(own.trust.serviceCertificate, current)]);
    for (const file of [json, proof, auditFile(2_500)]) {
      const verdict = await verify(file, { serviceCertificate, identities });
      expect(verdict).toMatchObject({ result: "limited", facts: { standing: "former" } });
    }
  });

  test("a ledger confirms its own root, and only for a key that the service had", async () => {
    const { root } = (await verify(proof, trust)).facts;
    const inLedger = (found) => verify(proof, { serviceCertificate, ledger: found });
    expect(await inLedger({ root, serviceIds: [id] })).toMatchObject({
      result: "proven",
      facts: { standing: "confirmed" },
    });
    expect(await inLedger({ root, serviceIds: [hex(root)] })).toMatchObject({ error: { code: "other-service" } });
    expect(await inLedger({ root: suite.sha256(root), serviceIds: [id] })).toMatchObject({ result: "refused" });
  });
});
