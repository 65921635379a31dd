/** Checks the reports of an embedded ledger, with time stamps and witnesses. */
import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { openPublisher, startWitness } from "@sealane/operate";
import { openLogSource } from "@sealane/operate/store";
import { parsePolicy, verify } from "@sealane/verify";
import { timestampAuthority } from "@sealane/verify/timestamps";
import { expect, onTestFinished, test, vi } from "vitest";
import { startAuthority } from "./authority.js";
import { all, newFolder, opened, temporary, warnings } from "./support.js";

async function stamping() {
  const folder = await newFolder();
  const authority = await startAuthority(`${folder}-tsa`);
  const ledger = await opened(folder, { as: "ada", checkpoints: { timestamp: authority.url, onError() {} } });
  const { serviceCertificate } = ledger;
  const check = (file) =>
    verify(file, { serviceCertificate, timestamps: { authority: timestampAuthority(authority.root) } });
  return { folder, authority, ledger, check };
}
const STAMPED = { result: "proven", title: expect.stringMatching(/with time stamps up to .*, but none before \S+$/) };

test("a report has its time stamps, and fails if the authority does", async () => {
  const { folder, authority, ledger, check } = await stamping();
  await ledger.append(1);
  expect(await check(await ledger.report({ title: "November", callers: true }))).toMatchObject(STAMPED);
  const reader = await opened(folder);

  authority.answer = () => "<html>";
  await ledger.append(2);
  await expect(ledger.report()).rejects.toMatchObject({
    code: "unreachable",
    message: expect.stringContaining("authority"),
  });
  const heard = warnings();
  const log = await openLogSource(join(folder, "log"));
  for (const file of await Promise.all([
    ledger.report({ checkpoints: false }),
    reader.report(),
    reader.report({ checkpoints: { log } }),
  ]))
    expect((await check(file)).result).not.toBe("proven");
  expect(heard).toEqual(Array(2).fill(expect.stringContaining("without a time stamp")));
});

test("a large report waits in a file that has no name", async () => {
  const { folder, ledger, check } = await stamping();
  for (let count = 0; count < 12; count++) await ledger.append("x".repeat(900_000));
  vi.stubEnv("TMPDIR", `${folder}-tmp`);
  onTestFinished(() => void vi.unstubAllEnvs());
  await expect(ledger.report()).rejects.toMatchObject({ code: "storage-failed" });
  await mkdir(`${folder}-tmp`);
  const file = await ledger.report();
  expect(await readdir(`${folder}-tmp`)).toEqual([]);
  expect(await check(file)).toMatchObject({ ...STAMPED, facts: { changes: 12 } });
});

test("a report is witnessed, by its own log or a published one, or it fails", async () => {
  const folder = await newFolder();
  const plain = await opened(folder);
  const place = { ledger: folder, stateDir: join(folder, "publisher"), to: join(folder, "log") };
  const publisher = await openPublisher({ ...place, origin: "example.com/invoices" });
  await publisher.close();
  const witness = await startWitness({ stateDir: `${folder}-witness`, name: "auditor", logs: [publisher.key] });
  onTestFinished(() => witness.stop());
  const policy = `log ${publisher.key}\n${witness.policyLine}\nquorum auditor\n`;
  const ledger = await opened(folder, { checkpoints: { policy, everyMs: 200, onError() {} } });
  await ledger.append(1, { as: "ada" });
  const checkpoints = { log: await openLogSource(place.to), policy };
  const demands = { serviceCertificate: ledger.serviceCertificate, witnesses: { policy: parsePolicy(policy) } };
  for (const file of await Promise.all([ledger.report(), plain.report({ checkpoints })]))
    expect(await verify(file, demands)).toMatchObject({ result: "proven", level: "witnessed" });

  await witness.stop();
  const failing = [ledger.report(), plain.report({ checkpoints, timeoutMs: 4_000 })];
  await Promise.all(failing.map((made) => expect(made).rejects.toThrow("lacks its time stamps or witnesses")));
});

test("a stream reads only as far as its reader, and fails if the ledger ends before it", async () => {
  const ledger = await temporary();
  for (let count = 0; count < 20; count++) await ledger.append("x".repeat(900_000));
  const onPage = vi.fn();
  const file = await ledger.report({ onPage });
  await ledger.get("0000000001");
  await ledger.close();
  await expect(all(file)).rejects.toMatchObject({ code: "aborted" });
  expect(onPage).toHaveBeenCalledOnce();
});

test("a report that cannot show that it is complete warns", async () => {
  const heard = warnings();
  const ledger = await temporary({ clock: () => Date.UTC(2025, 0, 1) });
  await ledger.append(1);
  await all(await ledger.report());
  expect(heard).toEqual([expect.stringContaining("cannot show that it is complete")]);
});
