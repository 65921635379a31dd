/** Tunes V8's collector in a process that only runs a node. */
import { constants, PerformanceObserver } from "node:perf_hooks";
import { setFlagsFromString } from "node:v8";
import { fieldsOf } from "@sealane/wire";
import { NODE_V8_FLAG } from "./base/defaults.js";
import { HeapGrowth } from "./base/heap-growth.js";

/**
 * Lets the heap grow further between full collections, as long as they are frequent. This changes
 * a flag of the whole process, so call it once. It does nothing if the process was started with
 * `--heap-growing-percent`, or outside Node.js.
 */
export function tuneHeap(): void {
  const isChosen = process.execArgv.some((flag) => /^--heap.growing.percent/.test(flag));
  if (isChosen || "bun" in process.versions || "deno" in process.versions) return;
  setFlagsFromString(NODE_V8_FLAG);
  const growth = new HeapGrowth();
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) {
      if (fieldsOf(fieldsOf(entry).detail).kind !== constants.NODE_PERFORMANCE_GC_MAJOR) continue;
      const flag = growth.handleCollection(entry.startTime);
      if (flag !== undefined) setFlagsFromString(flag);
    }
  }).observe({ type: "gc" });
}
