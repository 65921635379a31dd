/**
 * The process of one node. It runs `startNode` and reports what happens in bounded batches. It ends
 * on SIGTERM, and when the process that started it is gone.
 */
import { type RunningNode, startNode } from "@sealane/node";
import type { NodeState } from "@sealane/wire/api";
import { sentence } from "../errors.js";
import { demoApp } from "./demo-user.js";
import { EventBatch } from "./event-batch.js";
import type { FromNode, NodeSettings } from "./node-messages.js";
import { Observation } from "./observation.js";
import { LOOPBACK } from "./ports.js";

const BATCH_EVERY_MS = 100;
/** The state goes out this often even without events, because the ages of keys grow. */
const STATE_EVERY_MS = 500;
/**
 * If stopping takes longer, the process exits anyway. The node repairs its ledger at the next
 * start.
 */
const STOP_TIMEOUT_MS = 8_000;
/** A visitor who damages a file should see the repair within seconds. */
const SCRUB_EVERY_MS = 5_000;

const batch = new EventBatch();
const observation = new Observation();
const abort = new AbortController();
let running: RunningNode | undefined;
let sending = false;
let lastSentMs = 0;
let lastSeen = "";
let stopping = false;

// Only managed-node.ts sends on this channel, and it is compiled with the same types.
process.once("message", (settings: NodeSettings) => void run(settings));
process.on("disconnect", stop);
process.on("SIGTERM", stop);
// Ctrl-C reaches the whole process group. The demo's main process then stops its nodes in order.
process.on("SIGINT", () => undefined);
if (process.send === undefined) {
  process.stderr.write("node-process: only the demo starts this script; run pnpm dev\n");
  process.exit(2);
}
tell({ type: "ready" });

async function run(settings: NodeSettings): Promise<void> {
  try {
    running = await startNode({
      dataDir: settings.dataDir,
      service: settings.service,
      app: demoApp,
      public: true,
      node: { host: LOOPBACK, port: settings.nodePort, published: settings.published },
      api: { host: LOOPBACK, port: settings.apiPort },
      ...settings.timeouts,
      scrubEveryMs: SCRUB_EVERY_MS,
      signal: abort.signal,
      observer: (event) => {
        const observed = observation.describe(event, Date.now());
        if (observed !== undefined) batch.add(observed);
      },
    });
    tell({ type: "started", nodeId: running.nodeId });
    const timer = setInterval(handOver, BATCH_EVERY_MS);
    await running.closed;
    clearInterval(timer);
    process.exit(0);
  } catch (error) {
    if (stopping) process.exit(0);
    // The exit waits for the message, because nothing else tells the cluster about the fault.
    process.send?.({ type: "failed", message: sentence(error) } satisfies FromNode, () => process.exit(1));
    if (!process.connected) process.exit(1);
  }
}

/**
 * Sends a batch, unless the previous one is still being sent. So a slow receiver costs no memory.
 */
function handOver(): void {
  if (sending || running === undefined || !process.connected) return;
  const nowMs = performance.now();
  const { events, dropped } = batch.take();
  const state = running.state();
  const seen = whatMatters(state);
  if (events.length === 0 && seen === lastSeen && nowMs - lastSentMs < STATE_EVERY_MS) return;
  lastSentMs = nowMs;
  lastSeen = seen;
  sending = true;
  process.send?.({ type: "batch", state, events, dropped } satisfies FromNode, () => {
    sending = false;
  });
}

/** The process reports a change in these fields at once. Ages and counters can wait. */
function whatMatters({ phase, role, view, lastSeqno, committed, channels }: NodeState): string {
  return JSON.stringify([
    phase,
    role,
    view,
    lastSeqno,
    committed,
    channels.map(({ peer, state, open }) => [peer, state, open]),
  ]);
}

function stop(): void {
  if (stopping) return;
  stopping = true;
  abort.abort();
  setTimeout(() => process.exit(1), STOP_TIMEOUT_MS).unref();
  if (running === undefined) process.exit(0);
  running.stop().then(
    () => process.exit(0),
    () => process.exit(1),
  );
}

function tell(message: FromNode): void {
  if (process.connected) process.send?.(message);
}
