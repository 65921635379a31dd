/** Runs the application under simulated faults. Every failure names a seed that repeats it. */
import { simulationTest } from "sealane/sim/vitest";
import simulation from "./votes.ts";

simulationTest("every vote counts once, whatever fails", simulation);
