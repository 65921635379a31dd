/**
 * Runs the printed steps of `deploy/compose`. Docker Compose reads the file, and each container
 * that it describes runs as a process, with directories for its volumes and an address on loopback.
 */
import { execFile, spawn } from "node:child_process";
import { cp, mkdir, readFile, rm } from "node:fs/promises";
import { isDeepStrictEqual, promisify } from "node:util";
import { connect } from "@sealane/embedded";
import { program } from "@sealane/test-support/programs";
import { verify } from "@sealane/verify";
import { timestampAuthority } from "@sealane/verify/timestamps";
import { expect, onTestFinished, test } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { finished, MAIN } from "./command.js";
import { PATIENTLY } from "./served-log.js";
import { newDirectory } from "./service.js";

const FOLDER = new URL("../../../deploy/compose/", import.meta.url);
const NETWORK = `127.${128 + (process.pid % 100)}.${(process.pid >> 7) % 250}`;
const hostOf = (name: string): string => `${NETWORK}.2${name.at(-1)}`;

test.runIf(process.platform === "linux")("one node grows to three, and the first loses its volume", async () => {
  const at = await newDirectory();
  await cp(new URL("compose.yaml", FOLDER), at("compose.yaml"));
  const page = await readFile(new URL("README.md", FOLDER), "utf8");
  const [first, second, trust, remove] = [...page.matchAll(/```sh\n(.*?)```/gs)].map(([, text]) =>
    text.trim().split("\n"),
  );
  const shell = (line: string, env = {}) =>
    promisify(execFile)("sh", ["-ec", line], { cwd: at("."), env: { PATH: process.env.PATH, ...env } });
  const containers = new Map();
  onTestFinished(() => Promise.all([...containers.values()].map(({ stop }) => stop("SIGKILL"))));

  /** Puts directories in the place of volumes, and addresses in the place of names. */
  const inside = (name: string, { volumes }, text: string): string =>
    volumes.reduce(
      (done, { source, target }) => done.replace(new RegExp(`(?<=^| )${target}`, "g"), at(source)),
      text.replace(/\bnode\d(?=:)/g, hostOf).replace(/0\.0\.0\.0|127\.0\.0\.1(?=:9464)/g, hostOf(name)),
    );
  const envOf = (name: string, service) =>
    Object.fromEntries(Object.entries(service.environment).map(([key, text]) => [key, inside(name, service, text)]));
  async function up(): Promise<void> {
    const { services } = JSON.parse((await shell(`'${program("docker-compose")}' config --format json`)).stdout);
    for (const [name, service] of Object.entries(services)) {
      if (isDeepStrictEqual(containers.get(name)?.service, service)) continue;
      await containers.get(name)?.stop("SIGTERM");
      for (const { source } of service.volumes) await mkdir(at(source), { recursive: true });
      const child = spawn(process.execPath, [MAIN, ...service.command], { env: envOf(name, service) });
      const end = finished(child);
      const container = {
        service,
        log: "",
        end,
        stop: (signal) => Promise.resolve(child.kill(signal)).then(() => end),
      };
      for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (container.log += chunk));
      containers.set(name, container);
    }
  }
  async function untilHealthy(name: string): Promise<void> {
    const { service } = containers.get(name);
    const [, , ...args] = service.healthcheck.test.map((word) => inside(name, service, word));
    await expect.poll(async () => (await finished(spawn(process.execPath, args))).code, PATIENTLY).toBe(0);
  }
  async function run(line: string): Promise<void> {
    const [, verb, name, rest] = /^docker compose (\w+) (?:-T )?(node\d)?[: ]?(.*)/.exec(line) ?? [];
    if (verb === undefined) return void (await shell(line));
    if (verb === "up") return up().then(() => rest === "--wait" && untilHealthy("node1"));
    const { service } = containers.get(name);
    // The stdin of a command in a container is a pipe, which can be read only once.
    const command = inside(name, service, rest).replace(/^(.*) < (\S+)$/, "cat $2 | $1");
    const sealane = `sealane() { '${process.execPath}' '${MAIN}' "$@"; }`;
    await shell(`${sealane}; ${verb === "cp" ? "cp " : ""}${command}`, envOf(name, service));
  }
  async function admit(name: string, through = "node1"): Promise<void> {
    const idIn = () => /sealane trust (\w+)/.exec(containers.get(name).log)?.[1];
    await expect.poll(idIn, PATIENTLY).toBeDefined();
    await run(trust[0].replace("NODE_ID", idIn()).replace("node1", through));
    await untilHealthy(name);
  }
  const loseVolume = async (): Promise<void> => {
    await containers.get("node1").stop("SIGKILL");
    containers.delete("node1");
    await rm(at("node1"), { recursive: true });
  };

  const authority = await startAuthority(at("authority"));
  await shell(`echo TIMESTAMP_URL=${authority.url} > .env`);
  for (const line of first) await run(line);
  const setting = await readFile(at("setting.txt"), "utf8");
  const ledger = connect(setting);
  onTestFinished(() => ledger.close());
  await ledger.append("one node", { as: "ada" });
  await expect.poll(() => ledger.backupStatus(), PATIENTLY).toMatchObject({ isCurrent: true });

  // While the node is alone, only the backup keeps it from beginning a second log.
  await containers.get("node1").stop("SIGTERM");
  await shell("mv node1 kept");
  containers.delete("node1");
  await up();
  expect(await containers.get("node1").end).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("has its backup"),
  });
  await loseVolume();
  await shell("mv kept node1");

  for (const line of second) await run(line);
  for (const name of ["node2", "node3"]) await admit(name);
  await ledger.append("three nodes", { as: "ada" });
  await expect.poll(() => readFile(at("node1/ledger/setting.txt"), "utf8"), PATIENTLY).toMatch(/,.*,/);
  await run(first[1]);
  await run(second[0]);
  await run(second[1]);
  for (const name of containers.keys()) await untilHealthy(name);

  const logs = [...containers.values()].map(({ log }) => log).join();
  const lostId = JSON.parse(await readFile(at("node1/ledger/node.json"), "utf8")).nodeId;
  await loseVolume();
  await ledger.append("two nodes", { as: "ada" });
  await run(remove[0].replace("LOST_ID", lostId));
  await up();
  await admit("node1", "node2");
  const timestamps = { authority: timestampAuthority(authority.root) };
  expect(
    await verify(await ledger.report(), { serviceCertificate: ledger.serviceCertificate, timestamps }),
  ).toMatchObject({
    result: "proven",
    title: expect.stringContaining("events 1 to 3"),
  });
  expect(logs).not.toContain(/\/\/(\w+)@/.exec(setting)[1]);
});
