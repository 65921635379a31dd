/**
 * Copies a folder or all directories of a service, puts the copies back, kills the processes and
 * restores backups. No key and nonce may ever seal two different texts.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cp, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { connect } from "@sealane/client";
import * as fc from "fast-check";
import { expect, onTestFinished } from "vitest";
import { finished, launch, sealane, started } from "../command.js";
import { HOST } from "../listen.js";
import { newDirectory } from "../service.js";
import { putNotes } from "./notes.mjs";

const WATCH = new URL("watch-seals.mjs", import.meta.url);
const PROGRAM = fileURLToPath(new URL("program.mjs", import.meta.url));
const PORTS = ["--node-port", "26101", "--api-port", "26201"];
const SMALL = ["--snapshot-every", "20", "--cache-mb", "1", "--election-timeout", "500ms", "--heartbeat", "50ms"];

/** Each trial has two histories that begin at one copy, and a backup that is restored twice. */
export async function drawSteps(seed, count) {
  const any = fc.array(fc.constantFrom("stop", "kill", "copy", "put back", "back up", "restore"), {
    minLength: count,
    maxLength: count,
  });
  const [[first, second]] = await fc.sample(fc.tuple(any, any), { seed, numRuns: 1 });
  const fork = ["copy", "stop", "put back", "kill"];
  return ["stop", "back up", ...fork, ...first, "restore", ...fork, ...second, "restore", "stop"];
}

/** @returns the kinds of text that were sealed. */
export async function runSteps(Subject, steps, valueBytes = 20_000) {
  const path = await newDirectory();
  const env = { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} --import=${WATCH}`, SEALS: path("seals") };
  const run = async (...args) => {
    const { code, stderr } = await sealane(args, { env });
    expect(code, stderr).toBe(0);
  };
  const subject = new Subject(path("live"), env, run);
  const [ids, copies, backups] = [[], [], []];
  for (const [index, step] of steps.entries()) {
    if (step === "stop" || step === "kill") ids.push(...(await subject.write(step, valueBytes)));
    else if (step === "copy") {
      copies.push(path(`copy-${index}`));
      await cp(path("live"), copies.at(-1), { recursive: true, filter: isCopied });
    } else if (step === "put back") {
      await rm(path("live"), { recursive: true });
      const copy = steps[index - 2] === "copy" ? copies.at(-1) : copies[index % copies.length];
      await cp(copy, path("live"), { recursive: true });
    } else if (step === "back up") backups.push(await subject.backUp(path(`backup-${index}`)));
    else await subject.restore(backups.at(-1));
  }

  const texts = new Map();
  const kinds = new Set();
  const repeated = [];
  for (const line of (await readFile(path("seals"), "utf8")).trimEnd().split("\n")) {
    const [use, text, kind] = line.split(" ");
    if ((texts.get(use) ?? text) !== text) repeated.push(kind);
    texts.set(use, text);
    kinds.add(kind);
  }
  expect([...new Set(repeated)], `a key and a nonce sealed two texts after ${steps}`).toEqual([]);
  expect(new Set(ids).size, "some transaction ids were used twice").toBeLessThan(ids.length);
  return [...kinds].sort();
}

/** A killed process leaves its sockets, which nobody can copy. */
function isCopied(path) {
  return !/[/\\](guests|occupant[^/\\]*|lock\.[^/\\]*)$/.test(path);
}

class Subject {
  constructor(live, env, run) {
    Object.assign(this, { live, env, run, first: join(live, "node0") });
  }

  async backUp(place) {
    const backup = { place, secrets: `${place}.json`, certificate: `${place}.pem` };
    await this.write("stop", 2, () => this.run("backup", place, "--data-dir", this.first));
    await this.run("ledger", "recover-secrets", place, "--encryption-key", this.key, "--out", backup.secrets);
    await cp(join(this.first, "service.pem"), backup.certificate);
    return backup;
  }

  async restoring({ place, secrets, certificate }) {
    for (const name of ["node0", "node1", "node2"]) await rm(join(this.live, name), { recursive: true, force: true });
    return ["restore", place, "--data-dir", this.first, "--secrets", secrets, "--service-cert", certificate];
  }
}

export class Folder extends Subject {
  key = join(this.live, "key.pem");

  async write(end, bytes, meanwhile) {
    const child = spawn(process.execPath, [PROGRAM, this.first, `${bytes}`], {
      env: { ...process.env, ...this.env },
    });
    const ended = finished(child);
    await Promise.race([once(child.stdout, "data"), ended]);
    await meanwhile?.();
    if (end === "kill") child.kill("SIGKILL");
    else child.stdin.end();
    const { code, stdout, stderr } = await ended;
    expect(code, stderr).toBe(end === "kill" ? null : 0);
    await cp(join(this.first, "member0.encryption.private.pem"), this.key).catch(() => {}); // A restore has none.
    return JSON.parse(stdout);
  }

  async restore(backup) {
    await this.run(...(await this.restoring(backup)), "--embedded");
  }
}

export class Service extends Subject {
  key = join(this.live, "members", "ada", "encryption.pem");
  #isFounded = false;

  async write(end, bytes, meanwhile) {
    if (!this.#isFounded)
      await this.run(
        "found",
        this.live,
        "--public",
        "--hosts",
        [HOST, HOST, HOST].join(),
        "--members",
        "ada",
        ...PORTS,
      );
    this.#isFounded = true;
    // A restored service has one node.
    const count = await readFile(join(this.live, "node1", "node.json")).then(
      () => 3,
      () => 1,
    );
    const nodes = await Promise.all(
      Array.from({ length: count }, (_, index) =>
        this.#start(["start", "--data-dir", join(this.live, `node${index}`)]),
      ),
    );
    const serviceCertificate = await readFile(join(this.first, "service.pem"), "utf8");
    const client = connect({ urls: nodes.map(({ apiUrl }) => apiUrl), serviceCertificate });
    const ids = await putNotes(client, bytes);
    client.close();
    await meanwhile?.();
    for (const node of nodes) node.process.kill(end === "kill" ? "SIGKILL" : "SIGTERM");
    await Promise.all(nodes.map((node) => node.end));
    return ids;
  }

  async restore(backup) {
    const node = await this.#start([...(await this.restoring(backup)), "--node", `${HOST}:0`, "--api", `${HOST}:0`]);
    node.process.kill("SIGTERM");
    await node.end;
  }

  #start(args) {
    const child = launch([...args, ...SMALL, "--json"], this.env);
    onTestFinished(() => void child.kill("SIGKILL"));
    return started(child);
  }
}
