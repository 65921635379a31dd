/** The service of one life, as its operator and its users know it. */
import { Auditor, type RecordsClient } from "@sealane/client";
import type { SeededRandom } from "@sealane/sim";
import { type ReceiptCrypto, suiteCrypto } from "@sealane/verify";
import { fieldsOf, formatTxId, parseTxId } from "@sealane/wire";
import { type Holding, parsePastState } from "@sealane/wire/api";
import type { Model } from "./model.js";
import type { NodeNumber, User, World } from "./world.js";

/** Users write this key once, at the founding. */
export const DEED = "deed";
export const KEYS = ["a", "b", "c", "d"] as const;
/** A wait ends after this many pauses. That is two minutes, in real or virtual time. */
const PAUSES_MAX = 2_400;

export class Service {
  readonly world: World;
  readonly model: Model;
  readonly random: SeededRandom;
  /** Verifiers need the cryptography of the nodes. */
  readonly crypto: ReceiptCrypto;
  /** The nodes that take part, oldest first. */
  nodes: NodeNumber[] = [];
  readonly users: User[] = [];
  /** The version of the application. */
  version = 0;
  #amounts = 0;

  constructor(world: World, model: Model, random: SeededRandom) {
    this.world = world;
    this.model = model;
    this.random = random;
    this.crypto = suiteCrypto(world.suite);
  }

  anyNode(except?: NodeNumber): NodeNumber {
    return this.random.pick(this.nodes.filter((node) => node !== except));
  }

  /** No two writes have the same amount. */
  newAmount(): number {
    return ++this.#amounts;
  }

  /** Asks a node as the first user, or as another one. */
  async ask<T>(node: NodeNumber, use: (client: RecordsClient) => Promise<T>, user = this.users[0]): Promise<T> {
    const client = this.world.connect(node, user);
    try {
      return await use(client);
    } finally {
      client.close();
    }
  }

  /**
   * Some user writes or removes an account.
   * @param timeFrom - A handler sees its node's clock, which may be wrong.
   */
  async write(node: NodeNumber = this.anyNode(), timeFrom: "handler" | "ledger" = "handler"): Promise<void> {
    const user = this.random.pick(this.users);
    const key = this.random.pick(KEYS);
    const removes = this.model.accounts.has(key) && this.random.chance(0.25);
    const value = removes ? undefined : { amount: this.newAmount(), form: this.version };
    const endpoint = value === undefined ? `DELETE /accounts/${key}` : `PUT /accounts/${key}/${value.amount}`;
    const { txId, now } = fieldsOf(await this.ask(node, (client) => client.call(endpoint), user));
    const answeredMs = this.world.nowMs;
    const time = timeFrom === "handler" ? Math.floor(Number(now)) : await this.#timeOf(node, String(txId));
    this.model.add({ txId: String(txId), time, answeredMs, caller: user.id, values: new Map([[key, value]]) });
  }

  /**
   * Some user writes several accounts at once, one of them twice. The client gathers the calls. The
   * first write of each account names the transaction that it replaces.
   */
  async writeGathered(): Promise<void> {
    const user = this.random.pick(this.users);
    const { accounts } = this.model;
    const calls = [...KEYS.slice(0, 3), ...KEYS.slice(0, 1)].map((key, index) => ({
      key,
      value: { amount: this.newAmount(), form: this.version },
      replaces: index < 3 && accounts.has(key) ? this.model.changesOf("reads", key).at(-1)?.txId : undefined,
    }));
    const send = (client: RecordsClient) =>
      Promise.all(
        calls.map(({ key, value: { amount }, replaces }) =>
          client.call(`PUT /accounts/${key}`, { query: { amount: `${amount}`, if: replaces } }).then(fieldsOf),
        ),
      );
    const answers = await this.ask(this.anyNode(), send, user);
    const seqnos = answers.map(({ txId }) => parseTxId(String(txId)).seqno);
    if ((seqnos.at(-1) ?? 0) <= (seqnos[0] ?? 0)) throw new Error("two writes of one account have changed places");
    const txIds = [...new Set(answers.map(({ txId }) => String(txId)))];
    for (const txId of txIds.sort((a, b) => parseTxId(a).seqno - parseTxId(b).seqno)) {
      const own = calls.filter((_, index) => answers[index]?.txId === txId);
      const time = Math.floor(Number(answers.find((answer) => answer.txId === txId)?.now));
      const values = new Map(own.map(({ key, value }) => [key, value]));
      if (values.size < own.length) throw new Error(`two changes of one key share the entry ${txId}`);
      this.model.add({ txId, time, answeredMs: this.world.nowMs, caller: user.id, values });
    }
  }

  async #timeOf(node: NodeNumber, txId: string): Promise<number> {
    const { transactions } = await this.get(node, `/changes?times=true&from=${parseTxId(txId).seqno}`);
    return Date.parse(String(fieldsOf([transactions].flat()[0]).time));
  }

  /** Starts nodes again, and waits until they take part. */
  async start(nodes: readonly NodeNumber[]): Promise<void> {
    await this.world.start(nodes);
    for (const node of nodes) await this.untilActive(node);
  }

  /** A node keeps recent entries in memory. After a restart it must find them in its files. */
  async restart(node: NodeNumber, how: "in order" | "killed" = "in order"): Promise<void> {
    await this.world.stop(node, how);
    await this.start([node]);
  }

  untilActive(node: NodeNumber): Promise<void> {
    return this.until(`node ${node} takes part`, async () => {
      const { phase, primary } = await this.get(node, "/node/state");
      return phase === "active" && primary !== null;
    });
  }

  /** No step of a life damages a file, so a report of damage would be a false alarm. */
  untilWhole(node: NodeNumber): Promise<void> {
    return this.until(`node ${node} holds the whole ledger, and reports no damage`, async () => {
      const holding = await this.holdingOf(node);
      return holding?.first === 1 && holding.damaged !== true;
    });
  }

  async holdingOf(node: NodeNumber): Promise<Holding | undefined> {
    const { nodes } = parsePastState(await this.get(node, "/node/past"));
    return nodes.find(({ id }) => id === this.world.idOf(node))?.holds ?? undefined;
  }

  /**
   * Waits until a node has every write that was answered.
   * @returns the id of a signature that covers them.
   */
  async catchUp(node: NodeNumber): Promise<string> {
    const { txId } = await this.ask(node, (client) => new Auditor(client, { crypto: this.crypto }).check());
    return formatTxId(txId);
  }

  async get(node: NodeNumber, path: string): Promise<Readonly<Record<string, unknown>>> {
    return fieldsOf(await this.ask(node, (client) => client.call(`GET ${path}`)));
  }

  /** @throws {Error} when the condition does not hold in time. */
  async until(what: string, holds: () => Promise<boolean>): Promise<void> {
    for (let pauses = 0; !(await holds()); pauses++) {
      if (pauses === PAUSES_MAX) throw new Error(`this never came true: ${what}`);
      await this.world.pause();
    }
  }
}
