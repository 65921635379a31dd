#!/usr/bin/env node
/** `pnpm scenario`: runs the scenario command in a terminal. */
import { terminal } from "../terminal.js";
import { scenarioCommand } from "./command.js";

process.exitCode = scenarioCommand(process.argv.slice(2), terminal);
