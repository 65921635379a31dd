/**
 * The attack of an operator, who has every key: copy all disks, write, put the copies back, and
 * write something else. The real commands publish both histories, and a real witness decides. In
 * the end the nodes get their honest disks back.
 *
 *     old-disk/witness            the auditor's, which nobody puts back
 *     old-disk/operator           the log and the state of its publisher
 *     old-disk/spare/N            the copy of each node's directory, and of the operator's
 */
import { cpSync, existsSync, renameSync, rmSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { verifyLedger } from "@sealane/ledger";
import { ledgerDirectory } from "@sealane/ledger/files";
import { parseTxId } from "@sealane/wire";
import { z } from "zod";
import type { Cluster } from "../cluster/cluster.js";
import { type RunningCommand, startCommand } from "../cluster/command.js";
import { LOOPBACK } from "../cluster/ports.js";
import { until } from "../cluster/until.js";
import { DemoError } from "../errors.js";
import type { AttackView } from "./feed.js";

const HONEST = 100;
const FORGED = 999;
/** Long enough for a busy machine. Each step normally takes a few seconds. */
const STEP_TIMEOUT_MS = 120_000;

const Started = z.object({ key: z.string(), url: z.string() });
const Published = z.object({
  key: z.string(),
  size: z.number(),
  witnesses: z.object({ auditor: z.string().optional() }),
});

/** A committed write, and the node that was the primary then. */
interface Written {
  readonly txId: string;
  readonly node: number;
}

export class OldDisk {
  readonly #cluster: Cluster;
  readonly #folder: string;
  /** It is new in each attack, because writing the same value again changes nothing. */
  readonly #key: string;
  #isSwapped = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#folder = join(dirname(cluster.dataDir(0)), "old-disk");
    this.#key = `invoice-${cluster.node(cluster.live()).state?.lastSeqno}`;
  }

  /** @throws {DemoError} when the attack cannot be made now, or nobody has caught it. */
  async run(): Promise<Omit<AttackView, "attack">> {
    const { nodes, links } = this.#cluster.view();
    if (nodes.some(({ phase }) => phase !== "active") || links.some(({ cut }) => cut))
      throw new DemoError("This attack needs all nodes. Start them and heal their links first.");
    const node = this.#cluster.live();
    await rm(this.#folder, { recursive: true, force: true });
    await mkdir(join(this.#folder, "operator"), { recursive: true });
    let witness: RunningCommand | undefined;
    const cleanUp = () => {
      if (this.#isSwapped && existsSync(this.#folder)) this.#swapDisks();
      rmSync(this.#folder, { recursive: true, force: true, maxRetries: 3 });
    };
    process.once("exit", cleanUp); // Ctrl-C does not wait for the attack
    try {
      await this.#stopNodes();
      const { key } = await this.#publish(node, "--origin", "demo.example/ledger");
      const flags = ["--state-dir", "witness", "--name", "auditor.example", "--listen", `${LOOPBACK}:0`, "--json"];
      witness = startCommand(["witness", "--log", key, ...flags], this.#folder, this.#cluster.signal);
      await this.#writePolicy(key, witness);
      return await this.#forge(witness);
    } finally {
      await witness?.stop();
      if (this.#isSwapped) await this.#stopNodes();
      process.off("exit", cleanUp);
      cleanUp();
      await this.#startNodes();
    }
  }

  async #forge(witness: RunningCommand): Promise<Omit<AttackView, "attack">> {
    for (const { disk, spare } of this.#disks()) cpSync(disk, spare, { recursive: true });
    const honest = await this.#write(HONEST);
    await this.#expect("cosigned", honest);
    this.#swapDisks();
    const forged = await this.#write(FORGED);
    const serviceCertificate = this.#cluster.serviceCertificate ?? "";
    const ledger = ledgerDirectory(join(this.#cluster.dataDir(forged.node), "ledger"));
    const checked = await verifyLedger(ledger, { suite, serviceCertificate });
    if (!checked.ok) throw new DemoError(`The second ledger is damaged: ${checked.message}`);
    await this.#expect("refused", forged);
    this.#swapDisks();
    await this.#expect("cosigned", honest);
    return {
      node: forged.node,
      by: "witness",
      code: await this.#line(witness, "stderr", "the witness says why it refuses"),
      done: `We copied the disks of all nodes, wrote ${this.#key} = ${HONEST} as ${honest.txId}, put the copies back, and wrote ${FORGED} as ${forged.txId}. No node noticed, and the second ledger verifies.`,
      reason: `The auditor's witness had cosigned the history with ${HONEST}, and it cosigns only one. We then gave the nodes their honest disks back, and it cosigned again.`,
    };
  }

  /** Starts the nodes, commits one write, and stops them again. */
  async #write(value: number): Promise<Written> {
    const cluster = this.#cluster;
    await this.#startNodes();
    const options = { signal: cluster.signal, timeoutMs: STEP_TIMEOUT_MS };
    const { txId } = await cluster.client(cluster.live()).put(this.#key, value, options);
    const hasIt = (index: number) =>
      parseTxId(cluster.node(index).state?.committed ?? "0.0").seqno >= parseTxId(txId).seqno;
    const node = await this.#until(`a node reports the commit of ${txId}`, () => cluster.indices.find(hasIt));
    await this.#stopNodes();
    return { txId, node };
  }

  /** Publishes the history with this write, and makes sure of the witness's answer. */
  async #expect(answer: "cosigned" | "refused", { txId, node }: Written): Promise<void> {
    const { size, witnesses } = await this.#publish(node, "--policy", "policy.txt");
    if (size <= parseTxId(txId).seqno) throw new DemoError(`The checkpoint ends before ${txId}. Try again.`);
    if (witnesses.auditor === "unreachable") throw new DemoError("The witness does not answer. Try again.");
    if (witnesses.auditor !== answer)
      throw new DemoError(
        `The witness has not ${answer} the checkpoint. That is a fault of Sealane: please report it.`,
      );
  }

  async #publish(node: number, ...more: readonly string[]): Promise<z.infer<typeof Published>> {
    const flags = ["--ledger", this.#cluster.dataDir(node), "--state-dir", "operator/publisher", "--json", ...more];
    const command = startCommand(
      ["checkpoint", "publish", "operator/log", ...flags],
      this.#folder,
      this.#cluster.signal,
    );
    await command.ended;
    return Published.parse(JSON.parse(await this.#line(command, "stdout", "a checkpoint is published")));
  }

  async #writePolicy(logKey: string, witness: RunningCommand): Promise<void> {
    const { key, url } = Started.parse(JSON.parse(await this.#line(witness, "stdout", "the witness runs")));
    await writeFile(join(this.#folder, "policy.txt"), `log ${logKey}\nwitness auditor ${key} ${url}\nquorum auditor\n`);
  }

  /** Waits for the first line that a command prints. */
  #line(command: RunningCommand, stream: "stdout" | "stderr", what: string): Promise<string> {
    return this.#until(what, () => {
      const line = /^(?:sealane: )?(?!\(node:|\(Use )(.+)\n/m.exec(command.output[stream])?.[1]; // not Node's warnings
      if (line === undefined && command.hasEnded()) throw new DemoError(`A command failed: ${command.output.stderr}`);
      return line;
    });
  }

  #disks(): readonly { readonly disk: string; readonly spare: string }[] {
    const disks = [
      ...this.#cluster.indices.map((index) => this.#cluster.dataDir(index)),
      join(this.#folder, "operator"),
    ];
    return disks.map((disk, index) => ({ disk, spare: join(this.#folder, "spare", String(index)) }));
  }

  /** It does not await, so Ctrl-C cannot leave some nodes with the other history. */
  #swapDisks(): void {
    const aside = join(this.#folder, "aside");
    for (const { disk, spare } of this.#disks()) {
      renameSync(disk, aside);
      renameSync(spare, disk);
      renameSync(aside, spare);
    }
    this.#isSwapped = !this.#isSwapped;
  }

  async #stopNodes(): Promise<void> {
    await Promise.all(this.#cluster.indices.map((index) => this.#cluster.node(index).stop()));
    this.#cluster.signal.throwIfAborted();
  }

  async #startNodes(): Promise<void> {
    const cluster = this.#cluster;
    cluster.signal.throwIfAborted();
    const down = cluster.indices.filter((index) => cluster.node(index).process === "down");
    await Promise.all(down.map((index) => cluster.restart(index)));
    const states = () => cluster.indices.map((index) => cluster.node(index).state);
    const isReady = () =>
      states().every((state) => state?.phase === "active") && states().some((state) => state?.role === "primary");
    await this.#until("the nodes have a primary again", () => isReady() || undefined);
  }

  #until<T>(what: string, check: () => T | undefined): Promise<T> {
    return until(what, check, { timeoutMs: STEP_TIMEOUT_MS, signal: this.#cluster.signal });
  }
}
