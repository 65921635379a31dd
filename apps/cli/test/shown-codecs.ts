/**
 * What a built-in codec has written is shown as itself everywhere, also after the codec changes.
 */

import { spawnSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { connect } from "@sealane/client";
import { integer, json, map, rawBytes, tuple, u64, utf8Text } from "@sealane/kv";
import { defineApp, everyone, write } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { program } from "@sealane/test-support/programs";
import { verify } from "@sealane/verify";
import { cellText, contentOf } from "@sealane/verify/parts";
import * as fc from "fast-check";
import { expect, onTestFinished } from "vitest";
import { decide } from "../../../packages/receipt/src/page/audit/decide.js";
import { openDevConsole } from "../src/dev-service.js";
import { askConsole } from "./console.js";
import { command } from "./fake-io.js";
import { newDirectory, ok } from "./service.js";

const hexOf = (bytes) => Buffer.from(bytes).toString("hex");
/** Each has values whose bytes are also those of another kind. `json` is how a value is shown. */
const kind = (codec, values, toJson = (value) => value) => ({ codec, values, toJson });
const SIMPLE = [
  kind(utf8Text, fc.oneof(fc.stringMatching(/^[a-z][a-z0-9]{0,6}$/), fc.constantFrom("17", '"a"', "[1]", "a\0b"))),
  kind(u64, fc.oneof(fc.maxSafeNat(), fc.constant(0x09_0931_3131_3131))),
  kind(
    integer,
    fc.maxSafeInteger().map((value) => value + 0),
  ),
  kind(rawBytes, fc.oneof(fc.uint8Array({ minLength: 1 }), fc.constant(Uint8Array.of(49, 55))), (bytes) => ({
    hex: hexOf(bytes),
  })),
  kind(
    json((value) => value),
    fc.oneof(fc.nat(), fc.constantFrom("17", null, true), fc.array(fc.nat())),
  ),
];
const tupleOf = (parts) =>
  kind(tuple(...parts.map(({ codec }) => codec)), fc.tuple(...parts.map(({ values }) => values)), (values) =>
    values.map((value, index) => parts[index].toJson(value)),
  );
const KINDS = [...SIMPLE, tupleOf(SIMPLE), tupleOf([SIMPLE[0], tupleOf([SIMPLE[2], SIMPLE[3]])])];

/** Reads what a page or a line shows back into a value. */
function read({ form, text }, of) {
  if (form === "hex") return { hex: text };
  if (form === "escaped") return of === SIMPLE[0] ? read({ text: JSON.parse(text) }, of) : JSON.parse(JSON.parse(text));
  return of === SIMPLE[0] && !text.startsWith('"') ? text : JSON.parse(text);
}

/** @param runs - Each one draws a key and a value of every kind. */
export async function expectCodecsShown(runs: number): Promise<void> {
  let change = (_tx) => {};
  const endpoints = { "POST /change": write({ allow: everyone, handler: (tx) => change(tx) }) };
  const at = await newDirectory();
  const dir = at("service");
  const cluster = await startCluster({
    app: defineApp({ name: "codecs", browse: everyone, endpoints }),
    public: true,
    nodes: 1,
    dir,
  });
  const page = await openDevConsole({ warnLine: expect.fail }, { dir, urls: cluster.urls, users: {} }, {});
  const client = connect(cluster);
  onTestFinished(() => page.stop().then(cluster.stop));
  const certificate = ["--service-cert", join(dir, "node0/service.pem")];
  const flags = ["--url", cluster.urls[0], ...certificate, "--map", "m"];
  let round = 0;

  // All kinds follow each other in one map, as after migrations.
  const pairs = KINDS.map((ofKey, index) => [ofKey, KINDS[(index + 1) % KINDS.length]]);
  const entries = fc.tuple(...pairs.map(([ofKey, ofValue]) => fc.tuple(ofKey.values, ofValue.values)));
  const property = fc.property(entries, async (values) => {
    const since = new Date();
    const written = [];
    for (const [index, [key, value]] of values.entries()) {
      const [ofKey, ofValue] = pairs[index];
      const shown = { key: ofKey.toJson(key), value: ofValue.toJson(value) };
      change = (tx) => {
        tx.clear("m");
        tx.map(map("m", { key: ofKey.codec, value: ofValue.codec })).put(key, value);
      };
      const { txId } = await client.call("POST /change");
      written.push({ txId, shown, ofValue });

      expect(JSON.parse((await ok("list", ...flags, "--format", "json"))[0]).decoded).toEqual(shown);
      const [entry] = (await askConsole(page.url, "keys", { map: "m" })).answer.items;
      expect(read(entry.value, ofValue)).toEqual(shown.value);
      const [newest] = (await askConsole(page.url, "history", { map: "m", key: entry.key.id })).answer.items;
      expect([newest.key.text, newest.value]).toEqual([entry.key.text, entry.value]);

      // No command line has a control character, so such a key is typed as a JSON string.
      const isPlain = ofKey === SIMPLE[0] && !key.includes("\0");
      const typed = isPlain ? cellText(key) : (shown.key?.hex ?? JSON.stringify(shown.key));
      const [got] = await ok("get", ...flags, "--json", "--", typed);
      const stored = ofValue === SIMPLE[3] && { stored: contentOf(value) };
      expect(JSON.parse(got).value).toEqual(stored || shown.value);
      const [proof] = await ok("proof", "get", ...flags, "--", typed);
      const { fields } = await verify(proof, { serviceCertificate: cluster.serviceCertificate });
      const { label, text } = fields.find((field) => field.label.startsWith("Value"));
      const isText = ofValue === SIMPLE[0] && label === "Value";
      expect(label === "Value (hex)" ? { hex: text } : isText ? text : JSON.parse(text)).toEqual(shown.value);
    }
    const out = at(`${round++}.html`);
    await ok("proof", "export", ...flags, "--from", new Date(since - 1).toISOString(), "--out", out);
    const { table } = await decide(await readFile(out), { carried: cluster.serviceCertificate });
    for (const { txId, shown, ofValue } of written) {
      const cells = table.rows.filter((row) => row.at(-1) === txId).map((row) => [row[3]].flat()[0]);
      const cell = cells.find((each) => each.mark !== "removed");
      expect(read({ form: cell.mark, text: cell.text ?? cell }, ofValue)).toEqual(shown.value);
    }
  });
  await fc.assert(property, { endOnFailure: true, numRuns: runs });

  // Nothing signs a file that is made from a ledger, so only the commitment guards its codecs.
  change = (tx) => tx.map(map("m", { key: integer, value: u64 })).put(-5, 0x09_0931_3131_3131);
  await client.call("POST /change");
  await ok("proof", "get", ...flags, "--out", at("proof.json"), "--", "-5");
  await ok("verify", at("proof.json"), ...certificate, "--key=-5");
  const genuine = JSON.parse(await readFile(at("proof.json"), "utf8"));
  const python = (file) =>
    spawnSync(program("python3"), [
      fileURLToPath(new URL("../../../packages/verify/verify.py", import.meta.url)),
      file,
      ...certificate,
    ]);
  expect(python(at("proof.json")).status).toBe(0);
  const { service: _, signature: __, ...unsigned } = genuine;
  await writeFile(at("false.json"), JSON.stringify(unsigned).replace("u64", "text"));
  expect((await command(["verify", at("false.json"), ...certificate])).err).toContain(
    "its codecs are not those of its change",
  );

  const { err } = await command(["get", "x", "--url", cluster.urls[0], ...certificate]);
  expect(err).toMatch(/has no records.*--map\. You may list m,/);
}
