/**
 * The build of this tool. It makes the files of the package once, for the tests that start the
 * command. So they run what users get, which also starts in a third of the time.
 */
import { fileURLToPath } from "node:url";
import { assemble } from "./assemble.js";

assemble(fileURLToPath(new URL("../../..", import.meta.url)), fileURLToPath(new URL("../dist", import.meta.url)));
