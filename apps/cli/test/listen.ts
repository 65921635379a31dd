/** Where the nodes of a test listen, and how long they wait for their primary. */
const { pid } = process;

/**
 * No other process uses this address, so nobody takes the port of a stopped node. Only Linux has
 * all of 127.0.0.0/8 without set-up.
 */
export const HOST =
  process.platform === "linux" ? `127.${(pid >> 16) & 255}.${(pid >> 8) & 255}.${pid & 255}` : "127.0.0.1";

export const LISTEN = ["--node", `${HOST}:0`, "--api", `${HOST}:0`];

/** No pause of a busy machine is so long that these nodes elect another primary. */
export const STEADY = ["--election-timeout", "15s"];

/** For nodes that start without a primary, and wait that long for their election. */
export const ELECTING = ["--election-timeout", "3s"];
