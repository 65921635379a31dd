/** Runs the commands of an operator among the faults. One that succeeds must have lost nothing. */
import type { NodeOptions } from "@sealane/node";
import { backUpNodeIn, prepareRestoreIn } from "@sealane/operate/internal";
import { errorMessage, formatTxId } from "@sealane/wire";
import { Entries, Holdings } from "./holdings.js";
import { DATA_DIR, Machine } from "./machine.js";
import { Network } from "./network.js";
import type { Scene } from "./scene.js";
import { Violation } from "./violation.js";
import { holds, type Write } from "./writes.js";

/** No damage hits this folder, but its disk can be full and lose power. */
const BACKUP_DIR = "/backup";
/** A backup waits up to five seconds for a commit. A power cut ends it without an answer. */
const COMMAND_MS_MAX = 12_000;

/** Backs a node up while other steps continue, and often restores that backup. */
export function backUp(scene: Scene): void {
  const machine = scene.world.random.pick(scene.machines);
  if (scene.backingUp.has(machine)) return;
  scene.backingUp.add(machine);
  const wanted = storedBy(scene, machine);
  scene.background(backUpAndRestore(scene, machine, wanted).finally(() => scene.backingUp.delete(machine)));
}

/** Continues the service from a copy of a node's directory, by a recovery or by a restore. */
export async function continueFromCopy(scene: Scene, chosen?: Machine): Promise<void> {
  const { random } = scene.world;
  const machine = chosen ?? random.pick(scene.machines);
  const wanted = storedBy(scene, machine);
  const hasWorked = random.chance(0.5)
    ? await continueOn(scene, copyOf(scene, machine, "recovery"), { type: "recover" }, wanted)
    : await restore(scene, machine, DATA_DIR, wanted);
  scene.count(hasWorked ? "recoveries" : "refused recoveries");
}

/** A node repairs itself so soon that chance alone would seldom copy a damaged directory. */
export async function continueFromDamage(scene: Scene): Promise<void> {
  const { random } = scene.world;
  const machine = random.pick(scene.machines);
  await scene.writes.write();
  for (const each of scene.machines) scene.kill(each);
  scene.damage.inflict(machine, random.pick(["flipped bit", "zeroed block", "deleted file"]), true);
  await continueFromCopy(scene, machine);
}

/**
 * @param wanted - The writes that the backup must have if it succeeds.
 * @returns whether it has succeeded.
 */
export async function backUpAndRestore(scene: Scene, machine: Machine, wanted: readonly Write[]): Promise<boolean> {
  const { random, time, tell } = scene.world;
  tell(`a backup of ${machine.name} begins`);
  const backingUp = backUpNodeIn(machine.program(), { dataDir: DATA_DIR, to: BACKUP_DIR }).then(
    ({ problems }) => problems,
    (error: unknown) => [errorMessage(error)],
  );
  const problems = await time.within(COMMAND_MS_MAX, backingUp);
  tell(`the backup of ${machine.name} ends: ${problems?.join(". ") ?? "interrupted"}`);
  scene.count(problems?.length === 0 ? "backups" : "backups that fail");
  if (problems?.length !== 0) return false;
  const backup = new Holdings(scene.world.entries, [machine.disk.durableNames], BACKUP_DIR);
  const missing = wanted.find((write) => !write.isExcused && !holds(backup, write));
  if (missing !== undefined)
    throw new Violation("true success", `the backup of ${machine.name} lacks the write ${formatTxId(missing.id)}`);
  if (wanted.length === 0 || random.chance(0.5)) return true;
  if (!(await restore(scene, machine, BACKUP_DIR, wanted)))
    throw new Violation("true success", `the backup of ${machine.name} does not restore`);
  scene.count("restores");
  return true;
}

async function restore(scene: Scene, machine: Machine, from: string, wanted: readonly Write[]): Promise<boolean> {
  const source = copyOf(scene, machine, "source");
  const service = await prepareRestoreIn(source.program(), { from, ...scene.secrets }).catch((error: unknown) =>
    scene.world.tell(`a restore from ${from} of ${machine.name} is refused: ${errorMessage(error)}`),
  );
  return service !== undefined && continueOn(scene, spare(scene, `${machine.name}-restored`), service, wanted);
}

/** @returns whether a node has started. */
async function continueOn(
  { world, writes }: Scene,
  machine: Machine,
  service: NodeOptions["service"],
  wanted: readonly Write[],
): Promise<boolean> {
  await world.time.within(COMMAND_MS_MAX, machine.start(service));
  const hasStarted = machine.node !== undefined;
  for (const write of hasStarted ? wanted : []) {
    if (!(await writes.read(machine, write, "true success")))
      throw new Violation("true success", `${machine.name} has started, but answers no read`);
  }
  machine.kill();
  return hasStarted;
}

/** A node cannot know of writes that only the others have stored. */
function storedBy({ writes }: Scene, machine: Machine): readonly Write[] {
  return writes.kept.filter(({ storedBy }) => storedBy.includes(machine));
}

function copyOf(scene: Scene, { name, disk }: Machine, purpose: string): Machine {
  const copy = spare(scene, `${name}-${purpose}`);
  copy.disk.copyFrom(disk);
  return copy;
}

/** No other machine reaches it. */
function spare({ world }: Scene, name: string): Machine {
  return new Machine(name, { ...world, network: new Network(world.random), entries: new Entries() });
}
