/** An operator who has the service's key takes one event out of the file of a row. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { verify } from "@sealane/verify";
import { eventDigest, Listing, readNoticed } from "@sealane/verify/internal";
import { expect, onTestFinished, test } from "vitest";
import { service, servicePem } from "../../ledger/test/fixture.js";
import { checkExport, resigned, StampedLedger } from "../../ledger/test/stamped.js";
import { coverWith, packed } from "../../receipt/test/forge.js";
import { verifyInPython } from "../../verify/test/python.js";
import { indexBatch } from "../src/ledger/ledger-index.js";

const [TAG, SEED, TABLE] = ["A".repeat(16), "07".repeat(32), "public.invoices"];
/** Each is a batch of its own. A relay of 0.4.0 sends the first three. */
const EVENTS = ["watch", "insert", "update", "update", "truncate", "insert", "update", "delete"].map((what, index) => {
  const tags = { from: null, to: /watch|trunc/.test(what) ? null : TAG, clears: what === "truncate" };
  return [{ tableId: 1 }, tags, { what }, { key: { id: 1 } }, { index }].map((layer) => JSON.stringify(layer));
});

function written(count = EVENTS.length) {
  const ledger = Object.assign(new StampedLedger(), { recoveries: [] });
  let earlier = { from: null, count: null, behind: [] };
  for (const [index, layers] of EVENTS.slice(0, count).entries()) {
    const batch = { first: index + 1, digests: [eventDigest(SEED, layers)] };
    const notices = index === 0 ? [{ number: 1, what: "watch", tableId: 1, table: TABLE }] : [];
    const given = { ...batch, log: "shop", notices, layers: index < 3 ? undefined : [layers] };
    const { entries, indexed } = indexBatch(given, earlier, () => []);
    earlier = indexed;
    ledger.tick().write({
      audit: { shop: JSON.stringify(batch) },
      "audit.notices": index === 0 ? { shop: JSON.stringify(notices) } : {},
      "audit.index": Object.fromEntries([...entries].map(([key, entry]) => [key, JSON.stringify(entry)])),
    });
  }
  return ledger.tick();
}

/** Makes a recorded file in which `edit` has changed each page that lists the event `hidden`. */
async function fileWithout(hidden, edit) {
  const ledger = written();
  const scope = { log: "shop", table: TABLE, tag: TAG, since: 2_000, until: ledger.now, noticed: ledger.now };
  const lines = [JSON.stringify({ format: "sealane/events/3", ...scope })];
  const digest = hidden && eventDigest(SEED, EVENTS[hidden - 1]);
  async function add({ map, prefix, since, until }) {
    const [page] = ledger.recordedPages(map, since, until, prefix);
    const cover = coverWith([new Uint8Array(32), ...ledger.entries.map(({ leaf }) => leaf)]);
    const change = (json) => {
      const at = json.transactions.findIndex((each) => digest && JSON.stringify(each).includes(digest));
      edit(json, (map === "audit") === hidden < 4 ? at : -1);
      cover(json);
    };
    lines.push(resigned(page, change));
    return (await checkExport([page])).rows;
  }
  const reading = readNoticed(scope);
  let step = reading.next();
  while (!step.done) step = reading.next(await add(step.value));
  const listing = new Listing(scope, step.value);
  for (const part of listing.parts)
    for (const { number } of listing.eventsOn(part, await add(part), part === listing.parts.at(-1)))
      if (number !== hidden) lines.push(JSON.stringify({ seed: SEED, layers: EVENTS[number - 1] }));
  return { file: await packed({ lines }, service), reference: referenceTo(ledger) };
}

function referenceTo(ledger) {
  return {
    type: "ledger",
    key: () => expect.unreachable(),
    async period({ map, prefix, since, until }, onChanges) {
      const { rows, facts } = await checkExport(ledger.pages(map, since, until, Buffer.from(prefix).toString()));
      onChanges(rows);
      return facts;
    },
  };
}

const drop = (page, at) => at >= 0 && page.transactions.splice(at, 1);
const EDITS = {
  "only its line goes": () => {},
  "its transaction goes": drop,
  "the statement counts one less": (page, at) => {
    if (drop(page, at)) page.statement.text = page.statement.text.replace(/(?<=changes":)\d+/, (count) => count - 1);
  },
  "its statement goes too": (page, at) => drop(page, at) && delete page.statement,
  "all statements go": (page, at) => delete page.statement && drop(page, at),
  "its part ends before it": (page, at) => {
    if (at < 0) return;
    page.until = page.transactions.splice(at)[0].stamp.time;
    delete page.statement;
  },
};

test("no level above asserted passes, and the ledger refuses that too", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-forged-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  await writeFile(join(dir, "service.pem"), servicePem);
  const forged = [2, 3, 4, 5, 6, 7, 8].flatMap((hidden) => Object.keys(EDITS).map((name) => [hidden, name]));
  const [verdicts, passed] = [[], []];
  for (const [index, [hidden, name]] of [[0, "only its line goes"], ...forged].entries()) {
    const { file, reference } = await fileWithout(hidden, EDITS[name]);
    await writeFile(join(dir, `${index}.html`), file);
    const { result, level } = await verify(file, { serviceCertificate: servicePem });
    verdicts.push(result === "refused" ? { result } : { result, level });
    if (result !== "refused") passed.push(hidden === 0 ? `true: ${level}` : `${hidden}, ${name}: ${level}`);
    const confirmed = await verify(file, { serviceCertificate: servicePem, reference });
    expect(confirmed.result, `${hidden}, ${name}`).toBe(hidden === 0 ? "proven" : "refused");
  }
  // Links protect all but the first and the last change of a key, even without a statement.
  expect(passed).toEqual([
    "true: recorded",
    "4, its statement goes too: asserted",
    "4, all statements go: asserted",
    "5, all statements go: asserted",
    "8, its statement goes too: asserted",
    "8, all statements go: asserted",
  ]);
  const cases = verdicts.map((_, index) => [`${index}.html`, "--service-cert", "service.pem"]);
  expect(verifyInPython(cases, dir)).toMatchObject(verdicts);
});

test("a ledger that ends before a part of a true file neither confirms nor refutes it", async () => {
  const { file, reference: whole } = await fileWithout(0, EDITS["only its line goes"]);
  const early = referenceTo(written(2));
  const period = (question, onChanges) => (question.map === "audit" ? early : whole).period(question, onChanges);
  const verdict = await verify(file, { serviceCertificate: servicePem, reference: { ...whole, period } });
  expect(verdict).toMatchObject({ result: "limited" });
  expect(verdict.facts.erasures.unconfirmed).toContain("the ledger reaches only to");
});
