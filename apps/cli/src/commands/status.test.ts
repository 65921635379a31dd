import { parseNodeState } from "@sealane/wire/api";
import { expect, test } from "vitest";
import { statusLines } from "./status.js";

const [A, B] = ["a", "b"].map((digit) => digit.repeat(64)) as [string, string];

test("the first lines say whether the service can commit, and which node is missing", () => {
  const channel = { state: "ESTABLISHED", open: true, version: 2, keyAgeMs: 9, sent: 1, received: 1, recordsLeft: 1 };
  const nodes = [A, B].map((id) => ({ id, status: "trusted", nodeAddress: "h:1", apiAddress: "h:2" }));
  const state = parseNodeState({
    ...{ nodeId: A, phase: "active", role: "candidate", view: 2, lastSeqno: 9, committed: "2.9", primary: null },
    ...{ snapshots: { last: 0, problem: null }, uptimeMs: 60_000, nodes },
    channels: [{ ...channel, peer: B, lastError: null, exchanges: 1, silentMs: 12_345 }],
  });
  const network = { ...state, primaryApi: null, members: [], ledgerSecretSeqno: 1 };
  const lines = statusLines(state, network as never, undefined); // only the fields that are printed
  expect(lines.slice(0, 2)).toEqual([
    "service:     no quorum: 1 of 2 nodes connected. Writes need 2",
    `missing:     ${B} at h:1, silent for 12 s`,
  ]);
  expect(statusLines({ ...state, disk: "full" }, network, undefined)[1]).toMatch(/^disk: +full/);
  expect(lines.at(-1)).toBe(`  ${B}  NOT CONNECTED for 12 s, 1 sent, 1 received`);
  const upgrade = { nodes: [], next: null, application: { current: "cents", failure: "no" } };
  const alone = { ...state, role: "primary", primary: A, nodes: [nodes[0]] };
  expect(statusLines(alone, network, upgrade)[0]).toContain("a migration has failed");
});

test("a node with a gap, and one for which writes wait, are in the headline and have rows", () => {
  const nodes = [A, B].map((id) => ({ id, status: "trusted", nodeAddress: "h:1", apiAddress: "h:2" }));
  const state = {
    ...{ nodeId: A, phase: "active", role: "primary", primary: A, nodes, snapshots: { last: 0, problem: null } },
    channels: [{ peer: B, silentMs: 10, lastError: null }],
  };
  const network = { ...state, members: [] };
  const past = { nodes: [{ id: B, holds: { first: 1, gap: true }, answers: true }], late: [] };
  expect(statusLines(state, network, undefined, past).slice(0, 2)).toEqual([
    "service:     can commit. A node may have lost entries",
    expect.stringMatching(`^gap: +${B} at h:1 may have lost entries`),
  ]);
  expect(statusLines({ ...state, waitsFor: [B] }, network, undefined).slice(0, 2)).toEqual([
    "service:     writes wait for a lagging node: 1 of 2 nodes keeps up. Writes need 2",
    expect.stringMatching(`^stuck: +${B} at h:1 confirms no new entries`),
  ]);
});

test("damage is in the headline, and a repair or a bad disk only has a row", () => {
  const nodes = [A, B].map((id) => ({ id, status: "trusted", nodeAddress: "h:1", apiAddress: "h:2" }));
  const state = {
    ...{ nodeId: A, phase: "active", role: "primary", primary: A, nodes, snapshots: { last: 0, problem: null } },
    channels: [{ peer: B, silentMs: 10, lastError: null }],
  };
  const linesWith = (more: object) => {
    const held = [A, B].map((id) => ({ id, holds: { first: 1, ...(id === B && more) }, answers: true }));
    return statusLines(state, { ...state, members: [] }, undefined, { nodes: held, late: [] });
  };
  expect(linesWith({ damaged: true, missing: [{ first: 5, last: 9 }] }).slice(0, 2)).toEqual([
    "service:     can commit. A node has a damaged file",
    expect.stringMatching(`^damaged: +${B} at h:1 .* the entries 5 to 9.*other nodes.*sealane ledger repair`),
  ]);
  expect(linesWith({ repairs: Array(3).fill({ what: "state.json", atMs: Date.now() }) }).slice(0, 2)).toEqual([
    "service:     can commit",
    `bad disk:    ${B} at h:1 has needed 3 repairs in the last 7 days. Replace its disk`,
  ]);
  const repairs = ["state.json", "a\nb"].map((what, at) => ({ what, atMs: 1_000 * at }));
  expect(linesWith({ repairs, scrubbedMs: 2 ** 53 - 1 }).filter((line) => /repair|scrub/.test(line))).toEqual([
    `repair:      ${B} at h:1 last repaired a\\u000ab at 1970-01-01T00:00:01Z`,
    expect.stringMatching(`^  ${B} .* entries from 1  scrubbed an invalid time$`),
  ]);
});
