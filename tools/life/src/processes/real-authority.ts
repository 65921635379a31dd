/** OpenSSL is the time-stamp authority of a life on real processes. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { type Authority as Server, startAuthority } from "@sealane/release-data/authority";
import { timestampAuthority } from "@sealane/verify/timestamps";
import type { Authority } from "../world.js";

export interface RealAuthority extends Authority, Server {
  readonly timesMs: number[];
}

export async function realAuthority(dir: string): Promise<RealAuthority> {
  const server = await startAuthority(dir);
  const check = timestampAuthority(await readFile(join(dir, "root.pem")));
  return { ...server, check, accuracyMs: 1_000, timesMs: [] };
}
