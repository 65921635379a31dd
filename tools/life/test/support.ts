import { live } from "../src/life.js";
import { ProcessWorld } from "../src/processes/process-world.js";
import { failureText } from "../src/report.js";
import { SimulatedWorld } from "../src/simulator/simulated-world.js";

/** @throws with the seed, the steps and the command that repeats them. */
export async function expectGoodLife(options, isReal = false) {
  const world = isReal ? await ProcessWorld.open() : new SimulatedWorld(options.seed);
  const text = failureText(await live(world, options), options, isReal);
  if (text !== undefined) throw new Error(text);
}

export function simulate(options) {
  return live(new SimulatedWorld(options.seed), options);
}
