/**
 * A folder has no other node that could take over, so `open` reports what is wrong with migrations.
 */
import { performance } from "node:perf_hooks";
import type { Client } from "@sealane/client";
import { ClientError } from "@sealane/client/platform";
import type { App } from "@sealane/node";
import { parseTxId } from "@sealane/wire";
import { parseUpgradeState } from "@sealane/wire/api";
import { pause } from "./clocks.js";
import { FolderError } from "./errors.js";

const LOOK_EVERY_MS = 10;

/**
 * Returns when all migrations have run. Each of their transactions is bounded, and so is each look.
 * @throws {FolderError} `other-app`, `migration-failed`.
 * @throws {ClientError} `timeout` when none of their transactions is committed for `timeoutMs`.
 */
export async function untilMigrated(client: Client, { migrations }: App, timeoutMs: number): Promise<void> {
  let last = { committed: "", atMs: 0 };
  for (; ; await pause(LOOK_EVERY_MS)) {
    const {
      migrations: done,
      current,
      failure,
    } = parseUpgradeState(await client.call("GET /node/upgrade")).application;
    if (failure !== null) {
      await untilCommitted(client, timeoutMs).catch(() => {}); // The failure says more.
      throw new FolderError("migration-failed", `the migration "${current}" failed: ${failure}`);
    }
    if (done > migrations.length || (done === migrations.length && current !== null))
      throw new FolderError("other-app", "a later version of this application has migrated the data. Use that one");
    if (done === migrations.length) return;
    const { committed } = await client.state();
    if (committed !== last.committed) last = { committed, atMs: performance.now() };
    if (performance.now() - last.atMs <= timeoutMs) continue;
    const what = `the migration "${migrations[done]?.name}" has made no progress in ${timeoutMs} ms`;
    throw new ClientError("timeout", `${what}. The disk may be full`, { retryable: true });
  }
}

/** A stop undoes unsigned entries. So chance would decide which steps before a failure stay. */
async function untilCommitted(client: Client, timeoutMs: number): Promise<void> {
  const { lastSeqno } = await client.state();
  for (const endMs = performance.now() + timeoutMs; performance.now() < endMs; await pause(LOOK_EVERY_MS))
    if (parseTxId((await client.state()).committed).seqno >= lastSeqno) return;
}
