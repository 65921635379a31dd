/** Operators put old disks back, on real processes. Also runs the commands of `docs/auditor.md`. */
import { spawn } from "node:child_process";
import { cp, readFile, writeFile } from "node:fs/promises";
import { delimiter } from "node:path";
import { connect } from "@sealane/client";
import { settled } from "@sealane/test-support/settled";
import { expect, test } from "vitest";
import { finished, MAIN } from "./command.js";
import { command } from "./fake-io.js";
import { LISTEN } from "./listen.js";
import { fails, newDirectory, run } from "./service.js";

test("a kept root and --contains each catch a fork and a cut-off end", async () => {
  const at = await newDirectory();
  const founder = await run(at("a"), "start", ...LISTEN);
  const shared = await founder.save(at("shared.json"), (await founder.client.put("k", 0)).txId);
  await founder.stop();
  for (const copy of ["b", "old"]) await cp(at("a"), at(copy), { recursive: true });

  const honest = await run(at("a"), "start");
  // Both forks sign their view first, so they give their write the same id.
  await settled(honest.client);
  const { txId } = await honest.client.put("k", 100);
  const auditor = honest.auditor();
  await auditor.check();
  await writeFile(at("root.txt"), `${auditor.save()}\n`);
  const kept = [await honest.save(at("r.json"), txId), await honest.save(at("r.cose"), txId, "--cose"), at("root.txt")];
  await honest.stop();
  const saved = await readFile(at("root.txt"), "utf8");

  const other = await run(at("b"), "start");
  await settled(other.client);
  await expect(other.auditor(saved).check()).rejects.toMatchObject({ name: "ContradictionError", code: "cut-off" });
  expect((await other.client.put("k", 999)).txId).toBe(txId);
  await expect(other.auditor(saved).check()).rejects.toMatchObject({ code: "forked" });
  await other.client.put("later", 1);
  await expect(other.auditor(saved).check()).rejects.toMatchObject({ code: "forked" });
  const asked = await command(["verify", at("r.json"), "--with", other.apiUrl, ...other.trust]);
  expect(asked).toEqual(fails(/is forked/));
  await other.stop();

  const verify = (dir: string, ...args: string[]) =>
    command(["ledger", "verify", at(dir), "--contains", shared, ...args]);
  for (const dir of ["a", "b", "old"]) expect(await verify(dir)).toMatchObject({ code: 0 });
  for (const file of kept) {
    expect(await verify("a", "--contains", file)).toMatchObject({ code: 0, err: "" });
    expect(await verify("b", "--contains", file)).toEqual(fails(/the ledger is forked/));
    expect(await verify("old", "--contains", file)).toEqual(fails(/the ledger is cut off/));
  }
  const { code, out } = await verify("b", "--contains", at("r.json"), "--json");
  const contains = [{ result: "contained" }, { result: "forked", txId }];
  expect([code, JSON.parse(out[0] ?? "")]).toMatchObject([1, { ok: false, contains }]);

  // After one more election the fork has other transaction ids too.
  const third = await run(at("old"), "start");
  await third.auditor().check();
  await third.stop();
  const fourth = await run(at("old"), "start");
  await fourth.client.put("k", 7);
  await expect(fourth.auditor(saved).check()).rejects.toMatchObject({ code: "forked" });
});

test("after a restore, the current certificate verifies what was kept and shows what was lost", async () => {
  const at = await newDirectory();
  const old = await run(at("node0"), "start", ...LISTEN);
  const [kept, lost] = [(await old.client.put("kept", 1)).txId, (await old.client.put("lost", 1)).txId];
  for (const [name, txId] of Object.entries({ kept, lost })) {
    await old.save(at(`${name}.json`), txId);
    await old.save(at(`${name}.cose`), txId, "--cose");
  }
  await old.stop();
  const member = ["--encryption-key", at("node0/member0.encryption.private.pem")];
  await command(["ledger", "recover-secrets", at("node0"), ...member, "--out", at("secrets.json")]);
  expect(await command(["backup", at("backup"), "--data-dir", at("node0")])).toMatchObject({ code: 0 });
  const to = ["--to", kept.replace(/\d+$/, (seqno) => `${Number(seqno) + 1}`), "--secrets", at("secrets.json")];
  const now = await run(at("restored"), "restore", at("backup"), ...to, ...old.trust, ...LISTEN);

  const link = await now.save(at("link.txt"), kept, "--consistency");
  await writeFile(at("chain.json"), JSON.stringify(await now.client.call("GET /node/identities")));
  const verify = (name: string, ...args: string[]) => command(["verify", at(name), ...now.trust, ...args]);
  const onlyFormer = { code: 1, err: expect.stringContaining("only a former key") };
  for (const form of ["json", "cose"]) {
    expect(await verify(`kept.${form}`)).toEqual(fails(/add --with/));
    for (const source of [now.apiUrl, at("restored"), link]) {
      expect((await verify(`kept.${form}`, "--with", source)).out[0]).toBe(`Transaction ${kept} is committed`);
      expect(await verify(`kept.${form}`, "--with", source, "--claims", link)).toEqual(fails(/claims are not those/));
    }
    expect(await verify(`kept.${form}`, "--with", at("chain.json"))).toMatchObject(onlyFormer);
    for (const source of [now.apiUrl, at("restored"), at("chain.json")])
      expect(await verify(`lost.${form}`, "--with", source)).toEqual(fails(/a restore has lost it/));
    expect(await verify(`lost.${form}`, "--with", link)).toEqual(fails(/forked/));
    expect(await verify(`lost.${form}`, "--with", at("node0"))).toEqual(fails(/other-service/));
  }
  // The endorsement that a recovery puts into a receipt is as weak as the chain.
  await now.save(at("endorsed.json"), kept);
  expect(await verify("endorsed.json")).toMatchObject(onlyFormer);
  expect(await verify("kept.json", "--with", at("secrets.json"))).toEqual(fails(/is not a consistency receipt or/));
  expect((await verify("link.txt")).out[0]).toMatch(/^The service signed its ledger up to/);
});

test("the commands and the program of the pages for auditors work", async () => {
  const at = await newDirectory();
  const node = await run(at("node0"), "start", ...LISTEN);
  await node.auditor().check();
  await cp(at("node0/ledger"), at("old-disk"), { recursive: true });
  await cp(at("node0/service.pem"), at("service.pem"));
  const read = (name) => readFile(new URL(`../../../docs/${name}`, import.meta.url), "utf8");
  const page = (await read("auditor.md")) + (await read("reference/reports.md"));
  await writeFile(at("contract.pdf"), "%PDF");

  const built = new URL("../../../packages/client/dist/", import.meta.url);
  const program = /^```js\n(.*?)^```$/ms.exec(page)?.[1]?.replace("sealane/client", `${built.href}index.js`);
  await writeFile(at("check.mjs"), program ?? "");
  const { check } = await import(/* @vite-ignore */ at("check.mjs"));
  const { saved } = await check(node.client, undefined);

  await writeFile(at("sealane"), `#!/bin/sh\nexec "${process.execPath}" "${MAIN}" "$@"\n`, { mode: 0o755 });
  const env = {
    PATH: `${at(".")}${delimiter}${process.env.PATH}`,
    SEALANE_URL: node.apiUrl,
    SEALANE_SERVICE_CERT: "service.pem",
  };
  const steps = [...page.matchAll(/^\$ (.*)\n((?:[^$`].*\n)*)/gm)];
  expect(steps.length).toBeGreaterThan(8);
  for (const [, line = "", output = ""] of steps) {
    const { stdout, stderr } = await finished(spawn("sh", ["-c", line], { cwd: at("."), env }));
    const pattern = output.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&").replaceAll("…", ".+");
    expect({ line, stdout, stderr }).toEqual({ line, stdout: expect.stringMatching(`^${pattern}$`), stderr: "" });
  }
  const renewed = connect({ urls: [node.apiUrl], serviceCertificate: await readFile(at("service.pem"), "utf8") });
  const last = await check(renewed, saved).finally(() => renewed.close());
  expect([new TextDecoder().decode(last.change.value), last.saved === saved]).toEqual(["950", false]);
});
