/**
 * A service of real processes in a temporary directory. Every task runs the commands that
 * the manual shows.
 */
import { randomInt } from "node:crypto";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { connect, type ProvingClient, type RecordsClient } from "@sealane/client";
import type { CryptoSuite } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { open } from "@sealane/embedded";
import type { BackupPlace } from "@sealane/ledger/backup";
import { backupDirectory } from "@sealane/ledger/files";
import { ask, type Server } from "@sealane/release-data/ask";
import { type Command, PATIENCE_MS, until, untilActive } from "@sealane/release-data/programs";
import { errorMessage, fieldsOf } from "@sealane/wire";
import { accountsApp, ROLE } from "../app.js";
import * as library from "../library.js";
import { headersOf, type NodeNumber, Refusal, type Shell, TODAY, type User, type World } from "../world.js";
import { damageChunk, damageEnd } from "./damage.js";
import { type Installation, install } from "./installation.js";
import { API_PORT, Machine, NODE_PORT } from "./machine.js";
import { idOf, type Member, majorityOf, newMember } from "./members.js";
import { type RealAuthority, realAuthority } from "./real-authority.js";
import { WitnessedLog } from "./witnessed-log.js";

const PAUSE_MS = 50;
const LOG_LINES = 5;
const TIMEOUT = ["--timeout", `${PATIENCE_MS}ms`];
const MEMBERS = ["alice", "bob", "carol"];

export class ProcessWorld implements World {
  readonly suite: CryptoSuite = nativeSuite;
  certificate = "";
  witnessed: WitnessedLog;
  readonly authority: RealAuthority;
  readonly #dir: string;
  readonly #today: Command;
  readonly #certificateFile: string;
  /** Lives that run at the same time have different addresses. */
  readonly #network = `127.${randomInt(100, 250)}.${randomInt(1, 250)}`;
  readonly #machines: Machine[] = [];
  /** The commands that the operator has run without `--app`. */
  readonly #forgotten = new Set<string>();
  #installed: Installation;
  #members: readonly Member[] = [];
  #backup: string;
  #paths = 0;

  static async open(): Promise<ProcessWorld> {
    const dir = await mkdtemp(join(tmpdir(), "sealane-life-"));
    return new ProcessWorld(dir, await install(dir, TODAY, 0), await realAuthority(join(dir, "authority")));
  }

  private constructor(dir: string, today: Installation, authority: RealAuthority) {
    this.authority = authority;
    this.#dir = dir;
    this.#installed = today;
    this.#today = today.command;
    this.#certificateFile = join(dir, "service.pem");
    this.#backup = this.#newPath("backup");
    this.witnessed = new WitnessedLog(this.#today, this.#newPath("log"));
  }

  get backup(): BackupPlace {
    return backupDirectory(this.#backup);
  }

  get logs(): string {
    const linesOf = ({ process }: Machine) => process.log.split("\n").filter(Boolean).slice(-LOG_LINES);
    return this.#machines.flatMap((machine, at) => linesOf(machine).map((line) => `node ${at}: ${line}`)).join("\n");
  }

  get shell(): Shell {
    const trusting = ["--service-cert", this.#certificateFile];
    const urlOf = (node: NodeNumber): string => this.#server(node).apiUrl;
    return {
      backup: this.#backup,
      urlOf,
      keyOf: ({ id }) => keyFileOf(id),
      asking: (node, { id }) => ["--url", urlOf(node), "--user-api-key", keyFileOf(id), ...TIMEOUT],
      newPath: () => this.#newPath("file"),
      save: async (content) => {
        const path = this.#newPath("file");
        await writeFile(path, content);
        return path;
      },
      secrets: () => this.#recoverSecrets(),
      verdict: (...args) => this.#today.verdict(...args, ...trusting),
      run: (...args) => this.#today.run(...args, ...trusting),
    };
  }

  /** Today's release founds with one command. Earlier ones begin with one node and one member. */
  get nowMs(): number {
    return Date.now();
  }

  async found(release: string): Promise<NodeNumber[]> {
    const dir = this.#dir;
    const nodes = (release === TODAY ? [0, 1, 2] : [0]).map((at) => this.#addMachine(join(dir, `fleet/node${at}`)));
    if (release === TODAY) {
      await this.#today.run(
        ...["found", "fleet", "--hosts", this.#machines.map(({ host }) => host).join(), "--members", MEMBERS.join()],
        ...["--node-port", `${NODE_PORT}`, "--api-port", `${API_PORT}`, ...this.#installed.flags.slice(0, 2)],
      );
      const folders = MEMBERS.map((name) => join(dir, "fleet/members", name));
      this.#members = folders.map((keys) => ({ signing: `${keys}/signing.pem`, encryption: `${keys}/encryption.pem` }));
    } else {
      this.#installed = await install(dir, release, 0);
      const keys = join(dir, "fleet/node0/member0");
      this.#members = [{ signing: `${keys}.private.pem`, encryption: `${keys}.encryption.private.pem` }];
    }
    await this.start(nodes);
    await this.#takeCertificate(0);
    for (const node of nodes) await untilActive(this.#server(node));
    while (nodes.length < 3) nodes.push(await this.join(0, "voter"));
    return nodes;
  }

  async grow(id: string, firstDay: (client: ProvingClient) => Promise<void>): Promise<NodeNumber[]> {
    const folder = join(this.#dir, "ledger");
    const load = () => open(folder, { app: accountsApp(library, 0), as: { id, roles: [ROLE] } });
    // After a hot reload, the old handle works with the new handlers.
    const [ledger, reloaded] = [await load(), await load()];
    try {
      await firstDay(ledger as ProvingClient); // It names its endpoints as text.
    } finally {
      await Promise.all([ledger.close(), reloaded.close()]);
    }
    const keys = join(folder, "member0");
    this.#members = [{ signing: `${keys}.private.pem`, encryption: `${keys}.encryption.private.pem` }];
    const nodes = [this.#addMachine(folder)];
    await this.#run(0, "start", "--public"); // Everyone may inspect it.
    await this.#takeCertificate(0);
    while (nodes.length < 3) nodes.push(await this.join(0, "voter"));
    return nodes;
  }

  async install(version: number): Promise<void> {
    this.#installed = await install(this.#dir, TODAY, version);
  }

  pause(): Promise<void> {
    return delay(PAUSE_MS);
  }

  /** A proof's time has whole seconds. So a period is over only in the second after its end. */
  async age(): Promise<void> {
    const nextMs = Math.ceil((Date.now() + 2) / 1_000) * 1_000 + PAUSE_MS;
    while (Date.now() < nextMs) await this.pause();
  }

  async close(): Promise<void> {
    this.authority.stop();
    await Promise.all([this.witnessed.close(), ...this.#machines.map((machine) => machine.stop("killed"))]);
    await rm(this.#dir, { recursive: true, force: true, maxRetries: 5 });
  }

  idOf(node: NodeNumber): string {
    return this.#machine(node).process.nodeId;
  }

  connect(node: NodeNumber, user: User | undefined): RecordsClient {
    const { apiUrl, serviceCertificate } = this.#server(node);
    return connect({
      urls: [apiUrl],
      serviceCertificate,
      timeoutMs: PATIENCE_MS,
      headers: () => headersOf(user),
      gather: true,
    });
  }

  async put(node: NodeNumber, path: string, user: User | undefined): Promise<unknown> {
    if (this.#installed.release === TODAY) {
      const client = this.connect(node, user);
      return client.call(`PUT ${path}`).finally(() => client.close());
    }
    const { body } = await ask(this.#server(node), "PUT", path, undefined, headersOf(user));
    if (fieldsOf(body).status !== "committed") throw new Error(`PUT ${path} has failed: ${JSON.stringify(body)}`);
    return body;
  }

  async start(nodes: readonly NodeNumber[]): Promise<void> {
    await Promise.all(nodes.map((node) => this.#run(node, "start")));
  }

  stop(node: NodeNumber, how: "in order" | "killed"): Promise<void> {
    return this.#machine(node).stop(how);
  }

  async archive(node: NodeNumber): Promise<void> {
    const { process, archive } = this.#machine(node);
    await this.#today.run("ledger", "archive", process.dir, archive);
  }

  /** With its note, the node would wait for the folder, as for a disk that is not mounted. */
  async loseArchive(node: NodeNumber): Promise<void> {
    const { archive, process } = this.#machine(node);
    for (const path of [archive, join(process.dir, "archives.json")]) await rm(path, { recursive: true, force: true });
  }

  async loseCache(node: NodeNumber): Promise<void> {
    await rm(join(this.#machine(node).process.dir, "pages.cache"), { force: true });
  }

  damageEnd(node: NodeNumber): Promise<void> {
    return damageEnd(this.#machine(node));
  }

  damageChunk(node: NodeNumber): Promise<() => Promise<void>> {
    const others = [...this.#machines.values()].filter(({ isUp }) => isUp);
    return damageChunk(this.#machine(node), others);
  }

  async lendBackup(node: NodeNumber, isLent: boolean): Promise<void> {
    this.#machine(node).lent = isLent ? this.#backup : undefined;
  }

  move(node: NodeNumber): void {
    this.#machine(node).moves += 1;
  }

  async join(via: NodeNumber, as: "voter" | "spare"): Promise<NodeNumber> {
    const node = this.#addMachine();
    await this.#run(node, "join", ...this.#asking(via));
    // Only the primary knows of a node for which nobody has voted yet.
    const others = [...this.#machines.keys()].filter((each) => each !== node && this.#machine(each).isUp);
    await until(async () => (await Promise.all(others.map((each) => this.#recordOf(node, each)))).some(Boolean));
    await this.#vote(via, ["trust", this.idOf(node), ...(as === "spare" ? ["--spare"] : [])]);
    if (as === "voter") await untilActive(this.#server(node));
    else
      await until(async () => fieldsOf((await ask(this.#server(node), "GET", "/node/state")).body).phase === "spare");
    return node;
  }

  async remove(via: NodeNumber, node: NodeNumber): Promise<void> {
    await this.#vote(via, ["remove", this.idOf(node)]);
    await until(async () => (await this.#recordOf(node, via))?.retiredCommitted === true);
    await this.stop(node, "killed");
  }

  async addUser(via: NodeNumber, id: string): Promise<User> {
    await this.#vote(via, ["user", "add", id, "--role", ROLE, "--api-key", keyFileOf(id)]);
    return { id, apiKey: (await readFile(join(this.#dir, keyFileOf(id)), "utf8")).trim() };
  }

  async replaceMember(via: NodeNumber): Promise<void> {
    const next = await newMember(this.#newPath("member"));
    const [leaving = next, ...staying] = this.#members;
    const keys = [`${next.signing}.pub`, "--encryption-key", `${next.encryption}.pub`];
    const voters = staying.length === 0 ? [leaving, next] : staying;
    await this.#vote(via, ["member", "replace", await idOf(leaving), ...keys], voters);
    this.#members = [...staying, next];
  }

  async rotate(via: NodeNumber, what: "secret" | "service-key"): Promise<void> {
    await this.#vote(via, [`rotate-${what}`]);
    if (what === "secret") return;
    for (const machine of this.#machines) if (machine.isUp) await this.#untilNewCertificate(machine);
    await this.#takeCertificate(via);
  }

  async recover(node: NodeNumber): Promise<void> {
    await this.#run(node, "recover", "--majority-is-lost");
    await this.#untilNewCertificate(this.#machine(node));
    await this.#takeCertificate(node);
  }

  async restore(to: string | undefined): Promise<NodeNumber> {
    const node = this.#addMachine();
    const flags = ["--secrets", await this.#recoverSecrets(), "--service-cert", this.#certificateFile];
    if (to !== undefined) flags.push("--to", to);
    await this.#run(node, "restore", this.#backup, ...flags);
    await this.#untilNewCertificate(this.#machine(node));
    await this.#takeCertificate(node);
    return node;
  }

  async backUp(node: NodeNumber): Promise<void> {
    await this.#today.run("backup", this.#backup, "--data-dir", this.#machine(node).process.dir).catch(refuse);
  }

  changeBackup(): void {
    this.#backup = this.#newPath("backup");
  }

  async publish(): Promise<void> {
    const { url, timesMs } = this.authority;
    timesMs.push(...(await this.witnessed.publish(this.#backup, this.#certificateFile, url).catch(refuse)));
  }

  async changeLog(): Promise<void> {
    await this.witnessed.close();
    this.witnessed = new WitnessedLog(this.#today, this.#newPath("log"), this.witnessed);
  }

  async #vote(via: NodeNumber, args: readonly string[], voters = majorityOf(this.#members)): Promise<void> {
    const { command, release } = this.#installed;
    const flags = [...this.#asking(via), ...(release === TODAY ? TIMEOUT : [])];
    for (const { signing } of voters) await command.run(...args, ...flags, "--member-key", signing);
  }

  async #recoverSecrets(): Promise<string> {
    const secrets = this.#newPath("secrets");
    const keys = majorityOf(this.#members).flatMap(({ encryption }) => ["--encryption-key", encryption]);
    await this.#today.run("ledger", "recover-secrets", this.#backup, "--out", secrets, ...keys);
    return secrets;
  }

  async #recordOf(node: NodeNumber, via: NodeNumber): Promise<Readonly<Record<string, unknown>> | undefined> {
    const { nodes } = fieldsOf((await ask(this.#server(via), "GET", "/node/network")).body);
    return [nodes]
      .flat()
      .map(fieldsOf)
      .find(({ id }) => id === this.idOf(node));
  }

  #untilNewCertificate(machine: Machine): Promise<void> {
    return until(async () => (await machine.certificate()) !== this.certificate);
  }

  /** Gives everybody the certificate in the directory of a node. */
  async #takeCertificate(node: NodeNumber): Promise<void> {
    this.certificate = await this.#machine(node).certificate();
    await writeFile(this.#certificateFile, this.certificate);
  }

  #asking(via: NodeNumber): string[] {
    return ["--url", this.#server(via).apiUrl, "--service-cert", this.#certificateFile];
  }

  #server(node: NodeNumber): Server {
    return { apiUrl: this.#machine(node).process.apiUrl, serviceCertificate: this.certificate };
  }

  /** The operator forgets `--app` once with each command of today's release. */
  async #run(node: NodeNumber, command: string, ...args: readonly string[]): Promise<void> {
    const machine = this.#machine(node);
    if (this.#installed.release === TODAY && !this.#forgotten.has(command)) {
      this.#forgotten.add(command);
      await machine.forgetApp(this.#installed, command, ...args);
    }
    await machine.run(this.#installed, command, ...args);
  }

  #addMachine(dir = this.#newPath("node")): NodeNumber {
    return this.#machines.push(new Machine(dir, `${this.#network}.${this.#machines.length + 1}`)) - 1;
  }

  #machine(node: NodeNumber): Machine {
    const found = this.#machines[node];
    if (found === undefined) throw new RangeError(`there is no node ${node}`);
    return found;
  }

  #newPath(name: string): string {
    return join(this.#dir, `${name}-${this.#paths++}`);
  }
}

function keyFileOf(userId: string): string {
  return `${userId}.key`;
}

/** A command that has refused its task ends with 1. */
function refuse(cause: unknown): never {
  throw fieldsOf(cause).code === 1 ? new Refusal(errorMessage(cause), { cause }) : cause;
}
