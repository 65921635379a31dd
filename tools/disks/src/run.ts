/** One seeded run: a service takes writes among faults, and then the faults end. */
import { setMaxListeners } from "node:events";
import { nativeSuite } from "@sealane/crypto/native";
import { simulatedKeyWrapping, simulatedSuite } from "@sealane/crypto/simulated";
import { SeededRandom } from "@sealane/sim";
import { errorMessage } from "@sealane/wire";
import { continueFromDamage } from "./commands.js";
import { finish } from "./finish.js";
import { Entries } from "./holdings.js";
import type { World } from "./machine.js";
import { Network } from "./network.js";
import { Scene } from "./scene.js";
import { foundService } from "./service.js";
import { catchUpFromDisk, takeStep } from "./steps.js";
import { type Rule, Violation } from "./violation.js";
import { VirtualTime } from "./virtual-time.js";

const STEPS = 30;
/** One in this many runs ends with the loss of all nodes but a damaged one. */
const DISASTER_EVERY = 8;
/** One in this many runs has a last step in which a node needs a damaged entry of the primary. */
const CATCH_UP_EVERY = 3;
const NODE_COUNTS = [1, 2, 3, 3, 3, 3, 3, 5];

export interface Run {
  readonly seed: number;
  /** What happened, with the virtual time of each line. */
  readonly story: readonly string[];
  readonly failure: { readonly rule: Rule | "no exception"; readonly message: string } | undefined;
  readonly counts: Readonly<Record<string, number>>;
}

export async function run(seed: number): Promise<Run> {
  const random = new SeededRandom(seed);
  const randomBytes = (length: number): Uint8Array => Uint8Array.from({ length }, () => random.below(256));
  const { aead, sealingStream, openingStream } = nativeSuite;
  const network = new Network(random);
  const time = new VirtualTime(network.frames);
  const story: string[] = [];
  const ended = new AbortController();
  setMaxListeners(0, ended.signal);
  const world: World = {
    random,
    time,
    network,
    // A scan without secrets tells a lost sector from a ciphertext, so the cipher must be real.
    suite: { ...simulatedSuite(randomBytes), aead, sealingStream, openingStream },
    wrapping: simulatedKeyWrapping(randomBytes),
    // Small limits give a short run several chunks, snapshots and checkpoints.
    options: {
      public: true,
      snapshotEvery: random.pick([12, 40, 10_000]),
      cacheBytes: random.pick([16_384, 65_536, 2 ** 26]),
      scrubEveryMs: random.pick([2_000, 8_000]),
    },
    entries: new Entries(),
    syncsWrites: random.chance(0.5),
    // With slow syncs, a power cut finds unsynced entries on all nodes at once.
    syncMsMax: random.pick([2, 4, 30]),
    signal: ended.signal,
    tell: (line) => void story.push(`${(time.elapsedMs / 1_000).toFixed(3).padStart(8)} ${line}`),
  };
  let scene: Scene | undefined;
  const play = async (): Promise<void> => {
    scene = new Scene(world, await foundService(world, random.pick(NODE_COUNTS)));
    const { length } = scene.machines;
    world.tell(`${length} nodes, bad disks: ${scene.badDisks.length}, ${JSON.stringify(world.options)}`);
    await Promise.race([scene.failed, live(scene, seed)]);
  };
  const failure = await time.run(play()).then(
    () => undefined,
    (error: unknown): Run["failure"] =>
      error instanceof Violation
        ? { rule: error.rule, message: error.message }
        : { rule: "no exception", message: (error instanceof Error && error.stack) || errorMessage(error) },
  );
  const result = { seed, story: [...story], failure, counts: scene?.counts ?? {} };
  ended.abort();
  return result;
}

async function live(scene: Scene, seed: number): Promise<void> {
  for (let step = 0; step < STEPS; step++) await takeStep(scene);
  if (seed % CATCH_UP_EVERY === 0) await catchUpFromDisk(scene);
  await finish(scene);
  if (seed % DISASTER_EVERY === 0) await continueFromDamage(scene);
}
