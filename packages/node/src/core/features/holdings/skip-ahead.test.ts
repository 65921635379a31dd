import { expect, it } from "vitest";
import { SkipAhead } from "./skip-ahead.js";

const ENTRY_BYTES = 1_000;

/** A backup with 100 entries. Its patience is 5 s, so it measures its pace for 1 s. */
function backup({ behind, othersHoldFrom = 1 }) {
  const outputs = [];
  const log = {
    acknowledgesFromMs: 0,
    replica: { lastSeqno: 100, primary: "primary" },
    standing: { isRetired: false },
    state: { ledger: { totalBytes: 100 * ENTRY_BYTES } },
    primaryCommit: () => 100 + behind,
  };
  const others = ["primary", "other"].map((id) => ({ id, apiAddress: id }));
  const holdings = {
    own: { first: 1, skipsAhead: true },
    others,
    state: () => ({ nodes: others.map(({ id }) => ({ id, holds: { first: othersHoldFrom } })) }),
  };
  const config = { snapshotEvery: 10_000, timing: { heartbeatMs: 100, electionTimeoutMs: 5_000 } };
  const skipAhead = new SkipAhead({ config, log, machine: { disk: "ok" }, outputs }, holdings);
  const turn = (nowMs, gained = 0) => {
    log.replica.lastSeqno += gained;
    log.state.ledger.totalBytes += gained * ENTRY_BYTES;
    skipAhead.handleTurn(nowMs);
  };
  turn(0);
  return { skipAhead, log, outputs, turn };
}

it("a node that lacks 50,000 entries looks at once, and withholds its ACKs for half a patience", () => {
  const { log, outputs, turn } = backup({ behind: 50_000 });
  expect(outputs).toEqual([
    { type: "skip-ahead", apiAddresses: ["other", "primary"], since: 25_100, bytesMax: 1_875_000 },
  ]);
  turn(60_000);
  expect([outputs.length, log.acknowledgesFromMs]).toEqual([1, 2_500]);
});

it("without a snapshot it acknowledges again, and does not pause a second time", () => {
  const { skipAhead, log, outputs, turn } = backup({ behind: 500_000 });
  skipAhead.handleMissed(100);
  expect(log.acknowledgesFromMs).toBe(0);
  turn(1_100, 10);
  expect(outputs).toHaveLength(1);
  turn(2_100, 10);
  expect([outputs.length, log.acknowledgesFromMs]).toEqual([2, 0]);
});

it.each([
  { behind: 49_999, gained: 4_600, looks: 0 },
  { behind: 49_999, gained: 4_500, looks: 1 },
  { behind: 9_999, gained: 1, looks: 0 },
])("a node that lacks $behind entries and gains $gained a second looks $looks times", ({ behind, gained, looks }) => {
  const { outputs, turn } = backup({ behind });
  turn(1_000, gained);
  expect(outputs).toHaveLength(looks);
});

it("the only holder of the oldest entries keeps them in its ledger while it gains", () => {
  const { log, outputs, turn } = backup({ behind: 500_000, othersHoldFrom: 50 });
  turn(1_000, 10);
  expect([outputs, log.acknowledgesFromMs]).toEqual([[], 0]);
});

it("a node that gets no entry for three patiences takes any snapshot that is ahead", () => {
  const { outputs, turn } = backup({ behind: 5 });
  turn(14_999);
  expect(outputs).toEqual([]);
  turn(15_000);
  expect(outputs).toMatchObject([{ since: 101, bytesMax: Infinity }]);
});
