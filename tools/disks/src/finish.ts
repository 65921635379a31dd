/** Ends the faults of a run, starts all nodes, and checks where the service ends up. */
import { parseTxId } from "@sealane/wire";
import { backUpAndRestore } from "./commands.js";
import { unhealed, unverified } from "./healed.js";
import type { Machine } from "./machine.js";
import type { Scene } from "./scene.js";
import { Violation } from "./violation.js";

/** No fault of a step lasts for longer. */
const FAULTS_END_MS = 6_000;
const PROGRESS_MS_MAX = 60_000;
/** A service that may wait for a damaged node is watched for this long. */
const WAITING_MS = 20_000;
const LOOK_MS = 250;
/** In this time an idle service sends far less than `QUIET_BYTES_MAX`. */
const QUIET_MS = 3_000;
const QUIET_BYTES_MAX = 200_000;

export async function finish(scene: Scene): Promise<void> {
  const { world, machines, writes } = scene;
  const { time, network } = world;
  for (const { disk } of machines) disk.misplace = undefined;
  await time.sleep(FAULTS_END_MS);
  world.tell("the faults have ended");
  const mustCommit = needsNoPerson(scene);
  const until = async (isDone: () => Promise<boolean> | boolean): Promise<boolean> => {
    for (const endMs = time.elapsedMs + (mustCommit ? PROGRESS_MS_MAX : WAITING_MS); time.elapsedMs < endMs;) {
      if (await isDone()) return true;
      await time.sleep(LOOK_MS);
    }
    return false;
  };
  // A node that runs may have yet to notice its damage. So each one gets a second start.
  const startsLeft = new Map(machines.map((machine) => [machine, 2]));
  const commits = await until(() => {
    for (const [machine, left] of startsLeft) {
      if (machine.isUp || left === 0) continue;
      startsLeft.set(machine, left - 1);
      scene.background(scene.start(machine));
    }
    return writes.write();
  });
  if (mustCommit && !commits) throw new Violation("progress", "the service commits nothing");
  scene.count(commits ? "services that commit in the end" : "services that wait for a damaged node");

  const lastSeqno = writes.confirmed.at(-1)?.id.seqno ?? 0;
  const lagging = (): Machine | undefined => machines.find((each) => each.isUp && committedOn(each) < lastSeqno);
  if (commits && !(await until(() => lagging() === undefined)) && mustCommit)
    throw new Violation("progress", `${lagging()?.name} does not catch up`);
  for (const machine of machines) {
    const isCaughtUp = commits && committedOn(machine) >= lastSeqno;
    for (const write of isCaughtUp ? writes.kept : []) {
      // A node that has lost a page answers again when it has built its state.
      const isReady = (): boolean => !machine.isUp || committedOn(machine) >= lastSeqno;
      const isRead = async () => isReady() && (!machine.isUp || writes.read(machine, write, "no loss", true));
      if (!(await until(isRead)) && mustCommit) throw new Violation("progress", `${machine.name} answers no read`);
    }
  }
  if (commits && isRepairable(scene)) {
    scene.count(
      scene.damage.machines.length > 0 ? "services that have repaired themselves" : "services without damage",
    );
    if (!(await until(() => unhealed(scene) === undefined))) throw new Violation("repair", unhealed(scene) ?? "");
    const why = await unverified(world.random.pick(machines));
    if (why !== undefined) throw new Violation("repair", why);
  } else if (!(await until(() => unreported(scene) === undefined))) {
    throw new Violation("true report", unreported(scene) ?? "");
  }
  await time.sleep(QUIET_MS);
  const { sentBytes } = network;
  await time.sleep(QUIET_MS);
  if (network.sentBytes - sentBytes > QUIET_BYTES_MAX)
    throw new Violation("quiet", `the nodes send ${network.sentBytes - sentBytes} bytes, although nobody writes`);
  writes.checkDisks();

  const isSound = (machine: Machine): boolean =>
    (isRepairable(scene) && !scene.damage.hasHitBackup(machine)) || !scene.damage.machines.includes(machine);
  const sound = machines.filter((each) => isSound(each) && !scene.backingUp.has(each));
  if (!mustCommit || sound.length === 0) return;
  const machine = world.random.pick(sound);
  if (!(await backUpAndRestore(scene, machine, writes.kept)))
    throw new Violation("progress", `${machine.name} has no fault, but its backup fails`);
}

/** Crashes alone never need one. Nor does damage, while a majority has ledgers beyond doubt. */
function needsNoPerson(scene: Scene): boolean {
  const { machines, damage, torn } = scene;
  return isRepairable(scene) || new Set([...damage.machines, ...torn]).size < machines.length / 2;
}

/** Whether each entry has a good copy, and each node its identity. One may have lost its record. */
function isRepairable({ machines, damage, writes }: Scene): boolean {
  const forgetful = machines.filter((machine) => damage.hasLostRecord(machine)).length;
  const hasIdentities = machines.every((machine) => !damage.hasLostIdentity(machine));
  return writes.isRepairable && hasIdentities && forgetful < Math.min(2, machines.length);
}

/** A node that runs must say so if it lacks a committed entry. */
function unreported({ machines, writes }: Scene): string | undefined {
  for (const machine of machines) {
    const { node, name } = machine;
    if (node?.vitals?.hasScrubFailed !== false) continue;
    const [lacked] = writes.lackedBy(machine, parseTxId(node.state().committed));
    if (lacked !== undefined) return `${name} does not report that it lacks entry ${lacked}`;
  }
  return undefined;
}

function committedOn({ node }: Machine): number {
  return node === undefined ? 0 : parseTxId(node.state().committed).seqno;
}
