import { testBareProcesses } from "./trials.js";

testBareProcesses(1, true);
