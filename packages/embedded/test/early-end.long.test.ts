/** A clock that is ahead moves an event out of a month. Time stamps show that in each file. */
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { Proofs } from "@sealane/client/proofs";
import { localLog } from "@sealane/operate/in-folder/internal";
import { need } from "@sealane/test-support/programs";
import { verify } from "@sealane/verify";
import { addWitnesses, readNote, timestampsFor } from "@sealane/verify/parts";
import { timestampAuthority } from "@sealane/verify/timestamps";
import { expect, test } from "vitest";
import { fileOf } from "../../receipt/test/exports.js";
import { startAuthority } from "./authority.js";
import { all, newFolder, opened, warnings } from "./support.js";

need("openssl");

const HOUR_MS = 3_600_000;

/** @param isHonest - If not, the second event gets a time after the month, an hour too early. */
async function month(isHonest: boolean) {
  warnings();
  const folder = await newFolder();
  const authority = await startAuthority(`${folder}-tsa`);
  const real = timestampAuthority(authority.root);
  /** The authority has the true time, which is this far ahead from each size of the log on. */
  const jumps: { size: number; aheadMs: number }[] = [];
  const log = localLog(join(folder, "log"));
  const sizeOf = (note: string) => Number(note.split("\n")[1]);
  async function openAt(aheadMs: number, trueAheadMs = aheadMs) {
    if (aheadMs > 0) jumps.unshift({ size: sizeOf(await readNote(log)), aheadMs: trueAheadMs });
    return opened(folder, { checkpoints: { timestamp: authority.url }, clock: () => Date.now() + aheadMs });
  }
  const from = new Date();
  const to = new Date(from.getTime() + HOUR_MS);
  for (const [total, aheadMs] of [
    [900, 0],
    [5_000, HOUR_MS],
  ]) {
    const ledger = await openAt(aheadMs, isHonest ? aheadMs : 0);
    await ledger.append({ total }, { prefix: "acme/" });
    await ledger.close();
  }
  const ledger = await openAt(2 * HOUR_MS);
  const { serviceCertificate } = ledger;
  const stampOf = (token, note) => {
    const { aheadMs = 0 } = jumps.find(({ size }) => size < sizeOf(`${Buffer.from(note)}`)) ?? {};
    return { ...real(token, note), timeMs: real(token, note).timeMs + aheadMs };
  };
  const check = (file) => verify(file, { serviceCertificate, timestamps: { authority: stampOf } });
  async function stamped(pages: readonly string[]) {
    await ledger.proof("any", { record: true }); // That waits for a time stamp.
    const [file, note] = [fileOf(pages, serviceCertificate), await readNote(log)];
    return check(await text(addWitnesses(file, log, note, await timestampsFor(file, log, note))));
  }
  const state = await all(new Proofs(ledger).state({ at: new Date(to.getTime() - 1) }));
  const query = { since: from.toISOString(), until: to.toISOString(), prefix: "acme/", proof: "true", record: "true" };
  const earlier = await ledger.call("GET /changes", { query: { ...query, proofVersion: "3" } });
  return {
    whole: await check(await ledger.report({ from, to })),
    tenant: await check(await ledger.report({ from, to, prefix: "acme/", timeZone: "Asia/Tokyo" })),
    state: await stamped(state.map(({ page }) => page)),
    earlier: await stamped([JSON.stringify(earlier)]),
  };
}

test("a tenant's month and a state fail as the whole ledger's month does", async () => {
  const { earlier, ...verdicts } = await month(false);
  for (const [name, { result, title }] of Object.entries(verdicts))
    expect([result, title], name).toEqual(["limited", expect.stringContaining("time stamp is older than the write")]);
  // The format of release 0.5.0 cannot show it, and its verdict says so.
  expect([earlier.result, earlier.parts.map(({ text }) => text).join()]).toEqual([
    "proven",
    expect.stringContaining("does not date the first entry after its end"),
  ]);
});

test("with a true clock, all of them pass", async () => {
  const { earlier, ...verdicts } = await month(true);
  for (const [name, { result, dated }] of Object.entries(verdicts))
    expect([result, dated.mayEndEarly], name).toEqual(["proven", undefined]);
  expect(earlier.result).toBe("proven");
});
