import { testBareProcesses } from "./trials.js";

testBareProcesses(15);
