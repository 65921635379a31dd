/** Reads `ranks.json`, which says whom each entry point is for (docs/architecture.md). */
import { readFileSync } from "node:fs";

export type Rank = "core" | "building block" | "internal";

/** The entry points of each rank. The reference lists them in this order. */
export const RANKS: Readonly<Record<Rank, readonly string[]>> = JSON.parse(
  readFileSync(new URL("../ranks.json", import.meta.url), "utf8"),
);
