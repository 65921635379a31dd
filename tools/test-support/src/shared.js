/** Finds the test data of other implementations, which is beside the repository and not in it. */
import { fileURLToPath } from "node:url";

export const SHARED = process.env.SEALANE_SHARED ?? fileURLToPath(new URL("../../../../shared", import.meta.url));
