/**
 * A file passes an auditor's flags only if it is about the bytes that the map's codec of that time
 * writes for what the auditor has typed. The real codecs decide which bytes those are.
 */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { integer, json, map, rawBytes, tuple, u64, utf8Text } from "@sealane/kv";
import { LedgerSecrets } from "@sealane/ledger";
import { defineApp, everyone, history, migration, write } from "@sealane/node";
import { exportFromLedger, proveFromLedger } from "@sealane/operate";
import { auditFileEnd, auditFilePage, auditFileStart } from "@sealane/receipt/audit";
import * as fc from "fast-check";
import { expect, vi } from "vitest";
import { call, callBytes, found, resume, secretsIn, verifyDirectory } from "../../../packages/node/test/support.js";
import { judge } from "../../../packages/receipt/src/judge.js";
import { decide } from "../../../packages/receipt/src/page/audit/decide.js";
import { python, verifyInPython } from "../../../packages/verify/test/python.js";
import { command } from "./fake-io.js";
import { newDirectory } from "./service.js";

const JSON_ = json((value) => value);
const hexOf = (bytes) => Buffer.from(bytes).toString("hex");
const IDS = [17, 18, 27];
const NEVER_WRITTEN = 38;
/** `of` gives the key for an id. The ids 17 and 18 have one prefix. Many kinds are typed alike. */
const tens = (id) => `${Math.floor(id / 10)}`;
const pair = (id) => [tens(id), id];
const byTens = (id) => [`${tens(id)}-`, utf8Text.encode(`${tens(id)}-`)];
const byFirst = (first) => (id) => [`["${tens(id)}"]`, tuple(first).encode([tens(id)])];
const KINDS = {
  plain: { key: utf8Text, of: (id) => `${tens(id)}-${id}`, typed: String, prefix: byTens },
  plainNumber: { key: utf8Text, of: String, typed: String },
  text: { key: utf8Text, value: u64, of: (id) => `${tens(id)}-${id}0`, prefix: byTens },
  integer: { key: integer, of: Number },
  negative: { key: integer, of: (id) => -300 * id },
  u64: { key: u64, value: u64, of: Number },
  jsonText: { key: JSON_, of: String, prefix: (id) => [`"${tens(id)}`, utf8Text.encode(`"${tens(id)}`)] },
  jsonList: { key: JSON_, of: pair, typed: (key) => `["${key[0]}", ${key[1]}]` },
  jsonObject: { key: JSON_, of: (id) => ({ year: id, name: "é" }) },
  bytes: {
    ...{ key: rawBytes, of: (id) => Buffer.from(`${id}ff`, "hex"), typed: hexOf },
    prefix: (id) => [`0x${id}`, Buffer.from(`${id}`, "hex")],
  },
  tuple: { key: tuple(utf8Text, integer), of: pair, prefix: byFirst(utf8Text) },
  otherTuple: { key: tuple(JSON_, u64), of: pair, prefix: byFirst(JSON_) },
  nested: {
    ...{ key: tuple(tuple(integer, rawBytes), utf8Text), of: (id) => [[id, Uint8Array.of(0)], "a"] },
    typed: ([[id]]) => `[[${id},{"hex":"00"}],"a"]`,
  },
};
const bytesOf = (kind, id) => KINDS[kind].key.encode(KINDS[kind].of(id));
const handle = (name, kind) => map(name, { key: KINDS[kind].key, value: KINDS[kind].value ?? JSON_ });

const ERAS = [0, 1, 2];
const drawnMap = fc.record({
  kinds: fc.shuffledSubarray(Object.keys(KINDS), { minLength: ERAS.length, maxLength: ERAS.length }),
  written: fc.tuple(...ERAS.map(() => fc.subarray(IDS, { minLength: 2 }))),
  removed: fc.tuple(...ERAS.map(() => fc.constantFrom(...IDS))),
  era: fc.constantFrom(...ERAS),
  id: fc.constantFrom(...IDS, NEVER_WRITTEN),
  isState: fc.boolean(),
});

/** @param runs - Each is a service with two maps, two migrations of each, and their questions. */
export async function expectOnlyTrueAnswers(runs: number): Promise<void> {
  const property = fc.property(drawnMap, drawnMap, async (records, orders) => {
    const service = await lived({ records, orders });
    const cases = [];
    for (const [name, drawn] of Object.entries({ records, orders }))
      for (const question of questionsOf(name, drawn, service.moments))
        cases.push(...(await answersTo(question, service)));
    await service.node.stop();
    const { ledger, serviceCertificate } = service.files;
    const audit = await verifyDirectory(ledger);
    expect(audit.statements, audit.message).toBeGreaterThan(0);

    const inPython =
      python &&
      verifyInPython(
        cases.map(({ flags }) => flags),
        ledger,
      );
    for (const [index, { flags, label, isTrue, isOther, text, truth }] of cases.entries()) {
      const { out, code: exitCode } = await command(["verify", ...flags, "--json"]);
      const verdict = JSON.parse(out[0]);
      const why = `${label} for ${flags.slice(3).join(" ")}: ${verdict.reason ?? verdict.title}`;
      if (isTrue || isOther) expect(exitCode, why).toBe(isTrue ? 0 : 1);
      if (python) expect([inPython[index].result, inPython[index].exitCode], why).toEqual([verdict.result, exitCode]);
      // A page has no flags. Its reader compares what it shows.
      const page = await onPage(text, serviceCertificate);
      if (isTrue) expect(page, why).toBeDefined();
      if (isOther && page !== undefined) expect(page, why).not.toEqual(await onPage(truth, serviceCertificate));
    }
  });
  await fc.assert(property, { numRuns: runs, endOnFailure: true });
}

/** @returns The subject that a page shows, without the hints in its labels, if the page passes. */
async function onPage(text: string, pem: string) {
  const { result, isWhole, fields, proof } = text.startsWith("{")
    ? await judge(() => ({ receipt: text }), pem)
    : await decide(text, { carried: pem, certificate: { name: "service.pem", content: pem } });
  if (result !== "proven" && !isWhole) return undefined;
  const subject = fields.filter(({ label }) => /^(Key|Map|At|From|Before)/.test(label));
  return [proof?.at, ...subject.map(({ label, text }) => (label.includes("hex") ? `0x${text}` : text))];
}

/** Each era begins with a migration to another codec, and ends with a period of changes. */
async function lived(maps) {
  const moments = [];
  const migrations = [];
  let running = null;
  for (const era of ERAS) {
    const endpoints = {};
    for (const [name, { kinds, written, removed }] of Object.entries(maps)) {
      const [own, { of }] = [handle(name, kinds[era]), KINDS[kinds[era]]];
      const put = (tx) => void written[era].map((id) => tx.map(own).put(of(id), id));
      endpoints[`PUT /${name}`] = write({ allow: everyone, handler: put });
      endpoints[`DELETE /${name}`] = write({ allow: everyone, handler: (tx) => tx.map(own).delete(of(removed[era])) });
      endpoints[`GET /${name}/:id`] = history({ allow: everyone, map: own, key: ({ params }) => of(+params.id) });
      if (era === 0) continue;
      const before = handle(name, kinds[era - 1]);
      const each = (tx, key, id) => void [tx.map(before).delete(key), tx.map(own).put(of(id), id)];
      migrations.push(migration(`${name} ${era}`, { map: before, each }));
    }
    const app = defineApp({ name: "questions", browse: everyone, endpoints, migrations: [...migrations] });
    await running?.node.stop();
    running = await (running ? resume(running.dir, { app }) : found({ app }));
    await running.until(() => era === 0 || running.events.some(({ name }) => name === migrations.at(-1).name));
    const change = async (method) => {
      for (const name of Object.keys(maps)) expect((await call(running.node, method, `/${name}`)).status).toBe(200);
      const time = Date.now() + 20;
      await vi.waitUntil(() => Date.now() > time + 20);
      return new Date(time).toISOString();
    };
    moments.push({ since: await change("PUT"), at: await change("DELETE") });
    await change("PUT");
  }
  const { node, dir } = running;
  const serviceCertificate = await readFile(join(dir, "service.pem"), "utf8");
  const files = {
    ledger: dir,
    secrets: new LedgerSecrets(await secretsIn(dir)),
    serviceCertificate,
    isCommitted: true,
  };
  return { node, moments, files, at: await newDirectory(), count: 0 };
}

function questionsOf(name, { kinds, era, id, isState }, moments) {
  const { of, typed = JSON.stringify, prefix } = KINDS[kinds[era]];
  const common = { name, id, time: moments[era], otherTime: moments[(era + 1) % ERAS.length] };
  const others = [...kinds.map((kind) => bytesOf(kind, id)), bytesOf(kinds[era], id === 17 ? 18 : 17)];
  const ofKey = { ...common, type: "get", typed: typed(of(id)), bytes: bytesOf(kinds[era], id), others };
  if (prefix === undefined) return [{ ...ofKey, today: bytesOf(kinds.at(-1), id) }];
  const [text, bytes] = prefix(id);
  const prefixes = [...kinds.flatMap((kind) => KINDS[kind].prefix?.(id)[1] ?? []), ofKey.bytes, new Uint8Array()];
  return [
    { ...ofKey, today: bytesOf(kinds.at(-1), id) },
    { ...common, type: isState ? "state" : "export", typed: text, bytes, others: prefixes },
  ];
}

/** The true answer, and what each route gives for other bytes, another map and another time. */
async function answersTo({ name, id, type, typed, bytes, today, others, time, otherTime }, service) {
  const { node, files, at } = service;
  const certificate = ["--service-cert", join(files.ledger, "service.pem")];
  const when = type === "export" ? ["--from", time.since, "--to", time.at] : ["--at", time.at];
  const [part, route] = type === "get" ? ["key", "history"] : ["prefix", "changes"];
  const asked = [...certificate, ...when, `--${part}=${typed}`];
  const fileOf = (page) =>
    type === "get"
      ? page
      : auditFileStart(files.serviceCertificate, { version: 2 }) + auditFilePage(page) + auditFileEnd();

  const out = at(`${service.count++}`);
  const subject = type === "get" ? ["--", typed] : [`--prefix=${typed}`];
  const source = ["--url", node.apiUrl, ...certificate, "--map", name];
  const made = await command(["proof", type, ...source, ...when, "--record", "--out", out, ...subject]);
  expect(made.code, `${made.out} ${made.err}`).toBe(0);
  const truth = await readFile(out, "utf8");
  const cases = [{ label: "the true answer", flags: [out, ...asked, "--map", name], text: truth, isTrue: true }];
  const add = async (label, page, isOther, flags = ["--map", name]) => {
    const [path, text] = [at(`${service.count++}`), fileOf(page)];
    await writeFile(path, text);
    cases.push({ label, flags: [path, ...asked, ...flags], text, truth, isOther });
  };
  const ask = async (path, { since, at }, ...rest) => {
    for (const version of type === "state" ? ["2", "3"] : ["1", "2&record=true", "3", "3&record=true"]) {
      const whole = `${path}proof=true&proofVersion=${version}&${type === "export" ? `since=${since}&until` : "at"}=${at}`;
      const { status, body } = await callBytes(node, whole);
      const text = Buffer.from(body).toString();
      if (status === 200) await add(whole, text, ...rest);
      else expect(`${version[0]} ${text}`).toMatch(/^[12] .*had another codec/);
    }
  };
  const pathOf = (map, bytes) =>
    `/node/maps/${map}/${route}?${part}64=${encodeURIComponent(Buffer.from(bytes).toString("base64"))}&`;
  const fromLedger = async (given) => {
    const [since, until] = [new Date(time.since), new Date(time.at)];
    if (type === "get") return (await proveFromLedger({ ...files, map: name, key: given, at: until })).proof;
    const scope = given.length === 0 ? {} : { prefix: given };
    return (await exportFromLedger({ ...files, map: name, ...scope, since, until }).next()).value.page;
  };

  for (const hex of new Set([bytes, ...others, Buffer.from(typed), Buffer.from(`${id}`)].map(hexOf))) {
    const other = new Uint8Array(Buffer.from(hex, "hex"));
    await ask(pathOf(name, other), time, hex !== hexOf(bytes));
    if (type !== "state") await add(`${hex} from the ledger`, await fromLedger(other), hex !== hexOf(bytes));
  }
  if (type !== "state")
    expect(JSON.parse(await fromLedger(typed))[part]).toEqual(JSON.parse(await fromLedger(bytes))[part]);
  if (type === "get") await ask(`/${name}/${id}?`, time, hexOf(today) !== hexOf(bytes));
  await ask(pathOf(name, bytes), otherTime, true);
  await ask(pathOf(name.toUpperCase(), Buffer.from(typed)), time, true, []);
  return cases;
}
