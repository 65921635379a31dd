/** Each connection takes a file descriptor. Clients must leave enough for the node's files. */
import { readFileSync } from "node:fs";
import { CONNECTIONS_MAX } from "./api-guests.js";

/** For Node.js itself, the ledger, other nodes, and strangers at their port. */
const RESERVE = 256;
/** A low limit has no room for that. */
const RESERVE_FRACTION_MAX = 0.6;

/** How many connections each of the ports for clients and web pages may have. */
export function connectionsForEach(ports: number, limit = openFilesMax()): number {
  const free = limit - Math.min(RESERVE, RESERVE_FRACTION_MAX * limit);
  return Math.min(CONNECTIONS_MAX, Math.ceil(free / ports));
}

/** Node.js has raised the limit as far as it may. Only Linux shows it. */
function openFilesMax(): number {
  try {
    const [, limit = Number.POSITIVE_INFINITY] =
      /^Max open files +(\d+)/m.exec(readFileSync("/proc/self/limits", "utf8")) ?? [];
    return Number(limit);
  } catch {
    return Number.POSITIVE_INFINITY;
  }
}
