/** Reports of a real ledger's events: from a program, from the command, and from the files. */
import { cp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { verify } from "@sealane/verify";
import { expect, test } from "vitest";
import { newFolder, opened, warnings } from "../../../packages/embedded/test/support.js";
import { decide } from "../../../packages/receipt/src/page/audit/decide.js";
import { verifyInPython } from "../../../packages/verify/test/python.js";
import { command } from "./fake-io.js";

test("after a restore has lost an event, each kind of report has no gap and no repeat", async () => {
  const folder = await newFolder();
  const [backup, key, secrets, out] = ["backup", "key.pem", "secrets.json", "out.html"].map(
    (name) => `${folder}-${name}`,
  );
  warnings();
  async function append(...values: number[]) {
    const ledger = await opened(folder, { backup });
    for (const value of values) await ledger.append(value, { prefix: "acme/" });
    await ledger.close();
  }
  await append(1, 2);
  await cp(backup, `${backup}-old`, { recursive: true });
  await append(3);
  await rename(`${folder}/recovery-key.pem`, key);
  for (const lost of [folder, backup]) await rm(lost, { recursive: true });
  await rename(`${backup}-old`, backup);
  expect(await command(["restore", backup, "--key", key, "--data-dir", folder])).toMatchObject({ code: 0 });
  await append(4, 5);

  const ledger = await opened(folder, { backup });
  const { serviceCertificate } = ledger;
  const file = await text(await ledger.report({ prefix: "acme/", record: true }));
  await expect(ledger.report({ prefix: "acme" })).rejects.toThrow("separator");
  await ledger.close();
  const { facts, title } = await verify(file, { serviceCertificate });
  expect(title).toContain("events 1 to 4, without a gap");
  const [{ txId, to }] = facts.recoveries;
  const acceptedRecoveries = [`${txId.view}.${txId.seqno}@${new Date(to).toISOString()}`];
  expect((await verify(file, { serviceCertificate, acceptedRecoveries })).result).toBe("proven");

  expect(facts.numbering.afterRestore).toBeGreaterThan(0);
  const made = async (...words: string[]) => {
    const { out: lines } = await command(["proof", ...words, "--prefix", "acme/", "--out", out, "--force", "--json"]);
    return JSON.parse(lines[0]);
  };
  expect((await made("state", "--data-dir", folder)).numbering).toEqual(facts.numbering);
  await command(["ledger", "recover-secrets", backup, "--encryption-key", key, "--out", secrets]);
  await writeFile(`${folder}.pem`, serviceCertificate);
  const files = ["--ledger", backup, "--secrets", secrets, "--service-cert", `${folder}.pem`];
  expect(await made("export", "--from", "2020-01-01", ...files)).toMatchObject({
    numbering: facts.numbering,
    began: new Date(facts.began).toISOString(),
  });
  const named = ["proof", "export", "--from", "2020-01-01", "--log", "acme", "--out", `${out}2`, "--json", ...files];
  expect(JSON.parse((await command(named)).out[0]).numbering).toEqual(facts.numbering);
  // Anyone can change the marks of a file without a signature.
  const unsigned = await verify(await readFile(out), { serviceCertificate });
  expect(unsigned.title).toContain(': 4 changes in the log "acme"');
  expect(unsigned.parts.map(({ text }) => text).join()).toContain("Nobody has signed which keys are events");
});

test("a report names its zone, and the commands take the name of a log as it is", async () => {
  const folder = await newFolder();
  const ledger = await opened(folder);
  const heard = warnings();
  await ledger.append(1, { prefix: "M%C3%BCller/" });
  await ledger.putMany([1, 2, 4].map((number) => [`beta/000000000${number}`, number]));
  const { serviceCertificate: carried } = ledger;
  const file = await text(await ledger.report({ prefix: "beta/", timeZone: "Asia/Kolkata" }));
  expect([file.includes('"timeZone":"Asia/Kolkata"'), heard]).toEqual([true, []]);
  expect((await decide(file, { carried })).claim).toContain("3 that only look like events");
  for (const timeZone of ["Berlin", "", 1])
    await expect(ledger.report({ timeZone })).rejects.toMatchObject({ code: "malformed" });
  await expect(ledger.report({ prefix: "Müller/" })).rejects.toMatchObject({ code: "not-found" });
  await ledger.append("theirs", { prefix: "M%C3%BCller/eu/" });
  await ledger.close();

  const out = `${folder}.html`;
  const exported = (...more: string[]) =>
    command(["proof", "export", "--data-dir", folder, "--from", "2020-01-01", "--out", out, ...more]);
  expect(await exported("--time-zone", "Berlin")).toMatchObject({
    code: 2,
    err: expect.stringContaining("Europe/Berlin"),
  });
  for (const [flag, text, code] of [
    ["--prefix", "Beta/", 1],
    ["--log", "Muller", 1],
    ["--prefix", "", 2],
    ["--log", "", 2],
  ])
    expect(await exported(flag, text), `${flag} ${text}`).toMatchObject({ code, out: [] });
  expect(await exported("--time-zone", "Europe/Berlin", "--log", "Müller")).toMatchObject({
    code: 0,
    out: expect.arrayContaining([expect.stringContaining('event 1, without a gap, in the log "Müller"')]),
  });
  const verifying = (name: string) => [out, "--service-cert", join(folder, "service.pem"), "--log", name];
  const names = ["Müller", "Muller"];
  expect(verifyInPython(names.map(verifying), folder).map(({ ok }) => ok)).toEqual([true, false]);
  for (const [code, name] of names.entries()) expect((await command(["verify", ...verifying(name)])).code).toBe(code);
  expect(await readFile(out, "utf8")).toContain('"timeZone":"Europe/Berlin"');
});
