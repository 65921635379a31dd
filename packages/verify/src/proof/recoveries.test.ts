import { fromUtf8, parseTxId, utf8 } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { checkExport, resigned, StampedLedger, trust } from "../../../ledger/test/stamped.js";
import { AuditFileCheck } from "../audit-file/events.js";
import { describeExport, describeProof, describeState } from "../describe/pages.js";
import { StateCheck } from "./state-check.js";
import { verifyProof } from "./verify-proof.js";

const FALSE = { code: "false-proof" };
const timesOf = ({ recoveries }) => recoveries?.map(({ from, to }) => [from, to]);

/** Recoveries have lost the time from 3 s to 6 s, and from 6 s to 8 s. A new key comes at 10 s. */
function story() {
  const ledger = new StampedLedger();
  ledger.tick().write({ m: { k: "1" } });
  ledger.tick().write({ hidden: { x: "secret-x" } }, "secret-caller");
  ledger.tick(3_000).recover().tick(2_000).recover();
  ledger.tick().write({ m: { k: "2" } });
  return ledger.tick().recover(false).tick();
}
const ledger = story();
const [FIRST, SECOND] = [
  [3_000, 6_000],
  [6_000, 8_000],
];

async function stateOf(pages, reference?) {
  const check = new StateCheck({ ...trust, reference });
  for (const page of pages) await check.add(page);
  return check.end();
}

describe("a recovery", () => {
  test.each([
    [2_999, []],
    [3_000, [FIRST]],
    [10_500, [FIRST, SECOND]],
  ])("is named by the state at %i ms if it began before", async (time, expected) => {
    const facts = await stateOf(Object.assign(story(), { keyCodecs: ["plain"] }).statePages("m", time));
    expect([timesOf(facts), describeState(facts).isWhole]).toEqual([expected, expected.length === 0]);
  });

  test("limits a file until the reader accepts that very one, and stays in the headline", async () => {
    const own = Object.assign(story(), { keyCodecs: ["plain"] });
    for (const [describe, facts] of [
      [describeState, await stateOf(own.statePages("m", 10_500))],
      [describeProof, await verifyProof(own.proof("m", "never"), trust)],
      [describeExport, (await checkExport(own.pages("m", 0, 10_000))).facts],
    ]) {
      const namesAfter = (ms) =>
        ["3.5", "4.7"].map((id, at) => `${id}@${new Date(facts.recoveries[at].to + ms).toISOString()}`);
      const [first, second] = namesAfter(0);
      // Another restore of the same backup has the same transaction.
      const others = [namesAfter(1), ["3.5", "4.7"], [first, second.replace("4.7", "3.7")]];
      for (const acceptedRecoveries of [[], [first], [second], ...others])
        expect(describe(facts, { acceptedRecoveries }).isWhole).toBe(false);
      const { title, isWhole } = describe(facts, { acceptedRecoveries: [first, second] });
      expect([isWhole, title]).toEqual([true, expect.stringContaining(`recoveries ${first}, ${second}`)]);
    }
  });

  test("that a state of version 1 leaves out comes from a reference", async () => {
    const pages = Object.assign(story(), { recoveries: [] }).statePages("m", 10_500);
    expect(describeState(await stateOf(pages)).title).toContain("unless an earlier restore has lost writes");
    const key = ({ at }) => verifyProof(ledger.proof("m", "never", at), trust);
    expect(timesOf(await stateOf(pages, { key }))).toEqual([FIRST, SECOND]);
    expect(describeState(await stateOf(pages, { key: () => ({ reason: "no right" }) })).isWhole).toBe(false);
  });

  test.each([
    [2_999, []],
    [3_000, [FIRST]],
    [8_999, [FIRST, SECOND]],
    [9_000, []],
  ])("is named by the proof for %i ms only if it may have lost a change", async (time, expected) => {
    const facts = await verifyProof(ledger.proof("m", "k", { time }), trust);
    expect(timesOf(facts)).toEqual(expected);
    const { title, isWhole } = describeProof(facts);
    expect([isWhole, title.includes("a recovery")]).toEqual([expected.length === 0, expected.length > 0]);
  });

  test("is named by a proof at a transaction after it, and by one of a key without a change", async () => {
    const at = async (txId) => timesOf(await verifyProof(ledger.proof("m", "k", { txId }), trust));
    expect(await at(parseTxId("2.3"))).toEqual([]);
    expect(await at(ledger.recoveries[0])).toEqual([FIRST]);
    expect(timesOf(await verifyProof(ledger.proof("m", "never"), trust))).toEqual([FIRST, SECOND]);
  });

  test.each([
    [0, 3_000, []],
    [0, 3_001, [FIRST]],
    [4_000, 5_000, [FIRST]],
    [6_000, 6_001, [FIRST, SECOND]],
    [8_000, 11_000, [SECOND]],
    [8_001, 11_000, []],
  ])("is named by the period from %i to %i ms only if they overlap", async (since, until, expected) => {
    const ledger = Object.assign(story(), { keyCodecs: ["plain"] });
    for (const [map, prefix] of [
      ["m", ""],
      ["m", "z"],
      ["quiet", ""],
    ]) {
      const { facts } = await checkExport(ledger.pages(map, since, until, prefix));
      expect(timesOf(facts)).toEqual(expected);
      const { title, isWhole } = describeExport(facts);
      expect([isWhole, title.includes("is complete")]).toEqual([expected.length === 0, expected.length === 0]);
    }
  });

  test("shows nothing of the entry before it but its time, which even the signer cannot change", async () => {
    const proof = ledger.proof("m", "never");
    expect(proof).not.toMatch(/secret|hidden/);
    for (const edit of [
      (shown) => Object.assign(shown[0].before, { time: new Date(5_999).toISOString() }),
      (shown) => Object.assign(shown[1].entry.stamp, { time: new Date(6_001).toISOString() }),
      (shown) => Object.assign(shown[1], { txId: "4.99" }),
      (shown) => shown.reverse(),
    ]) {
      const forged = resigned(proof, (page) => edit(page.recoveries.shown));
      await expect(verifyProof(forged, trust)).rejects.toMatchObject(FALSE);
    }
  });

  test("cannot be the entry of a new key", async () => {
    const other = story();
    other.recoveries = [other.changes.at(-1).txId];
    await expect(verifyProof(other.proof("m", "never"), trust)).rejects.toMatchObject(FALSE);
  });

  test("without a stamp is named on the service's word, and only for a time that it may touch", async () => {
    const old = new StampedLedger(false).recover();
    old.hasStamps = true;
    old
      .tick()
      .write({ m: { k: "1" } })
      .tick();
    const unproven = [{ txId: old.recoveries[0], from: undefined, to: undefined, basis: "service" }];
    expect((await checkExport(old.pages("m", 0, 3_000))).facts.recoveries).toEqual(unproven);
    expect((await checkExport(old.pages("m", 2_001, 3_000))).facts.recoveries).toEqual([]);
  });

  test("whose entry is not held does not harm a later period", async () => {
    const other = story();
    for (let count = 0; count < 30; count++) other.tick().write({ m: { k: `${count}` } });
    other.firstHeld = other.recoveries[1].seqno + 1;
    expect((await checkExport(other.pages("m", 35_000, 40_000))).facts.recoveries).toEqual([]);
  });

  test("is unknown to a file of version 1, which says so and stays proven", async () => {
    const other = story();
    other.recoveries = undefined;
    const { facts } = await checkExport(other.pages("m", 0, 9_000));
    expect([facts.recoveries, describeExport(facts).isWhole]).toEqual([undefined, true]);
    expect(describeExport(facts).parts).toContainEqual({
      isLimit: true,
      text: expect.stringMatching(/earlier format/),
    });
  });
});

describe("a reference", () => {
  /** Answers from a ledger as a service does. */
  const asking = (from) => ({
    ...trust,
    reference: {
      type: "service",
      key: ({ map, key, at }) => verifyProof(from.proof(map, fromUtf8(key), at), trust),
      async period({ map, prefix, since, until }, onChanges) {
        const { rows, facts } = await checkExport(from.pages(map, since, until, fromUtf8(prefix)));
        onChanges(rows);
        return facts;
      },
    },
  });
  const later = (page, ms) => Object.assign(page, { issuedAt: new Date(Date.parse(page.issuedAt) + ms).toISOString() });

  test("allows for a write that was under way, but not for an older one", async () => {
    const own = new StampedLedger().tick().write({ m: { k: "1" } });
    const [proof, [page]] = [own.proof("m", "k"), own.pages("m", 0, 900_000)];
    own.write({ m: { k: "2" } }).tick(100_000);
    expect(await verifyProof(proof, asking(own))).toMatchObject({ confirmedBy: "service" });
    expect((await checkExport([page], asking(own))).facts).toMatchObject({ confirmedBy: "service", isOver: false });
    const stale = (text) => resigned(text, (each) => later(each, 60_001));
    await expect(verifyProof(stale(proof), asking(own))).rejects.toMatchObject(FALSE);
    await expect(checkExport([stale(page)], asking(own))).rejects.toMatchObject(FALSE);
  });

  test("ends an open period that had no further change, and confirms no time that it has not reached", async () => {
    const own = new StampedLedger().tick().write({ m: { k: "1" } });
    const [proof, pages] = [own.proof("m", "k"), own.pages("m", 0, 5_000)];
    own.tick(5_000);
    expect((await checkExport(pages, asking(own))).facts.isOver).toBe(true);
    const facts = await verifyProof(
      resigned(proof, (page) => later(page, 5_001)),
      asking(own),
    );
    expect([facts.confirmedBy, facts.unconfirmed]).toEqual([undefined, expect.stringMatching(/reaches only to/)]);
  });

  test("refuses an erasure that only the signer of an audit log's file has seen", async () => {
    const batch = { audit: { shop: JSON.stringify({ first: 1, digests: ["AA=="] }) } };
    const own = new StampedLedger().write(batch).tick();
    const invented = new StampedLedger().write({ ...batch, "audit.erased": { shop: "[1]" } }).tick();
    const erased = async (batches, erasures) => {
      const check = new AuditFileCheck(asking(batches));
      const head = JSON.stringify({ format: "sealane/events/1", log: "shop" });
      for (const line of [head, ...erasures.pages("audit.erased", 0, 2_000), ...batches.pages("audit", 0, 2_000), "{}"])
        await check.add(line);
      return (await check.end()).events.erased;
    };
    expect(await erased(invented, invented)).toBe(1);
    await expect(erased(own, invented)).rejects.toMatchObject(FALSE);
  });

  test("names a recovery that a file hides, and keeps a later one apart", async () => {
    const own = new StampedLedger()
      .tick()
      .write({ m: { k: "1" } })
      .tick();
    const proof = own.proof("m", "k");
    own.tick().recover().tick();
    expect(await verifyProof(proof, asking(own))).toMatchObject({ recoveries: [], laterRecoveries: [{ to: 4_000 }] });
    const hiding = await verifyProof(
      resigned(proof, (page) => later(page, 1_001)),
      asking(own),
    );
    expect(hiding).toMatchObject({ recoveries: [{ to: 4_000 }], laterRecoveries: [] });
  });
});

test("a proof names the migration that made its change", async () => {
  const own = new StampedLedger().write({ m: { k: "1" } }, "migration\tcents");
  const { fields } = describeProof(await verifyProof(own.proof("m", "k"), trust));
  expect(fields).toContainEqual({ label: "Changed by the migration", text: "cents" });
});

test("a value over 1 MiB is written in base64, so that escapes cannot multiply its size", async () => {
  const value = '"'.repeat(1_048_577);
  const own = new StampedLedger().write({ m: { k: value } });
  own.recoveries = [];
  const proof = own.proof("m", "k");
  expect(proof.length).toBeLessThan(1.4 * value.length);
  expect(Buffer.compare((await verifyProof(proof, trust)).change.value, utf8(value))).toBe(0);
});
