/** One life of a service: its founding, then a list of operations, and all checks after each. */
import { hasProofs } from "@sealane/release-data/programs";
import { SeededRandom } from "@sealane/sim";
import { found } from "./founding.js";
import { Model } from "./model.js";
import { OPERATIONS, UPGRADE } from "./operations.js";
import type { Asked, Check } from "./promises/promise.js";
import { PROMISES } from "./promises/promises.js";
import { RELEASES } from "./releases.js";
import { Service } from "./service.js";
import { readTable, type Table } from "./table.js";
import { type NodeNumber, TODAY, type World } from "./world.js";

/** The order of the steps has random numbers of its own, so `steps` can repeat a part of a life. */
const PLAN_STREAM = 0x706c616e;

export interface LifeOptions {
  readonly seed: number;
  /** The release that founds the service. Default: the seed decides. */
  readonly release?: string | undefined;
  /** Today's release begins with `open` in a folder, which then grows. Only on real processes. */
  readonly isEmbedded?: boolean | undefined;
  /** The operations after the founding and the upgrade. Default: all, in the order of the seed. */
  readonly steps?: readonly string[] | undefined;
  /** Checks only these promises. Default: all. */
  readonly promises?: readonly string[] | undefined;
  /** Default: that of docs/spec/life.md. */
  readonly table?: Table;
  readonly onStep?: ((operation: string) => void) | undefined;
}

export interface Life {
  readonly release: string;
  /** The operations that have begun. */
  readonly steps: readonly string[];
  readonly failure?: Failure;
}

export interface Failure {
  /** Undefined if the operation itself has failed. */
  readonly promise: string | undefined;
  readonly cause: unknown;
  readonly logs: string | undefined;
}

/** Closes the world at the end. A broken promise is a result. */
export async function live(world: World, options: LifeOptions): Promise<Life> {
  const { seed, table = readTable(), promises = Object.keys(PROMISES) } = options;
  const releases = options.isEmbedded ? [TODAY] : [TODAY, ...RELEASES];
  const { release = releases[seed % releases.length] ?? TODAY, steps: planned = stepsOf(world, seed) } = options;
  const service = new Service(world, new Model(table), new SeededRandom(seed));
  const checks = Object.entries(PROMISES)
    .filter(([promise]) => promises.includes(promise))
    .flatMap(([promise, makers]) => makers.map((make) => ({ promise, check: make(service) })));
  const steps: string[] = [];
  let checking: string | undefined;

  async function eachCheck(run: (check: Check) => Promise<void> | undefined): Promise<void> {
    for (const { promise, check } of checks) {
      checking = promise;
      await run(check);
    }
    checking = undefined;
  }
  const at = (node: NodeNumber, run: (check: Check, asked: Asked) => Promise<void> | undefined): Promise<void> =>
    service.ask(node, (client) => eachCheck((check) => run(check, { node, client })));
  const look = (node: NodeNumber) => at(node, (check, asked) => check.look?.(asked));
  const copy = (node: NodeNumber) => at(node, (check, asked) => check.copy?.(asked));

  async function step(name: string): Promise<void> {
    const operation = OPERATIONS[name];
    if (operation === undefined) throw new RangeError(`there is no operation "${name}"`);
    steps.push(name);
    options.onStep?.(name);
    await operation.run({ service, release, look, copy });
    service.model.addEvent(name);
    for (let left = 1 + service.random.below(3); left > 0; left--) await service.write();
    if (service.random.chance(0.3)) await service.writeGathered();
    await world.age();
    const node = service.anyNode();
    if (service.random.chance(0.5)) await service.restart(node);
    await at(node, (check, asked) => check.prepare?.(asked));
    await at(node, (check, asked) => check.check(asked));
  }

  try {
    await found(service, release, options.isEmbedded);
    await world.age();
    if (hasProofs(release)) await look(service.anyNode());
    for (const name of release === TODAY ? planned : [UPGRADE, ...planned]) await step(name);
    await eachCheck((check) => check.finish?.());
    return { release, steps };
  } catch (cause) {
    return { release, steps, failure: { promise: checking, cause, logs: world.logs } };
  } finally {
    await eachCheck((check) => check.close?.());
    await world.close();
  }
}

function stepsOf(world: World, seed: number): string[] {
  const steps = Object.entries(OPERATIONS)
    .filter(([, { needs }]) => needs === undefined || world[needs] !== undefined)
    .flatMap(([name, { times = 1 }]) => Array.from({ length: times }, () => name));
  new SeededRandom(seed ^ PLAN_STREAM).shuffle(steps);
  return steps;
}
