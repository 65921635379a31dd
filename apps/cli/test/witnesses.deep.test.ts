/** Nodes, witnesses and publishers as real processes. Short commands run in this one. */

import { type ChildProcess, execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { lstatSync, watch } from "node:fs";
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { connect } from "@sealane/client";
import { freePorts } from "@sealane/node/testing";
import { GOPATH, need } from "@sealane/test-support/programs";
import { serve } from "@sealane/test-support/s3";
import { expect, onTestFinished, test, vi } from "vitest";
import { finished, launch, MAIN, sealane, started } from "./command.js";
import { command } from "./fake-io.js";
import { ELECTING, HOST, LISTEN } from "./listen.js";
import { fails, type RunningNode, run, threeNodes } from "./service.js";

async function ok(...args: string[]): Promise<string> {
  const { code, out, err } = await command(args);
  expect(code, err).toBe(0);
  return `${out.join("\n")}\n`;
}

/** Kills the process when the test ends. */
function kept(child: ChildProcess) {
  const end = finished(child);
  const kill = () => {
    child.kill("SIGKILL");
    return end;
  };
  onTestFinished(async () => void (await kill()));
  if (child.stdout === null) throw new Error("its stdout is a pipe");
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const line = async (): Promise<string> => (await lines.next()).value ?? expect.fail((await end).stderr);
  return { kill, line, end };
}

async function newWorld() {
  const dir = await mkdtemp(join(tmpdir(), "sealane-witnesses-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const at = (...names: string[]): string => join(dir, ...names);
  const save = async (name: string, text: string): Promise<string> => {
    await writeFile(at(name), text);
    return at(name);
  };
  /** The publisher `name` has the directories `<name>-log` and `<name>-state`. */
  const publishArgs = (name: string, ledger: string, ...more: string[]) => [
    ...["checkpoint", "publish", at(`${name}-log`), "--state-dir", at(`${name}-state`)],
    ...["--ledger", at(ledger), "--json", ...more],
  ];
  return {
    at,
    save,
    publishArgs,
    publish: async (...args: Parameters<typeof publishArgs>) => JSON.parse(await ok(...publishArgs(...args))),
    async node(name: string, how = ["start"], listen = LISTEN) {
      const node = await started(launch([...how, "--data-dir", at(name), ...listen, "--json"]));
      const stop = async () => {
        node.process.kill("SIGTERM");
        await node.end;
      };
      onTestFinished(stop);
      const cert = ["--service-cert", at(name, "service.pem")];
      const service = ["--url", node.apiUrl, ...cert];
      return {
        stop,
        cert,
        service,
        /** @returns the file of its receipt, once the directory notes the commit. */
        async put(value: string): Promise<string> {
          const [txId = "", seqno] = /\d+\.(\d+)/.exec(await ok("put", "key", `"${value}"`, ...service)) ?? [];
          const noted = async () => Number(JSON.parse(await readFile(at(name, "state.json"), "utf8")).commitSeqno);
          await expect.poll(noted).toBeGreaterThan(Number(seqno));
          return save(`${value}.json`, await ok("receipt", "get", node.apiUrl, txId, ...cert));
        },
        async fill(count: number): Promise<void> {
          const client = connect({
            urls: [node.apiUrl],
            serviceCertificate: await readFile(at(name, "service.pem"), "utf8"),
          });
          onTestFinished(() => client.close());
          await Promise.all(Array.from({ length: count }, (_, index) => client.put(`key-${index}`, index)));
        },
      };
    },
    /** Also writes the policy. */
    async witness(logKey: string) {
      const flags = ["--state-dir", at("witness"), "--name", "w", "--log", logKey, "--listen", "127.0.0.1:0"];
      const { kill, line } = kept(launch(["witness", ...flags, "--json"]));
      const { key, url } = JSON.parse(await line());
      return { kill, policy: ["--policy", await save("policy", `log ${logKey}\nwitness w ${key} ${url}\nquorum w\n`)] };
    },
  };
}

test("a witness catches a cut-off end and a fork, although the operators put back every disk", async () => {
  const { at, save, node, witness, publish, publishArgs } = await newWorld();
  const first = await node("real");
  await first.put("shared");
  const { key } = await publish("real", "real", "--origin", "example.com/deeds");
  await first.stop();
  for (const part of ["", "-log", "-state"]) await cp(at(`real${part}`), at(`old${part}`), { recursive: true });

  const real = await node("real");
  const paid = await real.put("paid");
  const before = await witness(key);
  expect(await publish("real", "real", ...before.policy)).toMatchObject({ quorum: true, witnesses: { w: "cosigned" } });
  await before.kill(); // It must not forget.
  const { policy, kill } = await witness(key);
  const verify = async (log: string, receipt: string) => {
    const proof = await save("proof", await ok("checkpoint", "prove", at(log), receipt, ...real.cert));
    return command(["verify", proof, ...policy, ...real.cert, "--max-age", "1h", "--json"]);
  };

  const refusal = (part: string) => ({ code: 1, stderr: expect.stringContaining(part) });
  expect(await sealane(publishArgs("real", "old", ...policy))).toMatchObject(refusal("another --origin"));
  expect(await sealane(publishArgs("old", "old", ...policy))).toMatchObject(
    refusal("the end of the ledger is cut off"),
  );

  // With port 0 the copy would take the ports that it had before.
  const [nodePort, apiPort] = await freePorts(2);
  const fork = await node("old", ["start"], [`--node=${HOST}:${nodePort}`, `--api=${HOST}:${apiPort}`]);
  await fork.fill(20); // The fork is longer than what the witness has seen.
  const unpaid = await fork.put("unpaid");
  expect((await command(publishArgs("real", "old", ...policy))).err).toContain("another history than the log");
  const forked = kept(launch(publishArgs("old", "old", ...policy, "--every", "1", "--monitor", "127.0.0.1:0")));
  const { witnesses, monitorUrl } = JSON.parse(await forked.line());
  expect(witnesses).toEqual({ w: "refused" });
  expect(await (await fetch(`${monitorUrl}/metrics`)).text()).toContain('sealane_witness_refusing{witness="w"} 1');
  await forked.line();
  expect((await forked.kill()).stderr.match(/it has seen another history/g)).toHaveLength(1);

  // Both histories have valid receipts, but only one has proofs.
  await ok("verify", unpaid, ...real.cert);
  expect(await verify("old-log", unpaid)).toMatchObject({ code: 1, err: expect.stringContaining("(no-quorum)") });
  const later = await real.put("later");
  await publish("real", "real", ...policy);
  expect(JSON.parse((await verify("real-log", later)).out.join())).toMatchObject({ cosignatures: [{ witness: "w" }] });
  expect((await kill()).stderr).toMatch(/it is shorter than the cosigned one.*\n.*it does not continue/);

  // Without the witness, writes go on, and older transactions keep their proofs.
  await real.put("alone");
  const alone = await command(publishArgs("real", "real", ...policy));
  expect([alone.code, JSON.parse(alone.out.join())]).toMatchObject([1, { published: false }]);
  expect(await verify("real-log", paid)).toMatchObject({ code: 0 });
  expect(await publish("real", "real", ...(await witness(key)).policy)).toMatchObject({ published: true });
});

test("three copied nodes: a kept root, --contains and a witness each catch the fork and the cut-off end", async () => {
  const { at, witness, publish, publishArgs } = await newWorld();
  const { nodes } = await threeNodes(at("real"));
  await nodes[0].client.put("k", "shared");
  for (const { client } of nodes) await client.get("k");
  const { key } = await publish("real", "real0", "--origin", "example.com/deeds");
  await Promise.all(nodes.map(({ stop }) => stop("SIGKILL")));
  for (const part of ["0", "1", "2", "-log", "-state"])
    await cp(at(`real${part}`), at(`old${part}`), { recursive: true, filter: (path) => !lstatSync(path).isSocket() });
  const { policy } = await witness(key);
  const trust = ["--service-cert", at("real0", "service.pem")];

  /** Runs one copy, which has the ports of the other one. */
  async function withCopy(name: string, work: (node: RunningNode) => Promise<void>): Promise<void> {
    const start = (index: number) => run(at(`${name}${index}`), "start", ...ELECTING);
    const copy = await Promise.all([start(0), start(1), start(2)]);
    await work(copy[0]);
    await Promise.all(copy.map(({ stop }) => stop("SIGKILL")));
  }
  async function prove(
    { client, service, dataDir, auditor }: RunningNode,
    name: string,
    writes: number,
  ): Promise<void> {
    for (let count = 0; count < writes; count++) await client.put("k", `${name} ${count}`);
    await ok("proof", "get", "k", "--record", "--out", at(`${name}.json`), ...service);
    await ok("proof", "export", "--from", "2020-01-01", "--record", "--out", at(`${name}.html`), ...service);
    const noted = async () => JSON.parse(await readFile(join(dataDir, "state.json"), "utf8")).commitSeqno;
    await expect.poll(noted).toBeGreaterThanOrEqual((await auditor().check()).txId.seqno);
  }
  let saved: string | undefined;
  await withCopy("real", async (node) => {
    await prove(node, "paid", 10);
    const auditor = node.auditor();
    await auditor.check();
    saved = auditor.save();
  });
  expect(await publish("real", "real0", ...policy)).toMatchObject({ quorum: true });

  const contains = (ledger: string, file: string) => command(["ledger", "verify", at(ledger), "--contains", at(file)]);
  for (const file of ["paid.json", "paid.html"]) {
    expect(await contains("real0", file)).toMatchObject({ code: 0 });
    expect(await contains("old0", file)).toEqual(fails(/the ledger is cut off/));
  }
  expect((await command(publishArgs("old", "old0", ...policy))).err).toContain("the end of the ledger is cut off");
  await withCopy("old", async (node) => {
    await expect(node.auditor(saved).check()).rejects.toMatchObject({ code: "cut-off" });
    await prove(node, "unpaid", 20);
    await expect(node.auditor(saved).check()).rejects.toMatchObject({ code: "forked" });
    expect(await command(["verify", at("paid.json"), "--with", node.apiUrl, ...trust])).toEqual(fails(/is forked/));
  });
  expect((await command(publishArgs("old", "old0", ...policy))).err).toContain("it has seen another history");

  // Both histories have valid proofs, but only one has witnesses.
  await withCopy("real", (node) => prove(node, "later", 20));
  await publish("real", "real0", ...policy);
  for (const form of ["json", "html"]) {
    const verify = (name: string, log: string) =>
      command(["verify", at(`${name}.${form}`), ...trust, ...policy, "--checkpoints", at(log), "--json"]);
    expect(await contains("old0", `paid.${form}`)).toEqual(fails(/the ledger is forked/));
    await ok("verify", at(`unpaid.${form}`), ...trust);
    expect(await verify("unpaid", "old-log")).toEqual(fails(/no-quorum/));
    expect(await verify("unpaid", "real-log")).toEqual(fails(/have seen another history/));
    const { out } = await verify("paid", "real-log");
    expect(JSON.parse(out.join())).toMatchObject({ ok: true, cosignatures: [{ witness: "w" }] });
    const short = await command(["checkpoint", "prove", at("real-log"), at(`paid.${form}`), ...trust]);
    expect(short).toEqual(fails(/sealane verify --policy/));
  }
});

test("a log outlasts a new service key and a whole restore, but not one that loses entries", async () => {
  const { at, node, publish, publishArgs } = await newWorld();
  const first = await node("first");
  await first.put("a");
  await publish("p", "first", "--origin", "one");
  await ok("rotate-service-key", "--member-key", at("first", "member0.private.pem"), ...first.service);
  await vi.waitFor(() => first.put("b"), { timeout: 300_000 });
  await ok("backup", at("early"), "--data-dir", at("first"));
  await first.put("c");
  await first.stop();
  await ok("backup", at("whole"), "--data-dir", at("first"));
  const { size, root } = await publish("p", "whole", ...first.cert);
  expect(await publish("p", "first")).toMatchObject({ size, root });

  const memberKey = ["--encryption-key", at("first", "member0.encryption.private.pem")];
  await ok("ledger", "recover-secrets", at("whole"), ...memberKey, "--out", at("secrets"));
  for (const backup of ["early", "whole"]) {
    const restored = await node(`from-${backup}`, ["restore", at(backup), "--secrets", at("secrets"), ...first.cert]);
    await restored.put(backup);
  }
  expect(await command(publishArgs("p", "from-early"))).toMatchObject({
    code: 1,
    err: expect.stringMatching(/--origin/),
  });
  expect((await command(publishArgs("p", "from-early", "--origin", "two"))).err).toContain("belongs to one");
  expect(await publish("q", "from-early", "--origin", "two")).toMatchObject({ published: true });
  expect((await publish("p", "from-whole")).size).toBeGreaterThan(size);

  const into = (place: string, state: string) =>
    command(["checkpoint", "publish", at(place), "--ledger", at("from-early"), "--state-dir", at(state)]);
  expect((await into("p-log", "q-state")).err).toContain("of another log");
  expect((await into("q-log", "q-log/state")).err).toContain("meant to be public");
  expect((await command(publishArgs("q", "first/ledger"))).err).toContain(
    "neither the directory of a node nor a backup",
  );
});

test("Go's sumdb accepts the checkpoints, tiles and proofs of a publisher that was killed", async () => {
  const { at, save, node, publish, publishArgs, witness } = await newWorld();
  const { put, fill, cert } = await node("node");
  const receipt = await put("first");
  const older = await publish("p", "node", "--origin", "example.com/deeds");
  await cp(at("p-log", "checkpoint"), at("older"));
  await fill(260);
  await put("last");
  const { policy } = await witness(older.key);
  for (const folder of ["tile/entries", ""]) {
    const watcher = watch(at("p-log", folder));
    const { kill, end } = kept(launch(publishArgs("p", "node", ...policy)));
    await Promise.race([once(watcher, "change"), end]);
    expect((await kill()).stderr).toBe("");
    watcher.close();
    await ok("checkpoint", "prove", at("p-log"), receipt, ...cert);
  }
  const { size } = await publish("p", "node", ...policy);
  expect(size).toBeGreaterThan(256);

  const { host } = await serve((request, response) => {
    readFile(at("p-log", request.url ?? "")).then(
      (bytes) => response.end(bytes),
      () => response.writeHead(404).end(),
    );
  });
  const proof = await ok("checkpoint", "prove", `http://${host}/`, receipt, ...cert);
  await ok("verify", await save("saved", `\ufeff${proof.replaceAll("\n", "\r\n")}`), ...policy, ...cert);

  need("go");
  const env = {
    PATH: process.env.PATH,
    GOPATH,
    GOCACHE: at("cache"),
    GO111MODULE: "off",
    GOPROXY: "off",
    CGO_ENABLED: "0",
  };
  const source = fileURLToPath(new URL("go/check-log.go", import.meta.url));
  await promisify(execFile)("go", ["build", "-o", at("check-log"), source], { env });
  const check = async (text: string) =>
    spawnSync(at("check-log"), [older.key, at("p-log"), at("older"), await save("proof", text)], { encoding: "utf8" });
  const { leaf } = JSON.parse(await ok("verify", receipt, ...cert, "--json"));
  const stdout = `${older.size} ${size} ${Buffer.from(leaf, "hex").toString("base64")}\n`;
  expect(await check(proof)).toMatchObject({ status: 0, stdout, stderr: "" });
  expect(await check(proof.replace(/^index \d+/m, "index 0"))).toMatchObject({ status: 1 });
});

test("the commands of docs/witnesses.md work", async () => {
  const { at, save, node } = await newWorld();
  const { put, service } = await node("node0");
  await put("receipt");
  let page = await readFile(new URL("../../../docs/witnesses.md", import.meta.url), "utf8");
  page = page.replace("--every 1m", "--every 1s");
  const block = (index: number): string => [...page.matchAll(/```\w+\n(.*?)```/gs)][index]?.[1] ?? "";
  const shell = (index: number) => {
    // With `exec`, the test can end a command that the page leaves in the background.
    const script = block(index)
      .replace(/^(.*) &\n$/, "exec $1")
      .replaceAll("sealane ", '"$0" "$1" ');
    const env = { PATH: process.env.PATH, SEALANE_LISTEN: "127.0.0.1:0", SEALANE_URL: service[1] };
    return kept(spawn("sh", ["-ec", script, process.execPath, MAIN], { cwd: at(), env }));
  };
  const printed = async ({ line }: ReturnType<typeof kept>, start: string): Promise<string[]> => {
    for (;;) {
      const text = await line();
      if (text.startsWith(start)) return text.split(" ");
    }
  };
  const first = shell(0);
  page = page.replaceAll("LOG_KEY", (await printed(first, "log "))[1] ?? "");
  await expect.poll(async () => (await readdir(at("publisher"))).sort()).toEqual(["log.json", "log.private.key"]);
  const [, , ...keyAndUrl] = await printed(shell(1), "witness ");
  await save("policy.txt", block(2).replace("WITNESS_KEY WITNESS_URL", keyAndUrl.join(" ")));
  expect((await printed(shell(3), "published")).join(" ")).toMatch(/cosigned by auditor$/);
  const { code, stdout } = await shell(4).end;
  expect([code, stdout.match(/^quorum: .*Z, (just now|\w+ ago)$/gm)?.length]).toEqual([0, 2]);
  expect(block(5)).toBe("");
});
