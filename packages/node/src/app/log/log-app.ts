/** The built-in application `sealane/log`. `gate.ts` has all that differs from the default one. */
import type { App } from "../app.js";
import { LOG_APP } from "../ownership.js";
import { recordsApp } from "../records-app.js";

/** A node knows it by its identity, so a copy has no gate and cannot have its name. */
export const logApp: App = { ...recordsApp, name: LOG_APP };
