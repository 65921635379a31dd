/** Runs the application under simulated faults. Every failure names a seed that repeats it. */
import { simulationTest } from "sealane/sim/vitest";
import simulation from "./approvals.ts";

simulationTest("no confirmed approval is lost, whatever fails", simulation);
