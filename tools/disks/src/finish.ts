/** Ends the faults of a run, starts all nodes, and checks where the service ends up. */
import { parseTxId } from "@sealane/wire";
import { backUpAndRestore } from "./commands.js";
import type { Machine } from "./machine.js";
import type { Scene } from "./scene.js";
import { Violation } from "./violation.js";

/** No fault of a step lasts for longer. */
const FAULTS_END_MS = 6_000;
const PROGRESS_MS_MAX = 60_000;
/** A service that may wait for a damaged node is watched for this long. */
const WAITING_MS = 10_000;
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
    for (const endMs = time.elapsedMs + (mustCommit ? PROGRESS_MS_MAX : WAITING_MS); time.elapsedMs < endMs; ) {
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
  await time.sleep(QUIET_MS);
  const { sentBytes } = network;
  await time.sleep(QUIET_MS);
  if (network.sentBytes - sentBytes > QUIET_BYTES_MAX)
    throw new Violation("quiet", `the nodes send ${network.sentBytes - sentBytes} bytes, although nobody writes`);
  writes.checkDisks();
  writes.checkEntries();
  for (const machine of machines) scene.damage.judgeScrub(machine);

  const sound = machines.filter((each) => !scene.damage.machines.includes(each) && !scene.backingUp.has(each));
  if (!mustCommit || sound.length === 0) return;
  const machine = world.random.pick(sound);
  if (!(await backUpAndRestore(scene, machine, writes.kept)))
    throw new Violation("progress", `${machine.name} has no fault, but its backup fails`);
}

/** Crashes alone never need one. Nor does damage, while a majority has ledgers beyond doubt. */
function needsNoPerson({ machines, damage, torn }: Scene): boolean {
  const doubted = new Set([...damage.machines, ...torn]);
  return damage.machines.length === 0 || doubted.size < machines.length / 2;
}

function committedOn({ node }: Machine): number {
  return node === undefined ? 0 : parseTxId(node.state().committed).seqno;
}
