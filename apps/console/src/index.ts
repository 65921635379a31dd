/** The console: a page that shows a service, and the server behind it. It needs Node. */
import type * as views from "./views.js";

export type { Credentials } from "./server/link.js";
export { pageFile } from "./server/page-file.js";
export { ConsoleError, type ConsoleErrorCode } from "./server/problems.js";
export type { RunningConsole } from "./server/server.js";
export { type ConsoleOptions, startConsole } from "./server/start.js";
export type { views };
