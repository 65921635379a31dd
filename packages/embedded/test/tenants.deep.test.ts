/** Draws tenants and queries with time stamps. No file may reveal data of another tenant. */
import { test } from "vitest";
import { startAuthority } from "./authority.js";
import { newFolder, seeds } from "./support.js";
import { tryTenants } from "./tenants.js";

test.each(seeds(6))("a tenant gets nothing of another, also with time stamps (seed %i)", async (seed) => {
  const authority = seed % 2 === 0 ? await startAuthority(await newFolder("tsa")) : undefined;
  await tryTenants(seed, 80, authority && { checkpoints: { timestamp: authority.url } });
});
