/** The commands on the folder of an embedded ledger. */

import { readFile, rename, rm, writeFile } from "node:fs/promises";
import { open } from "@sealane/embedded";
import { openLogSource } from "@sealane/operate/store";
import { expect, onTestFinished, test } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { runPython } from "../../../packages/verify/test/python.js";
import { launch, started } from "./command.js";
import { command } from "./fake-io.js";
import { LISTEN } from "./listen.js";
import { newDirectory } from "./service.js";

async function run(code: number, ...args: string[]): Promise<string> {
  const ended = await command(args);
  const text = [ended.out, ended.err].flat().join("\n").trim();
  expect(ended.code, text).toBe(code);
  expect(text).not.toContain("unexpected");
  return text;
}

test("`events` finds a caller's events in a period, and prints their text as text", async () => {
  const at = await newDirectory();
  let now = Date.UTC(2025, 10, 29, 23);
  const ledger = await open(at("ledger"), { clock: () => now });
  for (const as of ["ada", "ada", "adam", "ada"]) {
    await ledger.append({ id: 2n ** 63n, note: "\u009b2J" }, { as, prefix: "acme/", tags: [`for:${as}`] });
    now += 10 * 3_600_000;
  }
  await ledger.close();
  const events = (code, flags) => run(code, "events", "--data-dir", at("ledger"), ...flags.split(" "));
  expect(await events(0, "--caller ada --from 2025-11-30 --to 2025-11-30")).toBe(
    'acme/0000000002  2025-11-30T09:00:00.000Z  by "ada" (unverified)  {"id":9223372036854775808,"note":"\\u009b2J"}',
  );
  expect(JSON.parse(await events(0, "--prefix acme/ --newest-first --limit 1 --json")).key).toBe("acme/0000000004");
  expect(JSON.parse(await events(0, "--tag for:adam --json")).key).toBe("acme/0000000003");
  expect(await events(2, "--tag for:adam --tag for:ada")).toContain("only once");
  expect(await events(0, "--caller grace")).toContain("no such event");
  expect(await events(1, "--prefix acme")).toContain("must end with a slash");
  expect(await events(2, "--from 2025-12-01 --to 2025-11-01")).toContain("before --to");
});

test("after a restore that has lost an event, the others keep their time stamps", async () => {
  const at = await newDirectory();
  const authority = await startAuthority(at("tsa"));
  async function append(value) {
    const ledger = await open(at("ledger"), { checkpoints: { timestamp: authority.url } });
    await ledger.append(value);
    await ledger.close();
  }
  const from = new Date();
  await append("first");
  const to = new Date();
  await append("kept");
  // The first time stamp of this write also covers the lost one.
  await run(0, "put", "last", "1", "--data-dir", at("ledger"));
  await run(0, "backup", at("backup"), "--data-dir", at("ledger"));
  await append("lost");
  const key = at("ledger/member0.encryption.private.pem");
  await run(0, "ledger", "recover-secrets", at("backup"), "--encryption-key", key, "--out", at("secrets"));
  const given = ["--secrets", at("secrets"), "--service-cert", at("ledger/service.pem")];
  await run(0, "restore", at("backup"), "--embedded", "--data-dir", at("new"), ...given);

  const restored = await open(at("new"));
  onTestFinished(() => restored.close());
  expect((await restored.append("new")).key).toMatch(/^0000000003-[0-9a-f]{8}$/);
  const checkpoints = { log: await openLogSource(at("ledger/log")) };
  await writeFile(at("report.html"), await restored.report({ from, to, checkpoints }));
  const trust = ["--service-cert", at("new/service.pem"), "--timestamp-ca", authority.rootFile];
  expect(await run(0, "verify", at("report.html"), ...trust)).toMatch(/complete: event 1, without a gap.*time-stamped/);
  await expect(restored.report({ checkpoints, onPage() {} })).rejects.toThrow("After a restore, begin a new log");

  await restored.close();
  await rename(at("ledger/log"), at("new/former-log"));
  const stamping = await open(at("new"), { checkpoints: { timestamp: authority.url } });
  onTestFinished(() => stamping.close());
  await writeFile(at("all.html"), await stamping.report({ from, onPage() {} }));
  const { proof, facts } = await stamping.proof("last");
  await writeFile(at("last.json"), proof);
  const [name] = (await readFile(at("new/former-log/timestamps/index"), "utf8")).split("\n").slice(-2);
  const token = await readFile(at(`new/former-log/timestamps/${name}`), "base64");
  const [{ txId, to: restoredMs }] = facts.recoveries;
  const accepting = [...trust, "--accept-recovery", `${txId.view}.${txId.seqno}@${new Date(restoredMs).toISOString()}`];
  const python = (file: string) => runPython([at(file), ...trust.slice(0, 2)]).stdout;
  for (const file of ["all.html", "last.json"]) {
    const text = await readFile(at(file), "utf8");
    expect(text).toContain(token);
    expect(await run(0, "verify", at(file), ...accepting)).toContain(", time-stamped");
    expect(runPython([at(file), ...trust.slice(0, 2), ...accepting.slice(-2)]).status).toBe(0);
    expect(python(file)).toContain("time stamps, which were not checked");
    await writeFile(at(file), text.replace(/("shared":\{[^[]*\[")[^"]*/, `$1${"A".repeat(43)}=`));
    expect(await run(1, "verify", at(file), ...accepting)).toContain("belongs to another history");
    await writeFile(
      at(file),
      text
        .replace('{"version":3,', '{"version":2,')
        .replace('{"format":"sealane/bundle/2', '{"format":"sealane/bundle/1'),
    );
    expect(await run(1, "verify", at(file), ...accepting)).toContain("malformed");
    expect(python(file)).not.toContain("time stamps, which were not checked");
  }
});

test("commands use a folder with and without its program, and after a restore", { timeout: 120_000 }, async () => {
  const at = await newDirectory();
  const folder = ["--data-dir", at("ledger")];
  expect(await run(1, "get", "a", ...folder)).toContain("there is no ledger");
  expect(await run(0, "put", "a", "1", "--as", "ada", ...folder)).toContain("this command begins one");
  expect(await run(0, "put", "a", "1", ...folder)).toMatch(/^\S+ a\nsealane: nothing was written/);
  expect(await run(2, "get", "a", "--url", "https://127.0.0.1:1", ...folder)).toContain("does not go with");
  const program = await open(at("ledger"));
  await program.put("a", 2);
  expect(await run(0, "get", "a", ...folder)).toBe("2");
  await program.close();
  expect(await run(0, "history", "a", "--times", ...folder)).toContain("ada (program's word)");
  expect(await run(0, "list", ...folder)).toMatch(/^a .* 2$/m);
  await run(0, "proof", "get", "a", "--out", at("first.json"), ...folder);
  expect(await run(1, "start", ...folder, ...LISTEN)).toContain("--public");

  await run(0, "rotate-service-key", "--member-key", at("ledger/member0.private.pem"), ...folder);
  const confirm = ["verify", at("first.json"), "--service-cert", at("ledger/service.pem"), "--with", at("ledger")];
  await run(0, "put", "b", "3", ...folder);
  const key = at("ledger/member0.encryption.private.pem");
  expect(await run(0, "backup", at("backup"), ...folder)).toContain(at("ledger/recovery-key.pem"));
  await run(0, "ledger", "recover-secrets", at("backup"), "--encryption-key", key, "--out", at("secrets"));
  await run(0, ...confirm, "--secrets", at("secrets"));

  const trust = ["--service-cert", at("ledger/service.pem")];
  const again = ["--data-dir", at("again")];
  const node = await started(
    launch(["restore", at("backup"), "--secrets", at("secrets"), ...trust, ...again, "--public", "--json", ...LISTEN]),
  );
  onTestFinished(() => void node.process.kill("SIGKILL"));
  expect(await run(0, "get", "b", ...again)).toBe("3"); // It has ports now.
  await new Promise((resolve) => node.process.once("close", resolve).kill("SIGTERM"));
  const restored = await open(at("again"));
  expect((await restored.get("b")).value).toBe(3);
  await restored.close();

  // Without ports, the folder stays its owner's alone.
  const restore = ["restore", at("backup"), "--embedded", "--secrets", at("secrets"), ...trust, "--data-dir"];
  await run(0, ...restore, at("quiet"), "--dry-run");
  await run(0, ...restore, at("quiet"));
  for (const used of ["quiet", "backup"])
    expect(await run(1, ...restore, at(used), "--dry-run")).toContain("already has");
  expect(await run(0, "get", "b", "--data-dir", at("quiet"))).toBe("3");
  await run(0, "put", "c", "4", "--data-dir", at("quiet"));
  expect(await run(1, "start", "--data-dir", at("quiet"), ...LISTEN)).toContain("--public");
  await run(2, "backup", at("quiet/log/backup"), "--data-dir", at("quiet"));
});

test("proofs and files carry the time stamps of the folder's log", { timeout: 120_000 }, async () => {
  const at = await newDirectory();
  const folder = ["--data-dir", at("ledger")];
  // OpenSSL rounds down to seconds. With this accuracy, each stamp is still over a second late.
  const authority = await startAuthority(at("tsa"), { key: "rsa", accuracySeconds: 2 });
  const log = [at("ledger/log"), "--ledger", at("ledger"), "--state-dir", at("ledger/publisher")];
  const publish = (code: number) =>
    run(code, "checkpoint", "publish", ...log, "--origin", "test/log", "--timestamp", authority.url);
  const trust = ["--service-cert", at("ledger/service.pem")];
  const verify = async (code: number, file: string, ...more: string[]) => {
    const words = ["verify", at(file), ...trust, "--timestamp-ca", authority.rootFile, ...more];
    await run(code, "proof", ...words);
    return run(code, ...words);
  };
  const exported = (code = 0, ...more: string[]) =>
    run(
      code,
      "proof",
      "export",
      "--from",
      "2020-01-01",
      "--record",
      "--out",
      at("audit.html"),
      "--force",
      ...folder,
      ...more,
    );
  for (const key of ["a", "b"]) {
    await run(0, "put", key, "1", ...folder);
    expect(await publish(0)).toContain("time-stamped by 127.0.0.1");
  }
  await publish(0);
  expect(authority.requests).toBe(2);
  await run(0, "proof", "get", "a", "--out", at("a.json"), ...folder);
  expect(await verify(0, "a.json")).toMatch(/^Transaction .*, time-stamped \d+ seconds? later/);
  expect(await verify(1, "a.json", "--timestamp-within", "1s")).toContain("proves little");
  expect(await exported()).toContain("Add --wait");
  expect(await verify(1, "audit.html")).toContain("its end has none");
  expect((await readFile(at("audit.html"), "utf8")).match(/"token":"/g)).toHaveLength(2);
  expect(await exported(1, "--wait", "1ms")).toContain("has got no time stamp within");
  let isWaiting = true;
  const waiting = exported(0, "--wait", "1m").finally(() => {
    isWaiting = false;
  });
  while (isWaiting) await publish(0);
  expect(await waiting).not.toContain("will not pass");
  expect(await verify(0, "audit.html")).toMatch(/with time stamps up to .*, but none before/);
  expect(await verify(1, "audit.html", "--timestamp-pause", "30d")).toContain("its time stamps pause for");

  await run(0, "put", "c", "1", ...folder);
  expect(await run(0, "proof", "get", "c", "--out", at("c.json"), ...folder)).toContain("no time stamp covers");
  expect(await verify(1, "c.json")).toContain("has no time stamp");
  await exported();
  expect(await verify(1, "audit.html")).toContain("1 change without a time stamp");
  for (const file of ["a.json", "audit.html"]) {
    const { status, stdout } = runPython([at(file), ...trust]);
    expect([status, stdout]).toEqual([0, expect.stringContaining("time stamps, which were not checked")]);
  }
  authority.answer = () => "garbage";
  expect(await publish(1)).toContain("sends no valid time stamp");
  await rm(at("ledger/log/timestamps"), { recursive: true });
  expect(await run(1, "proof", "get", "a", "--checkpoints", at("ledger/log"), ...folder)).toContain(
    "has no time stamp",
  );
});
