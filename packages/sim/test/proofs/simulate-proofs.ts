/**
 * One run in which an auditor collects proofs while faults happen, the service is upgraded, secrets
 * and keys change, and at last one node recovers the service. Then every proof must verify with the
 * newest certificate, and every answer must say what was really committed.
 */
import { isDeepStrictEqual } from "node:util";
import { anchorOf, ExportCheck, type ProofOptions, type ProvenChange, verifyProof } from "@sealane/ledger/proof";
import { suiteCrypto } from "@sealane/ledger/receipt";
import { errorMessage, formatTxId, fromUtf8 } from "@sealane/wire";
import { parseNetworkState } from "@sealane/wire/api";
import { Cluster, type SimulatedNode } from "../../src/cluster.js";
import type { FaultKind } from "../../src/faults/fault.js";
import { planFaults } from "../../src/faults/plan.js";
import { SeededRandom } from "../../src/random.js";
import { type Answered, Auditor } from "./auditor.js";
import { app, type TrueChange, Truth } from "./truth.js";

const FAULTS: readonly FaultKind[] = [
  "kill",
  "restart",
  "partition",
  "pause",
  "loss",
  "slow-disk",
  "power-cut",
  "archive",
];
const CLOCK_FAULTS: readonly FaultKind[] = ["wrong-time", "wrong-time-at-start", "clock-jump"];
const ROUNDS = 4;

export interface ProofRun {
  /** The first word says which check has failed. */
  readonly violation: string | undefined;
  /** How many answers of each kind were checked, and what else happened. */
  readonly seen: Readonly<Record<string, number>>;
}

/** Even seeds have wrong clocks. With every third seed, the service begins without stamps. */
export async function simulateProofs(seed: number, roundMs = 4_000): Promise<ProofRun> {
  const seen: Record<string, number> = {};
  const note = (what: string) => {
    seen[what] = (seen[what] ?? 0) + 1;
  };
  try {
    const truth = new Truth();
    const before = seed % 3 === 0 && { before: { release: { name: "0.2.0", formats: 2 } }, upgradeAfterMs: 500 };
    const cluster = new Cluster({ seed, app, snapshotEvery: 30, observer: truth, ...before });
    const hasRightClocks = seed % 2 === 1;
    const { auditor, last } = play(cluster, new SeededRandom(seed), roundMs, hasRightClocks, note);
    const judge = new Judge(cluster, last, truth.committedAt(last), note);
    if (hasRightClocks) judge.checkTimes(auditor);
    for (const answered of auditor.answers) await judge.check(answered, hasRightClocks);
    return { violation: undefined, seen };
  } catch (error) {
    return { violation: errorMessage(error), seen };
  }
}

function play(
  cluster: Cluster,
  random: SeededRandom,
  roundMs: number,
  hasRightClocks: boolean,
  note: (what: string) => void,
) {
  const first = cluster.found();
  for (const _ of [1, 2]) cluster.join(first);
  const auditor = new Auditor(cluster, random);
  const kinds = hasRightClocks ? FAULTS : [...FAULTS, ...CLOCK_FAULTS];
  cluster.schedule(planFaults({ random, nodes: 3, durationMs: ROUNDS * roundMs, kinds, intensity: 6 }));
  for (let round = 0; round < ROUNDS; round++) {
    auditor.work(roundMs);
    if (round === 0) cluster.upgradeAll();
    const via = cluster.primary;
    const state = via?.state(cluster.nowMs) && cluster.ask(via, { method: "GET", path: "/node/network" });
    if (via === undefined || state?.status !== 200) continue;
    const what = round % 2 === 0 ? "rotate-ledger-secret" : "rotate-service-key";
    const ballot = cluster.rotationOf(parseNetworkState(JSON.parse(fromUtf8(state.body))), what);
    via.request(ballot, cluster.nowMs, ({ status }) => status === 200 && note(what));
  }
  cluster.healAll();
  cluster.run(10_000);
  auditor.work(roundMs / 2);
  cluster.run(2_000);
  cluster.until(() => cluster.primary !== undefined);
  const last = cluster.primary ?? first;
  if ((last.replication?.view ?? 0) > 2) note("election");
  if (cluster.nodes.some(({ startsFromSnapshot }) => startsFromSnapshot > 0)) note("snapshot");
  for (const node of cluster.nodes) node.kill();
  const outcome = last.recover(cluster.nowMs);
  if (outcome !== "up") throw new Error(`recovery: the disk is ${outcome}`);
  const earlier = auditor.answers.length;
  auditor.work(roundMs / 2);
  cluster.run(2_000);
  if (auditor.answers.length > earlier) note("recovery");
  return { auditor, last };
}

class Judge {
  readonly #cluster: Cluster;
  readonly #node: SimulatedNode;
  readonly #all: readonly TrueChange[];
  readonly #note: (what: string) => void;
  readonly #options: ProofOptions;

  constructor(cluster: Cluster, node: SimulatedNode, all: readonly TrueChange[], note: (what: string) => void) {
    this.#cluster = cluster;
    this.#node = node;
    this.#all = all;
    this.#note = note;
    const { serviceCertificate } = JSON.parse(fromUtf8(this.#get("/node/network") ?? new Uint8Array()));
    this.#options = {
      crypto: suiteCrypto(node.config.suite),
      serviceCertificate,
      identities: this.#get("/node/identities"),
    };
  }

  /** With right clocks, a write has a time between its request and its answer. */
  checkTimes({ written }: Auditor): void {
    for (const { txId, sent, answered } of written) {
      const time = this.#all.find(({ seqno }) => seqno === txId.seqno)?.time ?? sent;
      if (time < sent || time > answered) throw new Error(`time: ${formatTxId(txId)} was not written at ${time}`);
    }
  }

  async check({ asked, after, pages, time }: Answered, hasRightClocks: boolean): Promise<void> {
    const same = (given: unknown, expected: unknown): void => {
      if (isDeepStrictEqual(given, expected)) return;
      const [a, b] = [given, expected].map((each) => JSON.stringify(each)?.replace(/(v\d+)\1+/g, "$1…"));
      throw new Error(`${asked.type}: ${JSON.stringify(asked)} gave ${a}, and not ${b}`);
    };
    const requireFresh = (seqno: number): void => {
      if (seqno < after) throw new Error(`stale: ${JSON.stringify(asked)} ends at ${seqno}, before ${after}`);
    };
    const first = pages[0] ?? "";
    const last = pages.at(-1) ?? "";
    const ofKey = this.#all.filter(({ key }) => "key" in asked && key === asked.key);
    if (asked.type === "value") {
      const change = ofKey.findLast(({ seqno }) => seqno <= asked.at.seqno);
      same(JSON.parse(first), { change: change === undefined ? null : itemOf(change) });
    } else if (asked.type === "history") {
      const { to } = JSON.parse(first);
      const items = pages.flatMap((page) => JSON.parse(page).changes);
      requireFresh(to);
      same(asked.order === "ascending" ? items : items.reverse(), ofKey.filter(({ seqno }) => seqno <= to).map(itemOf));
    } else if (asked.type === "proof") {
      const { at } = asked;
      const facts = await verifyProof(first, this.#optionsFor(first));
      requireFresh(facts.last.seqno);
      if (hasRightClocks && facts.issuedAt > time) throw new Error("time: a proof is from the future");
      const isLate = ({ seqno, time: own = 0 }: TrueChange) =>
        at !== undefined && ("time" in at ? own > at.time : seqno > at.txId.seqno);
      const known = ofKey.filter(({ seqno }) => seqno <= facts.last.seqno);
      const change = known.findLast((each) => !isLate(each));
      const next = known.find(isLate);
      const isOlder = change !== undefined && change.time === undefined;
      same(
        [facts.at, facts.change && plain(facts.change), facts.older && formatTxId(facts.older), facts.next?.txId.seqno],
        [at, isOlder ? undefined : change, isOlder ? change.txId : undefined, next?.time && next.seqno],
      );
      this.#note(`${facts.standing} proof`);
      if (isOlder) this.#note("older");
    } else {
      // The service's key may change between two pages. Then the client begins again.
      if (JSON.parse(first).service !== JSON.parse(last).service) return;
      const check = new ExportCheck(this.#optionsFor(last));
      const given: TrueChange[] = [];
      for (const page of pages) given.push(...(await check.add(page)).map(plain));
      const facts = await check.end();
      requireFresh(facts.last.seqno);
      const isInside = ({ seqno, key, time: own = -1 }: TrueChange) =>
        seqno <= facts.last.seqno && key.startsWith(asked.prefix) && own >= asked.since && own < asked.until;
      same(given, this.#all.filter(isInside));
      if (pages.length > 1) this.#note("long export");
    }
    this.#note(asked.type);
  }

  /** The node may have archived the entries that a consistency receipt needs. */
  #optionsFor(proof: string): ProofOptions {
    const { rootTxId } = anchorOf(proof) ?? {};
    return { ...this.#options, consistency: rootTxId && this.#get(`/tx/${formatTxId(rootTxId)}/consistency`) };
  }

  #get(path: string): Uint8Array | undefined {
    const answer = this.#cluster.ask(this.#node, { method: "GET", path });
    return answer?.status === 200 ? answer.body : undefined;
  }
}

function plain({ txId, time, caller, key, value }: ProvenChange): TrueChange {
  return {
    seqno: txId.seqno,
    txId: formatTxId(txId),
    time,
    caller,
    key: fromUtf8(key),
    value: value && fromUtf8(value),
  };
}

function itemOf({ txId, time, caller, value }: TrueChange): object {
  const when = time === undefined ? {} : { time: new Date(time).toISOString() };
  return { txId, ...when, ...(value === undefined ? { removed: true } : { value }), caller };
}
