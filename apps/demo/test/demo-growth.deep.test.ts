/** A cluster that grows and shrinks by ballot, and what its page learns of that. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseTxId } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import { Cluster } from "../src/cluster/cluster.js";
import { until } from "../src/cluster/until.js";
import { Wiretap } from "../src/cluster/wiretap.js";
import { dashboard } from "../src/server/dashboard.js";
import type { MeetingView } from "../src/server/feed.js";

/** No election may come in between, however busy the machine is. */
const TIMES = { electionTimeoutMs: 20_000, heartbeatMs: 100, commitTimeoutMs: 20_000 };
const WAIT_MS = 240_000;

test("a node joins and leaves by ballot, and the page knows how it joined", { timeout: 1_200_000 }, async () => {
  const dataDir = await mkdtemp(join(tmpdir(), "sealane-growth-"));
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }));
  const start = async (nodes: number) => {
    const wiretap = new Wiretap();
    const cluster = await Cluster.open({ nodes, dataDir, temporary: false, tap: wiretap.tap, ...TIMES });
    const board = dashboard(cluster, wiretap);
    onTestFinished(async () => {
      board.end();
      await cluster.close();
    });
    await cluster.bringUp();
    return { cluster, board };
  };

  const { cluster, board } = await start(1);
  expect(await board.add()).toBe(1);
  const isWhole = ({ a, b, steps }: MeetingView) => a === 0 && b === 1 && steps.some(({ kind }) => kind === "replies");
  /** A page that is opened now, after the event. */
  const meeting = await until(
    "the nodes have met",
    () => {
      const page = board.openFeed();
      const found = page?.take().flatMap(({ event, data }) => (event === "meeting" && isWhole(data) ? [data] : []));
      if (page !== undefined) board.closeFeed(page);
      return found?.[0];
    },
    { timeoutMs: WAIT_MS },
  );
  expect(meeting.steps.map(({ kind, from, to }) => [kind, from, to])).toEqual([
    ["join-request", 1, 0],
    ["ballot", null, 0],
    ["join-answer", 0, 1],
    ["init", expect.any(Number), expect.any(Number)],
    ["response", expect.any(Number), expect.any(Number)],
    ["final", expect.any(Number), expect.any(Number)],
    ["confirm", expect.any(Number), expect.any(Number)],
    ["entries", 0, 1],
    ["acknowledgement", 1, 0],
    ["calls", 1, 0],
    ["replies", 0, 1],
  ]);

  const protections = (kind: string) =>
    meeting.steps.find((step) => step.kind === kind)?.parts.map(({ protection }) => protection);
  expect(protections("final")).toEqual(["open", "authenticated", "authenticated", "authenticated", "authenticated"]);
  expect(protections("calls")).toEqual(["open", "authenticated", "authenticated", "encrypted"]);

  // The network sees who talks, but not what is written.
  const { txId } = await cluster.client(0).put("cargo", "coffee");
  const { seqno } = parseTxId(txId);
  expect(board.wire(seqno, "coffee")).toMatchObject({ from: 0, to: 1, found: 0 });
  expect(board.wire(seqno, cluster.node(0).nodeId ?? "").found).toBeGreaterThan(0);

  // Anybody may connect to the port for other nodes, and send anything.
  const published = cluster.node(0).settings.published;
  await expect(fetch(`http://${published}/${"x".repeat(100)}`)).rejects.toThrow();

  // The page knows what the nodes have last reported, which may be older than their answers.
  const health = () => expect.poll(() => board.view().health.text, { timeout: WAIT_MS });
  await board.add();
  await health().toBe("Writes commit: 3 of 3 nodes up");
  await board.act(1, "remove");
  expect(cluster.indices).toEqual([0, 2]);
  await health().toBe("Writes commit: 2 of 2 nodes up");
  await cluster.client(2).put("ship", "Vega");
  await cluster.close();

  // The removed node stays away, and its number is not used again.
  const again = await start(2);
  expect(again.cluster.indices).toEqual([0, 2]);
  expect(await again.cluster.client(2).get("ship")).toMatchObject({ value: "Vega" });
  expect(await again.board.add()).toBe(3);
});
