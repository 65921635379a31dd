/**
 * The commands of the scenario language (docs/spec/scenarios.md §3 to §6). Sealane adds five to
 * those of CCF, for features that only Sealane has:
 * - `leader_stickiness,true|false` applies to the nodes created after it.
 * - `read,<id>,<number>` starts a linearizable read at a node. The number names the read.
 * - `assert_read,<id>,<number>,<answer>`: the answer is a seqno, `waits`, or a reason for a
 *   refusal.
 * - `transfer,<id>,<to>` asks a primary to hand over its role.
 * - `assert_transfer,<id>,<outcome>`: the outcome is `goes on` until the transfer ends.
 */
import { formatTxId, type NodeId } from "@sealane/wire";
import { detail, logLine, messageText, stateLine } from "./describe.js";
import { inSync, type Scenario } from "./scenario.js";
import type { ScenarioNode } from "./world.js";

export type FieldCount = readonly [min: number, max: number];

interface CommandRule {
  readonly fields: FieldCount;
  readonly run: (scenario: Scenario, ...fields: string[]) => void;
}

const exactly = (count: number, run: CommandRule["run"]): CommandRule => ({ fields: [count, count], run });
const atLeast = (count: number, run: CommandRule["run"]): CommandRule => ({
  fields: [count, Number.POSITIVE_INFINITY],
  run,
});

export const COMMANDS: ReadonlyMap<string, CommandRule> = new Map(
  Object.entries({
    pre_vote_enabled: exactly(1, ({ world }, flag) => {
      world.preVote = flag === "true";
    }),
    leader_stickiness: exactly(1, ({ world }, flag) => {
      world.leaderStickiness = flag === "true";
    }),

    // Nodes and configurations
    start_node: exactly(1, (scenario, id) => scenario.startService(node(id))),
    nodes: atLeast(1, (scenario, ...ids) => scenario.createAll(ids.map(node))),
    create_new_node: exactly(1, ({ world }, id) => void world.create(node(id))),
    trust_node: exactly(2, (scenario, view, id) => scenario.swap(view, [node(id)], [])),
    trust_nodes: atLeast(2, (scenario, view, ...ids) => scenario.swap(view, ids.map(node), [])),
    swap_node: exactly(3, (scenario, view, out, joining) => scenario.swap(view, [node(joining)], [node(out)])),
    swap_nodes: atLeast(3, (scenario, view, ...words) => {
      const { in: joining, out } = parseSwap(words);
      scenario.swap(view, joining, out);
    }),
    replicate_new_configuration: atLeast(2, (scenario, view, ...ids) => {
      const nodes = ids.map(node);
      for (const id of nodes) if (!scenario.world.has(id)) scenario.world.create(id);
      scenario.configure(view, nodes);
    }),
    cleanup_nodes: atLeast(2, (scenario, view, ...ids) => scenario.retire(view, ids.map(node))),

    // Entries
    replicate: exactly(2, (scenario, view, payload) => scenario.replicate(view, payload)),
    emit_signature: exactly(1, (scenario, view) => scenario.sign(view)),
    read: exactly(2, (scenario, id, token) => scenario.read(scenario.world.node(node(id)), number(token))),
    transfer: exactly(2, ({ world }, id, to) => world.node(node(id)).handle({ type: "transfer", to: node(to) })),
    nominate_successor: exactly(1, ({ world }, id) => world.node(node(id)).handle({ type: "nominate" })),

    // Links, time and messages
    connect: exactly(2, ({ world }, a, b) => world.connect(node(a), node(b))),
    reconnect: exactly(2, ({ world }, a, b) => world.connect(node(a), node(b))),
    disconnect: exactly(2, ({ world }, a, b) => world.disconnect(node(a), node(b))),
    reconnect_node: exactly(1, ({ world }, a) => {
      for (const b of world.ids) world.connect(node(a), b);
    }),
    disconnect_node: exactly(1, ({ world }, a) => {
      for (const b of world.ids) world.disconnect(node(a), b);
    }),
    periodic_one: exactly(2, ({ world }, id, ms) => world.tick(node(id), number(ms))),
    periodic_all: exactly(1, ({ world }, ms) => {
      for (const id of world.ids) world.tick(id, number(ms));
    }),
    dispatch_one: exactly(1, ({ world }, id) => world.dispatchFrom(node(id))),
    dispatch_one_first_n: exactly(2, ({ world }, id, count) => world.dispatchFrom(node(id), number(count))),
    dispatch_single: exactly(2, ({ world }, from, to) => world.dispatchNext(node(from), node(to))),
    dispatch_all_once: exactly(0, ({ world }) => world.dispatchAllOnce()),
    dispatch_all: exactly(0, ({ world }) => world.dispatchAll()),
    drop_pending: exactly(1, ({ world }, from) => world.drop(node(from), ({ to }) => world.has(to))),
    drop_pending_to: exactly(2, ({ world }, from, to) => world.drop(node(from), (queued) => queued.to === node(to))),
    shuffle_one: exactly(1, ({ random, world }, id) => random.shuffle(world.node(node(id)).outgoing)),
    shuffle_all: exactly(0, ({ random, world }) => {
      for (const { outgoing } of world.nodes) random.shuffle(outgoing);
    }),
    loop_until_sync: exactly(0, (scenario) => scenario.loopUntilSync()),

    // Output
    state_one: exactly(1, (scenario, id) => scenario.print(stateLine(scenario.world.node(node(id))))),
    state_all: exactly(0, (scenario) => scenario.print(...scenario.world.nodes.map(stateLine))),
    summarise_log: exactly(1, (scenario, id) => scenario.print(logLine(scenario.world.node(node(id))))),
    summarise_logs_all: exactly(0, (scenario) => scenario.print(...scenario.world.nodes.map(logLine))),
    summarise_messages: exactly(2, (scenario, from, to) => {
      const queued = scenario.world.node(node(from)).outgoing.filter((message) => message.to === node(to));
      scenario.print(`${from}->${to}: ${queued.map(({ message }) => messageText(message)).join(" ")}`);
    }),

    // Assertions
    assert_state_sync: exactly(0, ({ world }) => {
      if (!inSync(world.nodes)) throw new Error(world.nodes.map(stateLine).join("; "));
    }),
    assert_commit_idx: exactly(2, ({ world }, id, expected) => {
      const { commitSeqno } = world.node(node(id)).replica;
      if (commitSeqno !== number(expected)) throw new Error(`commit is ${commitSeqno}`);
    }),
    assert_last_txid: exactly(2, ({ world }, id, expected) => {
      const last = world.node(node(id)).ledger.at(-1);
      expectText(last === undefined ? "0.0" : formatTxId(last), expected);
    }),
    assert_is_primary: exactly(1, ({ world }, id) => expectText(world.node(node(id)).replica.role, "primary")),
    assert_is_candidate: exactly(1, ({ world }, id) => expectText(world.node(node(id)).replica.role, "candidate")),
    assert_loop_sync: exactly(3, (scenario, ms, a, b) => scenario.syncPair(node(a), node(b), number(ms))),
    assert_commit_safety: exactly(1, (scenario, id) => scenario.checkCommitSafety(scenario.world.node(node(id)))),
    assert_read: exactly(3, ({ world }, id, token, expected) => {
      expectText(String(world.node(node(id)).answers.get(number(token)) ?? "waits"), expected);
    }),
    assert_transfer: exactly(2, ({ world }, id, expected) => {
      expectText(world.node(node(id)).transferred ?? "goes on", expected);
    }),
    assert_detail: exactly(3, ({ world }, id, key, value) => expectText(detail(world.node(node(id)), key), value)),
    "assert_!detail": exactly(3, ({ world }, id, key, value) => {
      if (detail(world.node(node(id)), key) === value) throw new Error(`it is ${value}`);
    }),
    assert_config: atLeast(2, ({ world }, id, seqno, ...ids) => {
      const found = configurationAt(world.node(node(id)), seqno);
      expectText(found?.join() ?? "absent", ids.map(node).sort().join());
    }),
    assert_absent_config: exactly(2, ({ world }, id, seqno) => {
      if (configurationAt(world.node(node(id)), seqno) !== undefined) throw new Error("it is there");
    }),
  } satisfies Record<string, CommandRule>),
);

/** Scenario ids are short. The core never looks inside an id, so it accepts them. */
function node(id = ""): NodeId {
  return id as NodeId;
}

function number(text = ""): number {
  if (!/^\d+$/.test(text)) throw new Error(`expected a number, got ${text}`);
  return Number(text);
}

function expectText(actual: string, expected: string | undefined): void {
  if (actual !== expected) throw new Error(`it is ${actual}`);
}

/** Reads a list such as `in,3,4,out,1`. */
function parseSwap(words: readonly string[]): Readonly<Record<"in" | "out", readonly NodeId[]>> {
  const sets = { in: [] as NodeId[], out: [] as NodeId[] };
  let target: NodeId[] | undefined;
  for (const word of words) {
    if (word === "in" || word === "out") target = sets[word];
    else if (target === undefined) throw new Error("expected in or out");
    else target.push(node(word));
  }
  return sets;
}

function configurationAt({ replica }: ScenarioNode, seqno: string | undefined): readonly NodeId[] | undefined {
  return replica.configurations.find((configuration) => configuration.seqno === number(seqno))?.nodes;
}
