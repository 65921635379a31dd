import { pemEncode, spkiHash } from "@sealane/crypto";
import { fromUtf8, parseTxId, utf8 } from "@sealane/wire";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { trailHead } from "../../../ledger/src/entry/add-stamp.js";
import { bucketOf, trailBefore } from "../../../ledger/src/entry/stamp.js";
import { receiptOf } from "../../../ledger/src/prove/build-receipt.js";
import { makeExportPage } from "../../../ledger/src/prove/make-export.js";
import { makeConsistencyReceipt, signIdentities } from "../../../ledger/src/prove/vouch.js";
import { createService, secrets, service, serviceSigner, suite } from "../../../ledger/test/fixture.js";
import { type Changes, checkExport, resigned, StampedLedger, trust } from "../../../ledger/test/stamped.js";
import { expectFlipsRefused, story } from "../../test/story.js";
import { webCrypto } from "../receipt/receipt-crypto.js";
import { verifyReceipt } from "../receipt/verify-receipt.js";
import { anchorOf, isProof, verifyProof } from "./verify-proof.js";

const FALSE = { code: "false-proof" };
/** Two keys that share a bucket. */
const TWINS = (() => {
  const seen = new Map<string, string>();
  for (let index = 0; ; index++) {
    const [key, bucket] = [`b${index}`, bucketOf("m", utf8(`b${index}`)).join()];
    const other = seen.get(bucket);
    if (other !== undefined) return [other, key] as const;
    seen.set(bucket, key);
  }
})();
const KEYS = ["a", "a1", "a2", "ä", ...TWINS, "c", "d", "e", "f", "g"];

const someKeys = fc.dictionary(fc.constantFrom(...KEYS), fc.option(fc.string({ maxLength: 3 }), { freq: 2 }));
const steps = fc.array(
  fc.record({
    changes: fc.dictionary(fc.constantFrom("m", "n", "public:p"), someKeys, { minKeys: 1 }),
    caller: fc.constantFrom(undefined, "", "ada"),
    signs: fc.boolean(),
    ms: fc.constantFrom(0, 1, 1_000),
  }),
  { maxLength: 24, size: "max" },
);

function ledgerOf(given: readonly { changes: Changes; caller: string | undefined; signs: boolean; ms: number }[]) {
  const ledger = new StampedLedger();
  for (const { changes, caller, signs, ms } of given) {
    ledger.tick(ms).write(changes, caller);
    if (signs) ledger.sign();
  }
  return ledger;
}

describe("any history", () => {
  test("the trail of a key visits all its changes", async () => {
    const property = fc.property(steps, fc.constantFrom(...KEYS), (given, key) => {
      const { entries, changes, state } = ledgerOf(given);
      const visited: number[] = [];
      for (let at = trailHead(state, "m", utf8(key)); at !== 0;) {
        visited.push(at);
        at = trailBefore(entries[at - 1] as never, "m", utf8(key)) as number;
      }
      const own = changes.filter((change) => change.map === "m" && fromUtf8(change.key) === key);
      expect(visited).toEqual(expect.arrayContaining(own.map(({ txId }) => txId.seqno)));
      if (!TWINS.includes(key)) expect(visited).toHaveLength(own.length);
    });
    await fc.assert(property, { seed: 1, numRuns: 60 });
  });

  test("a proof shows what a key held, and an export each change of its period", async () => {
    const times = fc.integer({ min: 0, max: 9 }).map((seconds) => 1_000 * seconds);
    const prefixes = fc.constantFrom("", "", "a", "b", "z");
    const property = fc.property(steps, fc.constantFrom(...KEYS), times, times, prefixes, async (...drawn) => {
      const [given, key, since, length, prefix] = drawn;
      const ledger = ledgerOf(given);
      const { change, next } = ledger.around("m", key, { time: since });
      const proven = await verifyProof(ledger.proof("m", key, { time: since }), trust);
      expect([proven.change, proven.next?.txId]).toEqual([change, next?.txId]);
      if (change?.value !== undefined) expect(proven.basis).toBe(next === undefined ? "service" : "ledger");

      const until = since + length + 1;
      const own = ledger.changes.filter(({ map, key }) => map === "m" && fromUtf8(key).startsWith(prefix));
      const { rows, facts } = await checkExport(ledger.pages("m", since, until, prefix));
      expect(rows).toEqual(own.filter(({ time }) => since <= time && time < until));
      const isLinked = prefix === "" && own.some(({ time }) => time < since) && own.some(({ time }) => time >= until);
      expect(facts).toMatchObject({ changes: rows.length, basis: isLinked ? "ledger" : "service", hasOlder: false });
    });
    await fc.assert(property, { seed: 2, numRuns: 40 });
  });
});

describe("a proof", () => {
  const ledger = story();
  const text = ledger.proof("m", "k", { time: 3_500 });

  test("shows what, who and when, with Web Crypto too, and however it was saved", async () => {
    const change = { txId: parseTxId("2.4"), time: 3_000, caller: "bob", map: "m", key: utf8("k"), value: utf8("2") };
    const sorted = JSON.stringify(Object.fromEntries(Object.entries(JSON.parse(text)).sort()), null, 2);
    const options = { ...trust, crypto: webCrypto(crypto.subtle) };
    for (const saved of [text, `${sorted}\r\n`, Buffer.from(`\ufeff${text}`, "utf16le")]) {
      expect(await verifyProof(saved, options)).toMatchObject({ change, basis: "ledger", standing: "current" });
      expect([isProof(saved), anchorOf(saved)?.rootTxId]).toEqual([true, parseTxId("2.6")]);
    }
  });

  test("opens one change, and no salt of another", () => {
    const first = ledger.proof("m", "k", { time: 2_000 });
    // Random base64 can spell a short word, but it has no hyphen and no quotation mark.
    expect(first).not.toMatch(/secret-|"(hidden|bob|j|l|2)\\?"/);
    expect(first).toMatch(/"ada"/); // A name that the proof opens has this form.
    const salts = (proof: string) => proof.match(/(?<="salt":")[^"]+/g) ?? [];
    expect(new Set(salts(first)).size).toBe(2); // the caller and the value
    expect(salts(ledger.proof("m", "j")).filter((salt) => salts(first).includes(salt))).toHaveLength(1);
  });

  test("leaves the receipt and the claims of its transaction as they are", async () => {
    const { json } = receiptOf(ledger.entries[3] as never, ledger.entries[5] as never, { suite, secrets });
    const { transactionId, claimsDigest } = await verifyReceipt(JSON.stringify(json), trust);
    expect([transactionId, claimsDigest]).toEqual([parseTxId("2.4"), new Uint8Array(32)]);
  });

  test.each<[string, Parameters<typeof resigned>[1]]>([
    ["another value", (page) => (page.transactions[0].stamp.changes.shown[0].value.is = "9")],
    ["a removal", (page) => delete page.transactions[0].stamp.changes.shown[0].value.is],
    ["another caller", (page) => (page.transactions[0].stamp.caller.is = "eve")],
    ["no caller", (page) => delete page.transactions[0].stamp.caller.is],
    ["another time", (page) => (page.transactions[0].stamp.time = new Date(2_999).toISOString())],
    ["another view", (page) => (page.transactions[0].txId = "3.4")],
    ["another key", (page) => (page.key = "l")],
    ["another map", (page) => (page.map = "n")],
    ["a moment after the next change", (page) => (page.at = new Date(4_000).toISOString())],
    ["a moment before the change", (page) => (page.at = "2.3")],
  ])("cannot be given %s, even with the service's key", async (_, change) => {
    await expect(verifyProof(resigned(text, change), trust)).rejects.toMatchObject(FALSE);
  });

  test("cannot skip a change. Without the next change, it rests on the service's word", async () => {
    const [{ change }, { next }] = [ledger.around("m", "k", { time: 2_000 }), ledger.around("m", "k", { time: 3_000 })];
    const skips = ledger.proof("m", "k", { time: 3_500 }, { change, next });
    await expect(verifyProof(skips, trust)).rejects.toMatchObject(FALSE);
    const stale = ledger.proof("m", "k", { time: 3_500 }, { change, next: undefined });
    expect(await verifyProof(stale, trust)).toMatchObject({ basis: "service" });
    const denies = ledger.proof("m", "k", { time: 3_500 }, { change: undefined, next });
    expect(await verifyProof(denies, trust)).toMatchObject({ basis: "service" });
  });

  test("of a former key needs the current key, which refuses a fork and a lost entry", async () => {
    const current = createService();
    const options = { ...trust, serviceCertificate: pemEncode("CERTIFICATE", current.certificate) };
    const id = spkiHash(suite, service.keyPair.publicKey.spki);
    const chain = (last: string) =>
      JSON.stringify(signIdentities(suite, current.keyPair, [{ id, last: parseTxId(last), endedBy: "recovery" }]));
    const making = makeConsistencyReceipt(suite, serviceSigner(current), 6, 8);
    let step = making.next();
    while (step.done !== true)
      step = making.next(ledger.entries.slice(step.value - 1).find((each) => each.isSignature)?.signature as never);
    const [consistency, identities] = [step.value, chain("2.8")];

    await expect(verifyProof(text, options)).rejects.toMatchObject({ code: "other-service" });
    expect(await verifyProof(text, { ...options, identities })).toMatchObject({ standing: "former" });
    expect(await verifyProof(text, { ...options, consistency })).toMatchObject({ standing: "confirmed" });
    const lost = verifyProof(text, { ...options, identities: chain("2.3") });
    await expect(lost).rejects.toMatchObject({ code: "after-end" });
    const forked = verifyProof(story("9").proof("m", "k", { time: 3_500 }), { ...options, consistency });
    await expect(forked).rejects.toMatchObject({ code: "forked" });
    const open = ledger.proof("m", "l");
    expect((await verifyProof(open, { ...options, consistency })).basis).toBe("none");
    expect((await verifyProof(open, { ...options, consistency, identities })).basis).toBe("former-key");
  });

  test("of an entry without a stamp shows only that it is committed", async () => {
    const old = new StampedLedger(false).write({ m: { k: "1" } }, "ada").sign();
    old.hasStamps = true;
    old.tick().write({ m: { k: "2" } });
    const facts = await verifyProof(old.proof("m", "k", { txId: parseTxId("2.3") }), trust);
    expect(facts).toMatchObject({ change: undefined, older: parseTxId("2.2"), basis: "ledger" });
    expect((await checkExport(old.pages("m", 0, 9_000))).facts).toMatchObject({ changes: 1, hasOlder: true });
    expect((await checkExport(old.pages("m", 2_001, 9_000))).facts).toMatchObject({ changes: 0, hasOlder: false });
  });

  test("needs few entries, however long the ledger is", () => {
    const long = new StampedLedger().write({ m: { k: "1" } });
    for (let index = 0; index < 500; index++) long.write({ n: { [index]: "" } }).ledger.lastSeqno % 9 || long.sign();
    long
      .tick()
      .write({ m: { k: "2" } })
      .proof("m", "k");
    expect(long.reads).toBeLessThanOrEqual(2);
    long.proof("m", "k", { time: 1_000 });
    expect(long.reads).toBeLessThanOrEqual(2 + 12);
  });
});

describe("an export", () => {
  const [page = ""] = story().pages("m", 2_500, 4_500);
  const large = new StampedLedger().tick();
  large.write({ m: Object.fromEntries(Array.from({ length: 9 }, (_, key) => [key, "v".repeat(300_000)])) });
  const pages = large
    .tick()
    .write({ m: { z: "" } })
    .pages("m", 0, 2_500);

  test("continues a long transaction on the next page, and needs each page once", async () => {
    expect(pages).toHaveLength(3);
    expect((await checkExport(pages)).facts).toMatchObject({ changes: 9, isLinkedFromZero: true, isOver: true });
    for (const order of [[], [0, 1], [1, 2], [0, 2], [0, 1, 1, 2], [0, 1, 2, 2]])
      await expect(checkExport(order.map((index) => pages[index] ?? ""))).rejects.toMatchObject(FALSE);
  });

  test("cannot lose a page, even with the service's key", async () => {
    const [first = "", second = "", third = ""] = pages;
    const skips = resigned(first, (page) => (page.next = JSON.parse(second).next));
    await expect(checkExport([skips, third])).rejects.toMatchObject(FALSE);
  });

  test("cannot hide a transaction or a change behind its hash, even with the service's key", async () => {
    const ledger = story();
    const hides = (seqno: number) => {
      const making = makeExportPage(ledger.prover, {
        ...{ map: "m", prefix: utf8(""), since: 0, until: 4_500, cursor: undefined },
        ...{ lastChange: 7, firstStamp: { seqno: 1, time: 1_000 } },
      });
      const entries = ledger.entries.map((entry) => (entry.seqno === seqno ? { ...entry, writeSet: [] } : entry));
      return checkExport([Object.assign(new StampedLedger(), { entries }).run(making)]);
    };
    expect((await hides(0)).facts).toMatchObject({ changes: 5, isLinkedFromZero: true });
    await expect(hides(4)).rejects.toThrow("a transaction after 2.2 is missing");
    expect((await hides(7)).facts.isLinkedFromZero).toBeUndefined();
    const [prefixed = ""] = ledger.pages("m", 0, 4_500, "k");
    await expect(checkExport([resigned(prefixed, (page) => (page.prefix = ""))])).rejects.toThrow("is missing");
    const longer = resigned(page, (page) => (page.until = new Date(9_000).toISOString()));
    await expect(checkExport([longer])).rejects.toMatchObject(FALSE);
  });

  test("says when its period is not over, and refuses an archived one", async () => {
    const ledger = story();
    expect((await checkExport(ledger.pages("m", 0, 99_000))).facts).toMatchObject({ isOver: false, changes: 6 });
    ledger.firstHeld = 4;
    expect((await checkExport(ledger.pages("m", 3_500, 4_500))).facts).toMatchObject({ basis: "ledger", changes: 1 });
    expect(() => ledger.pages("m", 1_500, 4_500)).toThrow("cannot be read");
  });

  test("no changed bit of a page or a proof is accepted", () => expectFlipsRefused(211));
});
