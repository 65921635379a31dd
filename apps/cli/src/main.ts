#!/usr/bin/env node
/** Runs the `sealane` command as a process. */
import { processIo } from "./io.js";
import { runProcess } from "./process.js";

await runProcess(processIo());
