/** The proof of a caller, if the proven entry also changes that caller's record. */
import { writeFile } from "node:fs/promises";
import { defineApp, everyone, putUser, recordsApp, removeUser, write } from "@sealane/node/app";
import { verify } from "@sealane/verify";
import { bundleText, USERS_MAP } from "@sealane/verify/parts";
import { utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { verifyInPython } from "../../verify/test/python.js";
import { newFolder, opened } from "./support.js";

const app = defineApp({
  name: "roles",
  authenticate: [{ headers: [], identify: () => ({ id: "ada", roles: [] }) }],
  endpoints: {
    "POST /roles/:role": write({
      allow: everyone,
      handler: (tx, { params: { role } }) =>
        role === "none" ? removeUser(tx, "ada") : putUser(tx, "ada", { roles: [role], credentials: [] }),
    }),
    "POST /notes/:role": write({
      allow: everyone,
      handler: (tx, { params }) => tx.put("notes", utf8(params.role), utf8("1")),
    }),
  },
});

test.each([false, true])("it shows the roles from before the entry (recorded: %s)", async (record) => {
  const folder = await newFolder();
  const ledger = await opened(folder, { app, gather: true });
  const { serviceCertificate } = ledger;
  const prove = async (map, key, options) =>
    (await ledger.proof({ endpoint: `/node/maps/${map}/history?key=${key}` }, { record, ...options })).proof;
  const ids = {};
  for (const role of ["clerk", "admin", "none"]) {
    const calls = await Promise.all(
      ["notes", "roles"].map((path) => ledger.call(`POST /${path}/:role`, { params: { role } })),
    );
    expect(calls[0].txId).toBe(calls[1].txId);
    ids[role] = calls[0].txId;
  }
  const before = (txId) => txId.replace(/\d+$/, (seqno) => seqno - 1);
  const withRecordAt = async (key, at) =>
    bundleText({ proof: await prove("notes", key), callers: await prove(USERS_MAP, "ada", { at }) });
  const cases = [
    [await prove("notes", "clerk", { callers: true }), null],
    [await prove("notes", "admin", { callers: true }), ["clerk"]],
    [await prove("notes", "none", { callers: true }), ["admin"]],
    [await withRecordAt("admin", ids.admin), null], // Release 0.4.0 made this form.
    [await withRecordAt("none", before(ids.admin)), "refused"],
    [await withRecordAt("admin", before(ids.none)), "refused"],
  ];
  await writeFile(`${folder}/own.pem`, serviceCertificate);
  await Promise.all(cases.map(([file], index) => writeFile(`${folder}/${index}.json`, file)));
  const inPython = verifyInPython(
    cases.map((_, index) => [`${index}.json`, "--service-cert", "own.pem"]),
    folder,
  );
  for (const [index, [file, expected]] of cases.entries()) {
    const { result, level, facts } = await verify(file, { serviceCertificate });
    const other = inPython[index];
    expect(result === "proven" ? (facts.user?.roles ?? null) : result).toEqual(expected);
    expect([other.result, other.level, other.change?.user?.roles]).toEqual([result, level, facts?.user?.roles]);
  }
});

test("a name that nobody has checked gets no roles, although an earlier release has added such a user", async () => {
  const [name, record] = ["ada (program's word)", '{"roles":["admin"],"credentials":[]}'];
  const handler = (tx) => tx.put(USERS_MAP, utf8(name), utf8(record));
  const old = defineApp({ name: "old", endpoints: { "PUT /user": write({ allow: everyone, handler }) } });
  const folder = await newFolder();
  let now = Date.UTC(2025, 0, 1);
  const ledger = await opened(folder, {
    app: { ...recordsApp, routes: [...recordsApp.routes, ...old.routes] },
    clock: () => now,
  });
  const { serviceCertificate } = ledger;
  await ledger.call("PUT /user");
  const { key, txId } = await ledger.append("approved", { as: "ada" });
  const to = new Date(now + 1);
  now += 60_000;
  const made = await ledger.proof(key, { callers: true });
  expect(made.proof).not.toContain("admin");

  const endpoint = `/node/maps/${USERS_MAP}/history?key=${encodeURIComponent(name)}`;
  const files = {
    "bundle.json": bundleText({ proof: made.proof, callers: (await ledger.proof({ endpoint }, { at: txId })).proof }),
    "report.html": await new Response(await ledger.report({ to, callers: true })).text(),
  };
  for (const [file, text] of Object.entries({ ...files, "own.pem": serviceCertificate }))
    await writeFile(`${folder}/${file}`, text);
  const rows = [];
  await verify(files["report.html"], { serviceCertificate, onRows: (some) => void rows.push(...some) });
  const { facts } = await verify(files["bundle.json"], { serviceCertificate });
  const cases = [["bundle.json"], ["report.html", "--list"]].map((words) => [...words, "--service-cert", "own.pem"]);
  const [bundle, report] = verifyInPython(cases, folder);
  expect([facts, rows[0], bundle.change, report.rows[0]].map(({ user }) => user)).toEqual([null, null, null, null]);
});
