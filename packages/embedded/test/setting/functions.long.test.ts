/** Short-lived functions: real processes that connect with a setting, and are frozen. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { all, newFolder } from "../support.js";
import { linkTo } from "./link.js";
import { connected, served, settingOf } from "./service.js";

const PROGRAM = fileURLToPath(new URL("function.mjs", import.meta.url));
/** It is shorter than the ten seconds after which a silent session ends anyway. */
const TIMEOUT_MS = 4_000;

async function started(cluster, options = {}) {
  const link = await linkTo(cluster.nodes[0].apiAddress);
  const env = { AUDIT_LOG: settingOf(cluster, link.address) };
  const child = spawn(process.execPath, [PROGRAM, JSON.stringify(options)], {
    env,
    stdio: ["pipe", "pipe", "inherit"],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  async function append(value: string) {
    child.stdin.write(`${value}\n`);
    return JSON.parse((await lines.next()).value);
  }
  return { link, child, append };
}

test("a new process appends in two round trips after TLS, and ends by itself", async () => {
  const { link, child, append } = await started(await served({ nodes: 3 }));
  const appended = append("a");
  child.stdin.end();
  expect(await once(child, "exit")).toEqual([0, null]);
  expect(await appended).toMatchObject({ key: "0000000001" });
  // The flights are the hello of TLS, the opening of the session, and the append.
  expect(link.connections.map(({ flights }) => flights)).toEqual([3]);
});

/** Each one starts a process, and freezes it at its moment. */
const MOMENTS = ["idle", "handshake", "request", "answer"];

async function frozenAt(moment: string, cluster) {
  // Without `follow`, no call can go around the link.
  const { link, child, append } = await started(cluster, { timeoutMs: TIMEOUT_MS, follow: false });
  const results = moment === "handshake" ? [] : [await append(`${moment} before`)];
  const holding = moment === "idle" ? undefined : link.hold(moment === "request" ? "toNode" : "toClient");
  const begun = holding && append(`${moment} during`);
  const release = await holding;
  child.kill("SIGSTOP");
  async function thaw() {
    // This call waits in the input, so it may come before any timer and any news of the socket.
    const next = begun === undefined ? append(`${moment} after`) : begun.then(() => append(`${moment} after`));
    child.kill("SIGCONT");
    return [...results, ...(begun ? [await begun] : []), await next];
  }
  return { link, release, thaw };
}

test.each(["the node ends the idle sessions", "the node restarts", "the connections are dropped"])(
  "frozen processes continue without an error or a second event, if %s meanwhile",
  { timeout: 120_000 },
  async (event) => {
    const dir = await newFolder();
    let cluster = await served({ dir });
    const frozen = [];
    for (const moment of MOMENTS) frozen.push(await frozenAt(moment, cluster));
    const pastTimeout = delay(TIMEOUT_MS + 500);
    if (event !== "the node ends the idle sessions") for (const { link } of frozen) link.drop();
    for (const { release } of frozen) release?.();
    if (event === "the node ends the idle sessions") {
      const areEnded = () => frozen.every(({ link }) => link.connections.every((each) => each.isEndedByNode));
      await expect.poll(areEnded, { timeout: 90_000 }).toBe(true);
    } else if (event === "the node restarts") {
      await cluster.stop();
      cluster = await served({ dir });
      for (const { link } of frozen) for (const { client } of link.connections) client.resetAndDestroy();
    }
    await pastTimeout;

    const results = (await Promise.all(frozen.map(({ thaw }) => thaw()))).flat();
    expect(results.filter(({ key }) => key === undefined)).toEqual([]);
    const events = await all(connected(settingOf(cluster)).events());
    expect(events.map(({ key }) => key)).toEqual(results.map(({ key }) => key).sort());
    expect(new Set(events.map(({ value }) => value)).size).toBe(events.length);
    // The idle process has sent nothing into its dead connection.
    expect(frozen[0].link.connections[0].lostBytes).toBe(0);
  },
);
