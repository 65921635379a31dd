/**
 * Makes the writes of one line, and prints the bytes that they have allocated on V8's heap.
 * Arguments: the line's name, the rounds to warm up, and the rounds to count.
 */
import { GCProfiler, getHeapStatistics } from "node:v8";
import { Cores } from "./cores.js";
import { RULER_LINES } from "./lines.js";

const [name = "", warmUp = "0", counted = "0"] = process.argv.slice(2);
const line = RULER_LINES.find((each) => each.name === name);
if (line === undefined) throw new RangeError(`no line is called ${name}`);
const cores = new Cores();
// The calls of all runs are made before, so that they cancel out.
const rounds = Array.from({ length: Number(warmUp) + line.rounds }, (_, round) => line.calls(round));
for (const calls of rounds.slice(0, Number(warmUp))) cores.ask(calls);

const collections = new GCProfiler();
collections.start();
const [before, cpu] = [getHeapStatistics().used_heap_size, process.cpuUsage()];
for (const calls of rounds.slice(Number(warmUp), Number(warmUp) + Number(counted))) cores.ask(calls);
const { user, system } = process.cpuUsage(cpu);
const kept = getHeapStatistics().used_heap_size - before;
const freed = collections
  .stop()
  .statistics.map(
    ({ beforeGC, afterGC }) => beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize,
  );
process.stdout.write(
  `${JSON.stringify({ bytes: freed.reduce((sum, each) => sum + each, kept), cpuUs: user + system })}\n`,
);
