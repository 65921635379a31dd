/**
 * After `statSync` has seen a pipe or a socket, Node.js 20 follows no link when it resolves an
 * import. The next test file of the process would load a second copy of each package. Looking at a
 * folder ends that. The product avoids it with the option `bigint`.
 */
import { statSync } from "node:fs";

statSync(new URL(".", import.meta.url));
