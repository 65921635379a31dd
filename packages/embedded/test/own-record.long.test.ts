/** The proof of a caller, if the proven entry also changes that caller's record. */
import { writeFile } from "node:fs/promises";
import { defineApp, everyone, putUser, removeUser, write } from "@sealane/node/app";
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
