/** What `sealane verify` lets pass. Nodes and witnesses are real processes. */

import { execSync } from "node:child_process";
import { lstatSync } from "node:fs";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { need } from "@sealane/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { run as runCommand } from "../src/cli.js";
import { finished, launch } from "./command.js";
import { command, FakeIo } from "./fake-io.js";
import { ELECTING, LISTEN } from "./listen.js";
import { fails, newDirectory, ok, run, threeNodes } from "./service.js";

const EVER = ["--from", "2020-01-01"];
const nextMs = () => expect.poll(() => Date.now(), { interval: 1 }).toBeGreaterThan(Date.now() + 2);

async function verdictOf(...args) {
  const { code: exit, out, err } = await command(["verify", ...args, "--json"]);
  return { exit, err, ...JSON.parse(out[0] ?? "{}") };
}

/** @returns the witness's line of a policy. */
async function startWitness(directory, name, logKey) {
  const flags = ["--state-dir", directory, "--name", name, "--log", logKey, "--listen", "127.0.0.1:0", "--json"];
  const child = launch(["witness", ...flags]);
  const end = finished(child);
  onTestFinished(async () => {
    child.kill("SIGKILL");
    await end;
  });
  const { value } = await createInterface({ input: child.stdout })[Symbol.asyncIterator]().next();
  const { key, url } = JSON.parse(value ?? expect.fail((await end).stderr));
  return `witness ${name} ${key} ${url}\n`;
}

test("no file from old disks passes two witnesses or the true service, and each true one does", async () => {
  const at = await newDirectory();
  const { nodes } = await threeNodes(at("real"));
  const trust = ["--service-cert", at("real0/service.pem")];
  await nodes[0].client.put("a/1", 1);
  for (const { client } of nodes) await client.get("a/1");
  const publishing = (name, ...more) => [
    ...["checkpoint", "publish", at(`${name}-log`), "--state-dir", at(`${name}-state`)],
    ...["--ledger", at(`${name}0`), "--json", ...more],
  ];
  const { key } = JSON.parse((await ok(...publishing("real", "--origin", "example.com/deeds"))).join());
  await Promise.all(nodes.map(({ stop }) => stop("SIGKILL")));
  for (const part of ["0", "1", "2", "-log", "-state"])
    await cp(at(`real${part}`), at(`old${part}`), { recursive: true, filter: (path) => !lstatSync(path).isSocket() });
  const witnesses = await Promise.all(["v", "w"].map((name) => startWitness(at(name), name, key)));
  await writeFile(at("policy"), `log ${key}\n${witnesses.join("")}group both all v w\nquorum both\n`);
  const policy = ["--policy", at("policy")];
  const withLog = (name) => [...policy, "--checkpoints", at(`${name}-log`)];

  /** Runs one copy, which has the ports of the other one. */
  async function withCopy(name, work) {
    const copy = await Promise.all([0, 1, 2].map((index) => run(at(`${name}${index}`), "start", ...ELECTING)));
    await work(copy);
    await Promise.all(copy.map(({ stop }) => stop("SIGKILL")));
  }

  const questions = {};
  await withCopy("real", async ([{ client }]) => {
    await client.put("a/1", 2);
    const { txId } = await client.put("a/2", 3);
    await nextMs();
    // The map is quiet from here on, so no later change vouches for the end of a period.
    const quiet = new Date().toISOString();
    Object.assign(questions, {
      present: ["get", "a/1"],
      past: ["get", "a/1", "--at", quiet],
      absent: ["get", "a/2"],
      never: ["get", "never"],
      period: ["export", ...EVER, "--to", quiet],
      prefix: ["export", ...EVER, "--to", quiet, "--prefix", "a/"],
      quiet: ["export", "--from", quiet, "--to", new Date(Date.parse(quiet) + 1).toISOString()],
      state: ["state", "--at", quiet],
    });
    const published = async () => JSON.parse((await ok(...publishing("real", ...policy))).join()).size;
    await expect.poll(published).toBeGreaterThan(Number(txId.split(".")[1]));
  });
  /** Asks each question, and each node in turn. */
  const askAll = (copy, name, ...flags) =>
    Promise.all(
      Object.entries(questions).map(async ([kind, args], index) => {
        const file = at(`${name}.${kind}`);
        await ok("proof", ...args, ...flags, "--out", file, ...copy[index % 3].service);
        return file;
      }),
    );

  const stale = [];
  await withCopy("old", async (copy) => {
    stale.push(...(await askAll(copy, "old")), ...(await askAll(copy, "old-recorded", "--record")));
    expect(await verdictOf(at("old-recorded.present"), ...trust)).toMatchObject({ change: { value: "1" } });
    expect(await command(publishing("old", ...policy))).toMatchObject({ code: 1 });
    const waiting = ["proof", "get", "a/1", ...withLog("old"), "--wait", "0", "--out", at("waited")];
    expect(await command([...waiting, ...copy[0].service])).toEqual(fails(/no quorum has signed.*is written/));
    stale.push(at("waited"));
    // An old file stays until the witnesses have signed the new one.
    await writeFile(at("kept"), "old");
    for (const question of [questions.present, questions.period]) {
      const forced = ["proof", ...question, ...withLog("old"), "--wait", "0", "--out", at("kept"), "--force"];
      expect(await command([...forced, ...copy[0].service])).toEqual(fails(/is written.*kept\.unwitnessed-/));
      expect(await readFile(at("kept"), "utf8")).toBe("old");
    }
  });

  await withCopy("real", async (copy) => {
    const node = ["--with", copy[0].apiUrl];
    const publisher = new FakeIo();
    const published = runCommand(publishing("real", ...policy, "--every", "1s"), publisher);
    const stopPublisher = async () => {
      publisher.signal("SIGTERM");
      await published;
    };
    onTestFinished(stopPublisher);
    const plain = await askAll(copy, "plain");
    const recorded = await askAll(copy, "recorded", "--record");
    await writeFile(at("deed"), "%PDF");
    for (const kind of ["present", "period"]) await writeFile(at(`witnessed.${kind}`), "old");
    const [witnessed, printed] = await Promise.all([
      askAll(copy, "witnessed", ...withLog("real"), "--force"),
      ok("proof", "get", "a/1", ...withLog("real"), ...copy[1].service),
    ]);
    await writeFile(at("printed"), printed.join("\n"));

    const passes = async (file, level, ...args) =>
      expect(await verdictOf(file, ...trust, ...args), file).toMatchObject({ exit: 0, ok: true, level });
    for (const file of [...witnessed, at("printed")]) {
      await passes(file, "witnessed", ...policy, "--max-age", "1h");
      await passes(file, "recorded", ...node);
    }
    for (const file of recorded) await passes(file, "witnessed", ...withLog("real"));
    for (const file of plain.filter((name) => !name.endsWith("state"))) {
      await passes(file, "asserted", ...node);
      const demanded = await verdictOf(file, ...trust, ...withLog("real"));
      expect(demanded, file).toMatchObject({ exit: 1, ok: false, code: "below-level", level: "asserted" });
    }
    expect(await command(["verify", recorded[0], ...trust, ...policy])).toEqual(fails(/Add --checkpoints/));
    expect(await verdictOf(at("real-log/checkpoint"), ...policy)).toMatchObject({ exit: 0, kind: "checkpoint" });

    for (const file of stale) {
      expect(await verdictOf(file, ...trust), file).toMatchObject({ exit: 0 });
      // These two are true, and their root may be one that both histories share.
      const isTrue = file === at("old.never") || file === at("old.quiet");
      for (const demand of [withLog("real"), withLog("old"), policy, ...(isTrue ? [] : [node])]) {
        expect(await verdictOf(file, ...trust, ...demand), file).toMatchObject({ exit: 1, ok: false });
      }
      expect(await command(["verify", file, ...trust, ...withLog("real")]), file).toEqual(fails(/./));
    }
    await ok("proof", "file", at("deed"), ...withLog("real"), ...copy[2].service);
    await passes(at("deed.proof.json"), "witnessed", ...policy, "--file", at("deed"));
    await stopPublisher();
  });
  for (const [name, exit] of Object.entries({ "witnessed.state": 0, "witnessed.present": 0, "old.state": 1 })) {
    expect(await verdictOf(at(name), ...trust, "--with", at("real0")), name).toMatchObject({ exit });
    expect((await command(["ledger", "verify", at("real0"), "--contains", at(name)])).code, name).toBe(exit);
  }
  expect((await readdir(at("."))).filter((name) => /\.part$|^witnessed\.unwitnessed/.test(name))).toEqual([]);
});

test("a file passes only for its own question, and shows its callers and the service's fingerprint", async () => {
  const at = await newDirectory();
  const app = ["--app", fileURLToPath(new URL("consents.js", import.meta.url))];
  const { service, trust } = await run(at("node0"), "start", ...LISTEN, ...app);
  const member = ["--member-key", at("node0/member0.private.pem"), ...service];
  const as = (user) => [...service, "--user-api-key", at(user)];
  for (const [user, role] of Object.entries({ ada: "patient", olga: "auditor", ines: "inspector" }))
    await ok(
      "user",
      "add",
      user,
      "--role",
      role,
      "--role",
      user === "ines" ? "auditor" : "staff",
      "--api-key",
      at(user),
      ...member,
    );
  await ok("call", "PUT", "/consents/zoe%E2%80%8B/yes", ...as("ada"));
  await ok("user", "remove", "ada", ...member);
  await nextMs();
  const now = new Date().toISOString();

  const makers = {
    proof: ["get", "--endpoint", "/consents/zoe\u200b/history", "--at", now],
    period: ["export", "--endpoint", "/consents", ...EVER, "--to", now],
    state: ["state", "--endpoint", "/consents", "--at", now],
  };
  const user = { roles: ["patient", "staff"], credentials: [{ digest: expect.stringMatching(/^[0-9a-f]{64}$/) }] };
  for (const [name, args] of Object.entries(makers)) {
    const making = ["proof", ...args, "--record", "--callers", "--out", at(name)];
    expect(await command([...making, ...as("olga")])).toEqual(fails(/--callers reads the users/));
    await ok(...making, ...as("ines"));
    const verifying = ["verify", at(name), ...trust, "--level", "recorded", ...(name === "proof" ? [] : ["--list"])];
    const last = JSON.parse((await ok(...verifying, "--json")).at(-1));
    expect(last.change ?? last).toMatchObject({ caller: "ada", user });
    const text = (await ok(...verifying)).join("\n");
    expect([text.includes('"zoe\\u200b"'), text.includes("\u200b"), text.includes("patient")]).toEqual([
      true,
      false,
      true,
    ]);
    const node = ["--with", service[1], "--user-api-key", at("ines"), "--endpoint", args[2]];
    await ok(...verifying, ...node);
  }
  const future = ["proof", "state", "--endpoint", "/consents", "--at", "2999-12-31", "--out", at("future")];
  expect(await command([...future, ...as("olga")])).toEqual(fails(/is in the future/));

  await ok("proof", "export", "--endpoint", "/consents", ...EVER, "--to", now, "--out", at("year"), ...as("olga"));
  // The node does not show this history to a caller without a key.
  const unanswered = await command(["verify", at("year"), ...trust, "--with", service[1], "--json"]);
  expect([JSON.parse(unanswered.out[0]).ok, unanswered.code]).toEqual([false, 1]);
  for (const [name, right, ...wrong] of [
    ["proof", ["--key", "zoe\u200b", "--map", "consents", "--at", now], ["--key", "zoe"], ["--at", "2020-01-01"], EVER],
    ["year", [...EVER, "--to", now], ["--to", "2021-01-01"], ["--from", "2019-12-31"], ["--log", "consents"]],
    ["state", ["--at", now], ["--map", "records"], ["--prefix", "z"], ["--key", "zoe\u200b"]],
  ]) {
    await ok("verify", at(name), ...trust, ...right);
    for (const asked of wrong)
      expect(await command(["verify", at(name), ...trust, ...asked])).toEqual(fails(/other-question/));
  }
  const forgotten = await command(["verify", at("state"), ...trust], "", { SEALANE_PREFIX: "z" });
  expect(forgotten).toMatchObject({ code: 2, err: expect.stringMatching(/SEALANE_PREFIX does not count/) });

  const { fingerprint } = await verdictOf(at("proof"), ...trust);
  expect(await ok("verify", at("state"), ...trust)).toContain(`Fingerprint: ${fingerprint}`);
  expect(await ok("status", ...member)).toContain(`fingerprint: ${fingerprint}`);
  need("openssl");
  const manual = await readFile(new URL("../../../docs/auditor.md", import.meta.url), "utf8");
  const printed = execSync(/^openssl .*/m.exec(manual)[0], { cwd: at("node0"), encoding: "utf8" });
  expect(printed.trim().split(" ").at(-1)).toBe(fingerprint);
});
