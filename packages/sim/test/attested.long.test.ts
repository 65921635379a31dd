/** An attested service admits only what its members allow, and outlives the keys of its nodes. */
import { THIS_RELEASE } from "@sealane/node/core";
import { fromUtf8, seqno } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { attestedOn, chipAt } from "../src/cluster/attested.js";
import { Consortium } from "../src/cluster/consortium.js";
import type { Cluster, SimulatedNode } from "../src/cluster.js";
import { FAULT_KINDS } from "../src/faults/plan.js";
import { registersSubject } from "../src/simulation/registers-subject.js";
import { simulate } from "../src/simulation/simulate.js";
import { ask, put, readFrom, seeds, startCluster } from "./support.js";

const OTHER = "cc".repeat(48);
const ELSEWHERE = { nodeAddress: "new.sim:7001", apiAddress: "new.sim:8001" };

const start = (size = 3) => startCluster(1, size, { attested: true });

function answerOf(cluster: Cluster, node: SimulatedNode, request) {
  const answer = cluster.ask(node, request);
  const body = JSON.parse(fromUtf8(answer.body));
  return body.error === undefined ? body.status : `${body.error.code}: ${body.error.message}`;
}

const vote = (cluster: Cluster, action) => answerOf(cluster, cluster.primary, cluster.ballot(action));
const rules = (cluster: Cluster) => ask(cluster, cluster.primary, "GET", "/governance/attestation").body;

/** A node that only asks. @param machine - `null` for one without a quote. */
function joiner(cluster: Cluster, machine = {}, { nodeAddress, apiAddress } = ELSEWHERE, release = THIS_RELEASE) {
  const { suite } = cluster.nodes[0].config;
  const stranger = new Consortium(suite);
  const identity = stranger.newIdentity();
  const attested = machine && attestedOn(identity.id, { chipId: chipAt(apiAddress), ...machine });
  const request = stranger.joinRequest({ ...identity, nodeAddress, apiAddress, release, attested }, seqno(0));
  const asks = (remoteAddress = "192.0.2.1") => answerOf(cluster, cluster.primary, { ...request, remoteAddress });
  return {
    id: identity.id,
    request,
    asks,
    trust: { type: "trust-node", nodeId: identity.id, host: apiAddress.split(":")[0] },
    /** Asks as a real node does. @returns the last answer. */
    keepsAsking(forMs = 5_000) {
      for (let ms = 0; ms < forMs && asks() === "pending"; ms += 250) cluster.run(250);
      return asks();
    },
  };
}

describe("a joiner", () => {
  it.each([
    ["another measurement", { measurement: OTHER }, "measurement-not-allowed"],
    ["other host data", { hostData: "cc".repeat(32) }, "host-data-not-allowed"],
    ["old firmware", { tcb: "5517000000000009" }, "tcb-too-low"],
    ["another processor", { cpuid: "00a00f11", product: "Milan" }, "processor-not-allowed"],
    ["a quote for another key", { reportData: "1".repeat(64).padEnd(128, "0") }, "wrong-key"],
    ["a virtual quote", { format: "Insecure_Virtual" }, "only quotes of the form AMD_SEV_SNP_v1"],
    ["no quote", null, "Join with --attestation snp"],
  ])("is refused with %s, and no vote lets it in", (_, machine, reason) => {
    const { cluster } = start(1);
    const node = joiner(cluster, machine);
    expect(node.asks()).toMatch(new RegExp(`^forbidden: .*${reason}`));
    expect(vote(cluster, node.trust)).toMatch(/^not-found/);
  });

  it("with a quote is refused by a service that is not attested, which takes no rules either", () => {
    const { cluster, nodes } = startCluster(1, 1);
    expect(joiner(cluster).asks()).toMatch(/^conflict: This service is not attested/);
    expect(vote(cluster, { type: "allow", rule: "returns" })).toMatch(/^conflict: This service is not attested/);
    for (const path of ["/node/quotes", "/node/quotes/self", "/governance/attestation"]) {
      expect(ask(cluster, nodes[0], "GET", path).status).toBe(404);
    }
  });

  it("is checked again at the ballot, and once more before it gets the secrets", () => {
    const { cluster } = start(1);
    const rule = `measurement=${OTHER}`;
    const node = joiner(cluster, { measurement: OTHER });
    expect(vote(cluster, { type: "allow", rule })).toBe("accepted");
    expect(node.asks()).toBe("pending");
    expect(vote(cluster, { type: "disallow", rule })).toBe("accepted");
    expect(vote(cluster, node.trust)).toMatch(/^forbidden: .*measurement-not-allowed/);
    expect(vote(cluster, { type: "allow", rule })).toBe("accepted");
    expect(vote(cluster, node.trust)).toBe("accepted");
    expect(vote(cluster, { type: "disallow", rule })).toBe("accepted");
    expect(node.asks()).toMatch(/^forbidden: .*measurement-not-allowed/);
    expect(vote(cluster, { type: "allow", rule })).toBe("accepted");
    expect(node.asks()).toBe("trusted");
  });

  it("has a budget, which neither repetitions nor a flood from elsewhere use up", () => {
    const { cluster } = start(1);
    const waiting = joiner(cluster);
    const expected = joiner(cluster);
    expect(waiting.asks("198.51.100.1")).toBe("pending");
    expect(vote(cluster, expected.trust)).toMatch(/^not-found/);
    cluster.run(1_000);
    // No time passes, because a node answers in the turn in which it is asked.
    const answerNow = ({ request }, remoteAddress: string) => {
      let status = 0;
      cluster.primary.request({ ...request, remoteAddress }, cluster.nowMs, (answer) => {
        status = answer.status;
      });
      cluster.primary.run(cluster.nowMs);
      return status;
    };
    const checked = (count: number, address: (index: number) => string) =>
      Array.from({ length: count }, (_, index) =>
        answerNow(joiner(cluster, { measurement: OTHER }), address(index)),
      ).filter((status) => status === 403).length;
    expect(checked(10, () => "203.0.113.1")).toBe(4);
    expect(checked(30, (index) => `203.0.113.${index + 2}`)).toBe(12);
    expect(answerNow(joiner(cluster), "198.51.100.3")).toBe(503);
    expect(answerNow(waiting, "198.51.100.1")).toBe(200);
    expect(answerNow(expected, "198.51.100.2")).toBe(200);
    cluster.run(1_000);
    expect(checked(1, () => "203.0.113.1")).toBe(1);
  });
});

describe("the rules", () => {
  it("begin with what the first node runs, and follow the ballots", () => {
    const { cluster, nodes } = start(1);
    const own = { measurement: "aa".repeat(48), hostData: "bb".repeat(32) };
    const firmware = { cpuid: "00a10f11", tcb: "541700000000000a" };
    expect(rules(cluster)).toMatchObject({
      measurements: [own.measurement],
      hostData: [own.hostData],
      firmware: [firmware],
      nodes: [{ id: nodes[0].id, ...own, ...firmware }],
    });
    for (const rule of ["firmware=00a10f11:551700000000000a", "firmware=00b00f21:5100000004010101"]) {
      expect(vote(cluster, { type: "allow", rule })).toBe("accepted");
    }
    expect(joiner(cluster).asks()).toMatch(/tcb-too-low/);
    expect(vote(cluster, { type: "disallow", rule: "firmware=00a10f11" })).toBe("accepted");
    expect(rules(cluster).firmware).toEqual([{ cpuid: "00b00f21", tcb: "5100000004010101" }]);
  });

  it("do not come back with an old ballot", () => {
    const { cluster, nodes } = start(1);
    const rule = `measurement=${OTHER}`;
    const old = cluster.ballot({ type: "allow", rule });
    answerOf(cluster, nodes[0], old);
    vote(cluster, { type: "disallow", rule });
    answerOf(cluster, nodes[0], old);
    expect(rules(cluster).measurements).toEqual(["aa".repeat(48)]);
  });

  it("refuse nonsense, and keep one value of each kind", () => {
    const { cluster } = start(1);
    for (const rule of [
      "",
      `measurement=${OTHER.toUpperCase()}`,
      "firmware=00a10f11",
      "firmware=00000000:0000000000000000",
    ]) {
      expect(vote(cluster, { type: "allow", rule })).toMatch(/^malformed/);
    }
    for (const rule of [`measurement=${"aa".repeat(48)}`, `host-data=${"bb".repeat(32)}`, "firmware=00a10f11"]) {
      expect(vote(cluster, { type: "disallow", rule })).toMatch(/^conflict: This is the last value/);
    }
  });
});

describe("a remedy", () => {
  const demand = { type: "disallow", rule: "without=alias-check" };
  const siena = { type: "allow", rule: "firmware=00aa0f02:541700000000000a" };
  const FIT = { isAliasChecked: true };
  const EARLIER = { ...THIS_RELEASE, name: "0.3.0" };
  const demanded = (cluster: Cluster) => ask(cluster, cluster.primary, "GET", "/governance/remedies").body.demanded;

  it("is demanded only by a vote, also of a node that waits or returns", () => {
    const { cluster, nodes } = start();
    const waiting = joiner(cluster);
    expect([demanded(cluster), waiting.asks()]).toEqual([[], "pending"]);
    expect(vote(cluster, { type: "disallow", rule: "without=luck" })).toMatch(/^malformed/);
    expect(vote(cluster, demand)).toBe("accepted");
    expect(demanded(cluster)).toEqual(["alias-check"]);
    expect(vote(cluster, waiting.trust)).toMatch(/^forbidden: .*remedy-missing/);
    nodes[2].kill();
    expect(joiner(cluster, {}, nodes[2].config).keepsAsking()).toMatch(/^forbidden: .*remedy-missing/);
    expect(joiner(cluster, FIT, nodes[2].config).keepsAsking()).toBe("trusted");
    expect(vote(cluster, { ...demand, type: "allow" })).toBe("accepted");
    expect([demanded(cluster), joiner(cluster).asks()]).toEqual([[], "pending"]);
  });

  it.each([demand, siena])("like a new model, never meets a node of 0.3.0: $rule", (rule) => {
    const { cluster } = start(1);
    const earlier = joiner(cluster, FIT, ELSEWHERE, EARLIER);
    expect(earlier.asks()).toBe("pending");
    expect(vote(cluster, rule)).toBe("accepted");
    expect(earlier.asks()).toMatch(/^conflict: .*Install Sealane 0.4.0/);

    const mixed = start(1).cluster;
    mixed.install({ release: EARLIER });
    mixed.join(mixed.primary);
    mixed.run(3_000);
    expect(vote(mixed, rule)).toMatch(/^conflict: .* runs 0.3.0/);
  });

  it("is not demanded while the release of a node is unknown", () => {
    const { cluster, nodes } = start();
    nodes[2].kill();
    cluster.run(7_000);
    expect(vote(cluster, demand)).toMatch(/^conflict: .* has not said lately/);
  });
});

describe("a node that returns", () => {
  const statusOf = (cluster: Cluster, { id }) =>
    cluster.primary.state(cluster.nowMs).nodes.find((node) => node.id === id)?.status;

  it("takes the old place without a vote, and keeps the old ledger", () => {
    const { cluster, nodes } = start();
    expect(put(cluster, nodes[0], "before")).toBe(200);
    cluster.run(2_000);
    const held = nodes[0].replication.lastSeqno;
    cluster.inject({ kind: "kill", node: 0, forMs: 100 });
    cluster.until(() => cluster.places[0] !== nodes[0]);
    const [heir] = cluster.places;
    expect(heir.replication).toMatchObject({ lastSeqno: held, commitSeqno: 0 });
    cluster.until(() => cluster.changing === 0);
    cluster.run(1_000);
    expect(cluster.primary.replication.configurations).toMatchObject([
      { nodes: [heir.id, nodes[1].id, nodes[2].id].sort() },
    ]);
    expect(readFrom(cluster, heir, "before")).toBe(1);
    const { quotes } = ask(cluster, heir, "GET", "/node/quotes").body;
    expect(quotes.map(({ node_id }) => node_id).sort()).toEqual([heir.id, nodes[1].id, nodes[2].id].sort());
  });

  it("never displaces a node that answers, even with a vote", () => {
    const { cluster, nodes } = start();
    const twin = joiner(cluster, {}, nodes[2].config);
    expect(twin.keepsAsking()).toBe("pending");
    expect(vote(cluster, twin.trust)).toMatch(/^conflict: .* it answers/);
    expect(statusOf(cluster, nodes[2])).toBe("trusted");
  });

  it.each([
    ["on another chip", { chipId: "another" }, () => {}],
    ["unless members allow returns", {}, (cluster) => vote(cluster, { type: "disallow", rule: "returns" })],
  ])("needs a vote %s", (_, machine, prepare) => {
    const { cluster, nodes } = start();
    prepare(cluster);
    nodes[2].kill();
    const heir = joiner(cluster, machine, nodes[2].config);
    expect(heir.keepsAsking()).toBe("pending");
    expect(statusOf(cluster, nodes[2])).toBe("trusted");
    expect(vote(cluster, heir.trust)).toBe("accepted");
    expect(heir.asks()).toBe("trusted");
    expect(statusOf(cluster, nodes[2])).toBe("retired");
  });

  it("can stop again before it has caught up", () => {
    const { cluster, nodes } = start();
    nodes[2].kill();
    const first = joiner(cluster, {}, nodes[2].config);
    const second = joiner(cluster, {}, nodes[2].config);
    expect(first.keepsAsking()).toBe("trusted");
    expect(second.keepsAsking()).toBe("trusted");
    expect(statusOf(cluster, first)).toBe("retired");
    expect(put(cluster, nodes[0], "after")).toBe(200);
  });

  it("gets no certificate for a host that the old node has named by itself", () => {
    const { cluster, nodes } = start();
    const body = new TextEncoder().encode(JSON.stringify(ELSEWHERE));
    const moved = { method: "PUT", path: "/node/addresses", body, callerCertificate: nodes[2].certificate };
    expect(cluster.ask(nodes[0], moved).status).toBe(200);
    nodes[2].kill();
    const heir = joiner(cluster, { chipId: chipAt(nodes[2].config.apiAddress) });
    expect(heir.keepsAsking()).toBe("pending");
  });
});

it.each(seeds(6))("keeps every write under faults, seed %i", (seed) => {
  const report = simulate({
    seed,
    attested: true,
    subject: registersSubject(),
    nodes: 3 + (seed % 3),
    clients: 2,
    policy: { thinkMs: [100, 800] },
    durationMs: 40_000,
    kinds: [...FAULT_KINDS, ...Array(20).fill("kill")],
    ...(seed % 2 === 0 && { snapshotEvery: 25 }),
    ...(seed % 4 === 0 && { spares: 1, replaceAfterMs: 1_500 }),
  });
  expect(report.violation).toBeUndefined();
  expect(report.operations.ok).toBeGreaterThan(0);
});
