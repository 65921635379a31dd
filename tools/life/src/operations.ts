/**
 * The tasks of an operator, each in the order that the manual gives. Their names are those
 * of the rows in docs/spec/life.md.
 */
import { deepStrictEqual, ok } from "node:assert";
import { FIRST_RELEASE } from "@sealane/release-data/programs";
import { fieldsOf, parseTxId } from "@sealane/wire";
import { migrationCaller, parseUpgradeState } from "@sealane/wire/api";
import { migrationName } from "./app.js";
import { KEYS, type Service } from "./service.js";
import { type NodeNumber, SNAPSHOT_EVERY, type World } from "./world.js";

/** The life around an operation. */
export interface Scene {
  readonly service: Service;
  /** The release that the nodes ran at first. */
  readonly release: string;
  /** Readers and auditors look at the service, and remember what they see. */
  look(node: NodeNumber): Promise<void>;
  /** Backs a node up, and publishes the backup. */
  copy(node: NodeNumber): Promise<void>;
}

export interface Operation {
  /** A method that only one of the worlds has. */
  readonly needs?: keyof World;
  /** How often it is among the steps of a life. Default 1. */
  readonly times?: number;
  run(scene: Scene): Promise<void>;
}

export const UPGRADE = "upgrade";
const NODES = 3;
const YEAR_MS = 365 * 86_400_000;
/** A wrong clock is ahead by one of these. */
const AHEAD_MS = [60_000, YEAR_MS, 40 * YEAR_MS];
const BURST_CALLS = 300;
/** A checkpoint writes a page, its record and a head, and syncs twice. */
const CHECKPOINT_STEPS_MIN = 5;

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  restart: {
    async run({ service }) {
      for (const node of service.nodes) await service.world.stop(node, service.random.pick(["in order", "killed"]));
      await service.start(service.nodes);
    },
  },
  "new user": { run: ({ service }) => addUser(service) },
  "new backup": { run: async ({ service }) => service.world.changeBackup() },
  // A life has it as its first step, if an earlier release has founded the service.
  [UPGRADE]: { times: 0, run: upgrade },
  migration: { times: 2, run: migrate },
  "new member": { run: ({ service }) => service.world.replaceMember(service.anyNode()) },
  "new nodes": {
    async run({ service }) {
      for (const old of service.random.chance(0.75) ? [...service.nodes] : [service.anyNode()]) {
        await addNode(service);
        await removeNode(service, old);
      }
    },
  },
  spare: { run: useSpare },
  "new secret": { run: ({ service }) => service.world.rotate(service.anyNode(), "secret") },
  "new key": { run: ({ service }) => service.world.rotate(service.anyNode(), "service-key") },
  recovery: { run: recover },
  restore: { run: restore },
  move: {
    needs: "move",
    async run({ service }) {
      const node = service.anyNode();
      service.world.move?.(node);
      await service.restart(node);
    },
  },
  archive: {
    async run({ service }) {
      for (const node of service.nodes) await service.world.archive(node);
    },
  },
  "lost archives": { run: getThePastBack },
  "full disk": {
    needs: "setDisk",
    async run({ service }) {
      const node = service.anyNode();
      service.world.setDisk?.(node, "low");
      await service.write(service.anyNode(node));
      await service.world.archive(node);
      service.world.setDisk?.(node, "ok");
    },
  },
  "lost disk": {
    async run({ service }) {
      const node = service.anyNode();
      await service.world.stop(node, "killed");
      await removeNode(service, node);
      await addNode(service);
    },
  },
  "flipped bit": {
    needs: "damageEnd",
    async run({ service }) {
      // A node that is alone has nobody to ask.
      if (service.nodes.length === 1) await addNode(service);
      const node = service.anyNode();
      await service.write(node);
      await service.catchUp(node);
      await service.world.stop(node, "killed");
      await service.world.damageEnd?.(node);
      const untilRepaired = await service.world.damageChunk?.(node);
      await service.start([node]);
      await service.catchUp(node);
      await untilRepaired?.();
    },
  },
  "lost cache": {
    async run({ service }) {
      for (const node of service.nodes) {
        await service.world.stop(node, service.random.pick(["in order", "killed"]));
        await service.world.loseCache(node);
      }
      await service.start(service.nodes);
    },
  },
  "power cut": { needs: "cutPowerInCheckpoint", run: cutPowerAtEachStep },
  "lagging node": {
    needs: "startOnBadLine",
    async run({ service }) {
      const late = service.anyNode();
      await service.catchUp(late);
      await service.world.stop(late, "in order");
      for (let left = 2 * SNAPSHOT_EVERY; left > 0; left--) await service.write(service.anyNode(late));
      service.world.startOnBadLine?.(late);
      await service.untilActive(late);
    },
  },
  "wrong clock": { needs: "setClock", run: leadWithWrongClock },
  burst: { needs: "burst", run: burst },
};

async function cutPowerAtEachStep({ service }: Scene): Promise<void> {
  const node = service.anyNode();
  let steps = 0;
  // A node may have written its checkpoint during the write. So one miss does not end this.
  for (let misses = 0; misses < 2;) {
    await service.write();
    misses = service.world.cutPowerInCheckpoint?.(node, steps) ? 0 : misses + 1;
    if (misses > 0) continue;
    steps += 1;
    await service.start([node]);
  }
  ok(steps >= CHECKPOINT_STEPS_MIN, `the power has failed at only ${steps} steps. Take a seed that 5 divides`);
}

async function addUser(service: Service): Promise<void> {
  service.users.push(await service.world.addUser(service.anyNode(), `user${service.users.length}`));
}

async function addNode(service: Service): Promise<void> {
  const node = await service.world.join(service.anyNode(), "voter");
  await service.untilActive(node);
  service.nodes.push(node);
}

async function removeNode(service: Service, node: NodeNumber): Promise<void> {
  service.nodes = service.nodes.filter((each) => each !== node);
  await service.world.remove(service.anyNode(), node);
}

async function upgrade({ service, release }: Scene): Promise<void> {
  const { world, nodes } = service;
  await world.install(service.version);
  if (release === FIRST_RELEASE) {
    for (const node of nodes) await world.stop(node, "in order");
    await service.start(nodes);
  } else {
    for (const node of nodes) await service.restart(node);
  }
  for (const node of nodes) {
    await service.until(`node ${node} uses the newest formats`, async () => {
      const { next, nodes: all } = parseUpgradeState(await service.get(node, "/node/upgrade"));
      return next === null && all.every(({ release: known }) => known !== null);
    });
  }
  if (service.users.length === 0) await addUser(service);
}

/** The model knows what a migration writes. Only its transaction and its time are asked for. */
async function migrate({ service }: Scene): Promise<void> {
  const { world, model } = service;
  const form = ++service.version;
  await world.install(form);
  for (const node of service.nodes) await service.restart(node);
  const node = service.anyNode();
  await service.until("the migration has run", async () => {
    return parseUpgradeState(await service.get(node, "/node/upgrade")).application.migrations === form;
  });
  const from = parseTxId(model.mark.change?.txId ?? "").seqno + 1;
  const { transactions } = await service.get(node, `/changes?times=true&from=${from}`);
  const found = Array.isArray(transactions) ? transactions.map(fieldsOf) : [];
  deepStrictEqual(found.length, 1, "a migration of a few accounts is one transaction");
  const values = new Map([...model.accounts].map(([key, { amount }]) => [key, { amount, form }]));
  const time = Date.parse(String(found[0]?.time));
  model.add({ txId: String(found[0]?.txId), time, caller: migrationCaller(migrationName(form)), values });
}

async function useSpare({ service }: Scene): Promise<void> {
  const { world } = service;
  const spare = await world.join(service.anyNode(), "spare");
  const dead = service.anyNode();
  await world.stop(dead, "killed");
  await service.untilActive(spare);
  service.nodes.push(spare);
  await removeNode(service, dead);
}

/** Only the backup has the oldest entries. One node reads them there, and others fetch them. */
async function getThePastBack({ service, copy }: Scene): Promise<void> {
  const { world, nodes } = service;
  const reader = service.anyNode();
  await copy(reader);
  for (const node of nodes) await world.archive(node);
  for (const node of nodes) {
    await world.stop(node, "in order");
    await world.loseArchive(node);
  }
  await world.lendBackup(reader, true);
  await service.start(nodes);
  await service.untilWhole(service.anyNode(reader));
  await world.stop(reader, "in order");
  await world.lendBackup(reader, false);
  await service.start([reader]);
}

/** One node starts with a clock that is ahead. It must lead, since the other one lacks a write. */
async function leadWithWrongClock({ service }: Scene): Promise<void> {
  const { world, random } = service;
  const wrong = service.anyNode();
  const behind = service.anyNode(wrong);
  const rest = service.nodes.filter((node) => node !== wrong && node !== behind);
  await world.stop(behind, "in order");
  await service.write(wrong);
  for (const node of [wrong, ...rest]) await world.stop(node, "killed");
  world.setClock?.(wrong, random.pick(AHEAD_MS));
  await service.start([wrong, behind]);
  deepStrictEqual((await service.get(wrong, "/node/state")).primary, world.idOf(wrong), "the wrong clock leads");
  await service.write(random.pick([wrong, behind]), "ledger");
  await service.start(rest);
  await service.write(service.anyNode(), "ledger");
  world.setClock?.(wrong, 0);
  await service.write(service.anyNode(), "ledger");
}

/** The model gets only the successful writes. So the checks find a refused one that has run. */
async function burst({ service }: Scene): Promise<void> {
  const { world, model, random } = service;
  const puts = Array.from({ length: BURST_CALLS }, () => {
    const [key, amount] = [random.pick(KEYS), service.newAmount()];
    return {
      key,
      amount,
      node: service.anyNode(),
      path: `/accounts/${key}/${amount}`,
      user: random.pick(service.users),
    };
  });
  await service.write(); // The service has a primary that takes writes.
  const answers = (world.burst?.(puts) ?? []).map(fieldsOf);
  const outcomes = answers.map(({ txId, error }) => (txId === undefined ? fieldsOf(error).code : "success"));
  deepStrictEqual(new Set(outcomes), new Set(["success", "overloaded"]));
  const changes = puts.flatMap(({ key, amount, user }, at) => {
    const { txId, now } = answers[at] ?? {};
    if (txId === undefined) return [];
    const values = new Map([[key, { amount, form: service.version }]]);
    return { txId: String(txId), time: Math.floor(Number(now)), answeredMs: world.nowMs, caller: user.id, values };
  });
  for (const change of changes.sort((a, b) => parseTxId(a.txId).seqno - parseTxId(b.txId).seqno)) model.add(change);
}

/** The node that is left has missed some writes, or none. */
async function recover(scene: Scene): Promise<void> {
  const { service } = scene;
  const { world, random } = service;
  const left = service.anyNode();
  await service.catchUp(left);
  await world.stop(left, "in order");
  service.nodes = service.nodes.filter((node) => node !== left);
  if (random.chance(0.7)) await writeWhatWillBeLost(scene, random.chance(0.5));
  for (const node of service.nodes) await world.stop(node, "killed");
  await world.recover(left);
  await continueWith(service, left);
}

/** The backup lacks the last writes, or the operator goes back to an earlier transaction. */
async function restore(scene: Scene): Promise<void> {
  const { service } = scene;
  const { world, random } = service;
  const node = service.anyNode();
  const last = await service.catchUp(node);
  await scene.copy(node);
  const goesBack = random.chance(0.5);
  await writeWhatWillBeLost(scene, goesBack);
  for (const each of service.nodes) await world.stop(each, "killed");
  await continueWith(service, await world.restore(goesBack ? last : undefined));
}

async function writeWhatWillBeLost({ service, look, copy }: Scene, isCopied: boolean): Promise<void> {
  service.model.beginLoss();
  for (let left = 1 + service.random.below(6); left > 0; left--) await service.write();
  await service.world.age();
  await look(service.anyNode());
  if (isCopied) await copy(service.anyNode());
}

export async function continueWith(service: Service, first: NodeNumber): Promise<void> {
  service.nodes = [first];
  await service.untilActive(first);
  while (service.nodes.length < NODES) await addNode(service);
}
