/** Runs simulations beside the page, so that the page never stutters. */
import { errorMessage } from "@sealane/wire";
import type { RunSettings } from "../recording/link.js";
import type { SavedRun } from "../recording/recorded-page.js";
import { type FailureSearch, recordRun } from "../simulation/find-failure.js";
import { registersSubject } from "../simulation/registers-subject.js";
import { simulationIn } from "./simulation-in.js";

export interface Task {
  readonly settings: RunSettings;
  /** The text of a module that exports a simulation. Default: the registers application. */
  readonly source?: string;
}

export type Result = SavedRun | { readonly error: string };

addEventListener("message", ({ data }: MessageEvent<Task>) => {
  let result: Result;
  try {
    result = run(data);
  } catch (error) {
    result = { error: errorMessage(error) };
  }
  postMessage(result);
});

/** Settings that the page has not chosen come from the simulation. */
function run({ settings, source }: Task): SavedRun {
  if (source === undefined) return { settings, recording: recordRun(registersSubject(), settings) };
  const { plan, kinds, intensity, nodes, durationMs, ...simulation }: FailureSearch<unknown, unknown> =
    simulationIn(source);
  const faults = settings.plan === undefined && settings.kinds === undefined ? { plan, kinds, intensity } : {};
  // The text has no field that is undefined.
  const chosen: RunSettings = JSON.parse(JSON.stringify({ nodes, durationMs, ...faults, ...settings }));
  return { settings: chosen, recording: recordRun(simulation, chosen) };
}
