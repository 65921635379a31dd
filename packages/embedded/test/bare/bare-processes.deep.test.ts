/** Runs 555 programs whose embedded ledger meets a fault. */
import { testBareProcesses } from "./trials.js";

testBareProcesses(15);
