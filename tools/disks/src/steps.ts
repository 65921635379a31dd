/** What can happen next in a run. A step may leave work and faults under way. */
import { backUp, continueFromCopy } from "./commands.js";
import { DAMAGE_KINDS } from "./damage.js";
import type { Machine } from "./machine.js";
import type { Scene } from "./scene.js";

type Step = (scene: Scene) => unknown;

/** Each step with its weight. */
const STEPS: readonly (readonly [Step, number])[] = [
  [write, 8],
  [read, 2],
  [wait, 3],
  [startSome, 3],
  [comeBack, 5],
  [kill, 1],
  [stop, 1],
  [cutPowerInWork, 4],
  [tearAll, 1],
  [damage, 4],
  [damageAll, 1],
  [cutPowerInRepair, 2],
  [hinder, 1],
  [isolate, 1],
  [outvoteGoodCopy, 1],
  [catchUpFromDamage, 1],
  [writeToFullDisk, 1],
  [backUp, 2],
  [continueFromCopy, 1],
];
const DRAWN = STEPS.flatMap(([step, weight]) => Array.from({ length: weight }, () => step));
/** An election takes less than this. */
const ELECTION_MS = 4_000;

export async function takeStep(scene: Scene): Promise<void> {
  await scene.world.random.pick(DRAWN)(scene);
}

/** Several clients write at once, each one after the other. */
async function write({ world: { random, tell }, writes }: Scene): Promise<void> {
  const client = async (): Promise<void> => {
    for (let left = 1 + random.below(4); left > 0 && (await writes.write());) left--;
  };
  await Promise.all(Array.from({ length: 1 + random.below(4) }, client));
  tell(`${writes.confirmed.length} writes are confirmed, the last one as entry ${writes.confirmed.at(-1)?.id.seqno}`);
}

async function read({ world: { random }, writes, machines }: Scene): Promise<void> {
  const { kept } = writes;
  if (kept.length > 0) await writes.read(random.pick(machines), random.pick([random.pick(kept), ...kept.slice(-1)]));
}

function wait({ world: { random, time } }: Scene): Promise<void> {
  return time.sleep(random.pick([5, 100, 1_200, 3_000]));
}

function startSome(scene: Scene): void {
  for (const machine of some(scene)) scene.background(scene.start(machine));
}

async function comeBack(scene: Scene, machines = scene.machines): Promise<void> {
  for (const machine of machines) scene.background(scene.start(machine));
  const { time } = scene.world;
  const hasPrimary = (): boolean => machines.some(({ node }) => node?.state().role === "primary");
  for (const endMs = time.elapsedMs + ELECTION_MS; !hasPrimary() && time.elapsedMs < endMs;) await time.sleep(100);
}

function kill(scene: Scene): void {
  for (const machine of some(scene)) scene.kill(machine);
}

/** The process may take a while to end. */
async function stop(scene: Scene): Promise<void> {
  const { random, time, tell } = scene.world;
  const machine = random.pick(scene.machines);
  const { name, node } = machine;
  if (node === undefined) return;
  machine.isStopping = true;
  tell(`${name} is told to stop`);
  await time.within(random.pick([2, 1_000]), node.stop());
}

/** Power fails, or processes are killed, at one of the next changes of a disk. */
async function cutPowerInWork(scene: Scene): Promise<void> {
  const { random, time } = scene.world;
  const machines = random.chance(0.5) ? scene.machines : some(scene);
  const isPower = random.chance(0.8);
  let changesLeft = 1 + random.below(random.pick([3, 12, 40]));
  const struck = new Promise<true>((resolve) => {
    for (const { disk } of machines) disk.onChange = () => --changesLeft === 0 && resolve(true);
  });
  scene.background(random.chance(0.7) ? write(scene) : comeBack(scene));
  await time.within(ELECTION_MS, struck);
  await time.sleep(random.pick([0, 0, 1, 2, 5]));
  for (const { disk } of machines) disk.onChange = () => {};
  if (isPower) scene.cutPower(machines);
  else for (const machine of machines) scene.kill(machine);
}

/** Power fails everywhere, at a moment when most nodes have written entries and not synced them. */
async function tearAll(scene: Scene): Promise<void> {
  const { machines, world } = scene;
  const isWriting = ({ disk }: Machine): boolean =>
    [...disk.names].some(([path, { cached, durable }]) => path.includes("/ledger/") && cached.length > durable.length);
  await comeBack(scene);
  const struck = new Promise<true>((resolve) => {
    const look = (): unknown => machines.filter(isWriting).length > machines.length / 2 && resolve(true);
    for (const { disk } of machines) disk.onChange = look;
  });
  await Promise.race([struck, write(scene)]);
  for (const { disk } of machines) disk.onChange = () => {};
  await world.time.sleep(0);
  scene.cutPower(machines);
}

function damage({ world: { random }, badDisks, damage }: Scene): void {
  if (badDisks.length > 0) damage.inflict(random.pick(badDisks), random.pick(DAMAGE_KINDS));
}

/** All nodes get damage at once, while they are down or while they run. */
async function damageAll(scene: Scene): Promise<void> {
  const { random } = scene.world;
  const isAtEnd = random.chance(0.5);
  await comeBack(scene);
  await write(scene);
  if (random.chance(0.7)) for (const machine of scene.machines) scene.kill(machine);
  for (const machine of scene.badDisks) scene.damage.inflict(machine, random.pick(DAMAGE_KINDS), isAtEnd);
  await comeBack(scene);
}

/** Power fails, or the process is killed, at one of the steps with which a node writes a chunk. */
async function cutPowerInRepair(scene: Scene): Promise<void> {
  const { random, time } = scene.world;
  if (scene.badDisks.length === 0) return;
  const machine = random.pick(scene.badDisks);
  await comeBack(scene);
  if (random.chance(0.5)) scene.kill(machine);
  scene.damage.inflict(machine, random.pick(["flipped bit", "zeroed block", "deleted file", "bad sector"]));
  let changesLeft = 1 + random.below(4);
  const struck = new Promise<true>((resolve) => {
    machine.onRepair = () => {
      machine.disk.onChange = () => --changesLeft === 0 && resolve(true);
    };
  });
  scene.background(scene.start(machine));
  const isStruck = await time.within(ELECTION_MS, struck);
  machine.onRepair = () => {};
  machine.disk.onChange = () => {};
  if (isStruck === undefined) return;
  await time.sleep(random.pick([0, 0, 1, 2, 5]));
  scene.count("crashes in a repair");
  if (random.chance(0.7)) scene.cutPower([machine]);
  else scene.kill(machine);
}

function hinder(scene: Scene): void {
  const { random } = scene.world;
  scene.hinder(random.pick(scene.machines), random.pick(["isFull", "failsToRead"]), random.pick([50, 3_000]));
}

function isolate({ world: { random, network, time, tell }, machines }: Scene): void {
  const { name } = random.pick(machines);
  tell(`${name} is cut off`);
  network.isolate(name);
  time.after(random.pick([500, 6_000]), () => network.isolate(undefined));
}

/**
 * A bare majority confirms writes, and goes down. All of it but one node gets damage at the end of
 * its ledger, and comes back without that node. Chance alone would seldom find this order.
 */
async function outvoteGoodCopy(scene: Scene): Promise<void> {
  const { random } = scene.world;
  const machines = [...scene.machines];
  random.shuffle(machines);
  const majority = machines.slice(0, Math.floor(machines.length / 2) + 1);
  for (const machine of machines.slice(majority.length)) scene.kill(machine);
  await comeBack(scene, majority);
  await write(scene);
  if (random.chance(0.5)) scene.cutPower(majority);
  else for (const machine of majority) scene.kill(machine);
  for (const machine of majority.slice(1).filter((each) => scene.badDisks.includes(each)))
    scene.damage.inflict(machine, random.pick(["flipped bit", "zeroed block", "deleted file"]), true);
  for (let starts = 1 + random.below(2); starts > 0; starts--) {
    for (const machine of machines.slice(1)) scene.kill(machine);
    await comeBack(scene, machines.slice(1));
  }
  await write(scene);
}

/** A node misses writes, and the end of the primary's ledger may be damaged when it returns. */
async function catchUpFromDamage(scene: Scene): Promise<void> {
  const lagging = scene.world.random.pick(scene.machines);
  const others = scene.machines.filter((machine) => machine !== lagging);
  scene.kill(lagging);
  await comeBack(scene, others);
  await write(scene);
  await scene.world.time.sleep(100);
  const primary = others.find(({ node }) => node?.state().role === "primary");
  if (primary !== undefined && scene.badDisks.includes(primary)) scene.damage.inflict(primary, "flipped bit", true);
  await comeBack(scene);
  await scene.world.time.sleep(500);
}

/**
 * The primary must read a damaged entry to send it. A node has megabytes of entries in memory, but
 * after a restart only those after its snapshot or checkpoint.
 */
export async function catchUpFromDisk(scene: Scene): Promise<void> {
  const { machines, world, writes } = scene;
  const lagging = world.random.pick(machines);
  const others = machines.filter((machine) => machine !== lagging);
  scene.kill(lagging);
  await comeBack(scene, others);
  const { length } = writes.confirmed;
  for (let rounds = 0; rounds < 3; rounds++) await write(scene);
  for (const machine of others) scene.kill(machine);
  await comeBack(scene, others);
  await world.time.sleep(500);
  const missed = writes.confirmed[length];
  const primary = others.find(({ node }) => node?.state().role === "primary");
  if (missed && primary && scene.badDisks.includes(primary)) scene.damage.flipEntry(primary, missed.id);
  await comeBack(scene);
  await world.time.sleep(500);
}

async function writeToFullDisk(scene: Scene): Promise<void> {
  const { random, time } = scene.world;
  scene.background(write(scene));
  await time.sleep(random.below(30));
  scene.hinder(random.pick(scene.machines), "isFull", random.pick([50, 2_000]));
  await write(scene);
}

/** At least one machine. */
function some({ world: { random }, machines }: Scene): readonly Machine[] {
  const chosen = random.pick(machines);
  return machines.filter((machine) => machine === chosen || random.chance(0.3));
}
