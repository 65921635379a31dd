/** The tour: steps that do something real, and lead to the place where one can see it. */

import { signal } from "@preact/signals";
import { isUp, nodeName } from "../server/feed.js";
import { attack } from "./attacks.js";
import { showProof } from "./auditor.js";
import { effectCommands, ledgerCommands, proofCommands, repairCommands } from "./commands.js";
import { carryOut } from "./health.js";
import { addNode, killNode, setLink } from "./nodes.js";
import { anyRecord, CARGO, writeRecord } from "./record.js";
import { cluster, links, liveNode, nodes, post, primary, trouble, voters, when } from "./store.js";
import { showCommands, Terminal } from "./terminal.js";
import { readWire } from "./wire.js";

/** Long enough for a busy machine. An election normally takes at most 2 s. */
const STEP_TIMEOUT_MS = 120_000;

interface Step {
  readonly name: string;
  readonly title: string;
  /** The section where it happens. */
  readonly target: string;
  /** What to look at in the end. On a small screen, that is further down. */
  readonly result: string;
  /** @returns what happened, for people. Undefined if `trouble` says why it did not. */
  readonly run: () => Promise<string | undefined>;
}

const STEPS: readonly Step[] = [
  { name: "join", title: "Let another node in", target: ".diagram", result: ".diagram", run: join },
  { name: "write", title: "Write a record", target: "#writes", result: ".writes li", run: write },
  { name: "kill", title: "Kill the primary", target: "#nodes", result: ".nodes", run: kill },
  { name: "wire", title: "Read the network", target: "#wire", result: ".wire .encrypted", run: wire },
  { name: "prove", title: "Prove your write", target: "#ledger", result: ".proof li", run: prove },
  { name: "flip", title: "Flip one bit of it", target: "#ledger", result: ".proof li", run: flip },
  { name: "show", title: "Show it to an auditor", target: "#auditor", result: ".shown-proof", run: show },
  { name: "cut", title: "Cut a link", target: "#nodes", result: ".nodes", run: cut },
  { name: "heal", title: "Heal it", target: "#nodes", result: ".nodes", run: heal },
  { name: "damage", title: "Damage a node's file", target: "#nodes", result: ".nodes", run: damage },
  { name: "stranger", title: "Let a stranger knock", target: "#attacks", result: ".outcome", run: stranger },
];

type State = "running" | "done" | "failed";

const states = signal<Readonly<Record<string, State>>>({});
const running = signal(false);
/** The step that runs, or the last one. */
const current = signal<Step | null>(null);
/** What happened in it. */
const said = signal(
  "Nothing here is simulated. Each step acts on real nodes on this machine, and shows you the result.",
);
/** The step that comes next. */
const next = signal(0);

async function start(index: number): Promise<void> {
  const step = STEPS[index];
  if (step === undefined || running.value) return;
  const { name, target, run } = step;
  running.value = true;
  states.value = { ...states.value, [name]: "running" };
  if (current.value?.target !== target) document.querySelector(target)?.scrollIntoView();
  current.value = step;
  said.value = "Under way…";
  trouble.value = null;
  const result = await run();
  states.value = { ...states.value, [name]: result === undefined ? "failed" : "done" };
  if (result === undefined) trouble.value ??= "That did not work. Try again.";
  else {
    said.value = result;
    next.value = index + 1;
  }
  running.value = false;
  document.querySelector(step.result)?.scrollIntoView({ block: "nearest" });
}

export function Tour() {
  const following = STEPS[next.value];
  return (
    <section class="tour" aria-labelledby="tour-title">
      <h2 id="tour-title">Three-minute tour</h2>
      <ol>
        {STEPS.map(({ name, title }, index) => (
          <li key={name} data-step={name} data-state={states.value[name] ?? "open"}>
            <button
              type="button"
              aria-disabled={running.value}
              aria-current={next.value === index ? "step" : undefined}
              onClick={() => void start(index)}
            >
              {title}
            </button>
          </li>
        ))}
      </ol>
      <div class="stage">
        {following === undefined ? (
          <a class="next" href="#answers">
            What you have seen
          </a>
        ) : (
          <button type="button" class="next" aria-disabled={running.value} onClick={() => void start(next.value)}>
            {next.value === 0 ? "Start" : "Next"}: {following.title}
          </button>
        )}
        <p role="status" class={trouble.value === null ? "" : "fault"}>
          {trouble.value === null && current.value !== null && <strong>{current.value.title}. </strong>}
          {trouble.value ?? said.value}
        </p>
        <Terminal />
      </div>
    </section>
  );
}

async function join(): Promise<string | undefined> {
  const index = await addNode();
  if (index === undefined) return undefined;
  const name = nodeName(index);
  return `${name} and the primary checked each other's certificates and made new keys. Then ${name} copied the ledger.`;
}

async function write(): Promise<string | undefined> {
  const record = await writeRecord();
  if (record === undefined) return undefined;
  const all = voters.value.length;
  const needed = Math.floor(all / 2) + 1;
  return `At least ${needed} of ${all} nodes have ${record.key} on disk. No crash of one node can undo it.`;
}

async function kill(): Promise<string | undefined> {
  await when(() => primary.value !== undefined, STEP_TIMEOUT_MS); // the nodes may be choosing one
  const old = primary.value;
  if (old === undefined) {
    trouble.value = "There is no primary at the moment. Try again soon.";
    return undefined;
  }
  await killNode(old);
  const hasSuccessor = () => primary.value !== undefined && primary.value.index !== old.index;
  await when(() => hasSuccessor() || cluster.value?.health.state === "bad", STEP_TIMEOUT_MS);
  const successor = primary.value;
  if (successor === undefined || !hasSuccessor()) {
    return "Writes wait now. The other node alone is not a majority: it cannot know whether the primary is dead, or only out of reach and still writing.";
  }
  return `${nodeName(successor.index)} took over, and no record is lost. With two nodes, writes would wait: one of two is no majority.`;
}

async function wire(): Promise<string | undefined> {
  const view = await readWire();
  if (view === undefined) return undefined;
  return view.found === 0
    ? `The record says “${CARGO}”, but none of the recorded messages does. Records travel encrypted.`
    : `“${CARGO}” is in ${view.found} recorded messages. That is a fault of Sealane: please report it.`;
}

/** Opens the newest record in the ledger explorer, and checks its proof there. */
async function examine(): Promise<{ readonly txId: string; readonly holds: boolean } | undefined> {
  const record = await anyRecord();
  const node = liveNode.value;
  if (record === undefined || node === undefined) return undefined;
  const { prove: check } = await import("./ledger/store.js");
  const examined = await check(node.index, record.seqno);
  return examined && { txId: record.txId, holds: examined.holds };
}

async function prove(): Promise<string | undefined> {
  const proof = await examine();
  if (proof?.holds !== true) return undefined;
  showCommands((target) => proofCommands(target, proof.txId));
  return "This browser has checked it without trusting any node. The service has signed these very bytes.";
}

async function flip(): Promise<string | undefined> {
  const proof = await examine();
  if (proof?.holds !== true) return undefined;
  showCommands((target) => ledgerCommands(target, proof.txId));
  const { flipOneBit } = await import("./ledger/store.js");
  const examined = await flipOneBit();
  return examined?.holds === false
    ? "Caught. One changed bit gives another hash, and the service never signed that one."
    : undefined;
}

async function show(): Promise<string | undefined> {
  if (!(await showProof())) return undefined;
  return "The ledger's bytes are encrypted. A proof opens one change: its key, value, caller and time.";
}

async function cut(): Promise<string | undefined> {
  const down = voters.value.find(({ process }) => process === "down");
  if (down !== undefined) await carryOut({ type: "restart", node: down.index });
  await when(() => voters.value.every(isUp) && primary.value !== undefined, STEP_TIMEOUT_MS);
  const index = primary.value?.index;
  const link = links.value.find(({ a, b, cut: isCut }) => !isCut && (a === index || b === index));
  if (link === undefined || index === undefined) {
    trouble.value = "There is no link to cut. Add a node first.";
    return undefined;
  }
  const lonely = nodeName(link.a === index ? link.b : link.a);
  await setLink(link, true);
  if (voters.value.length < 3) return `${lonely} is alone, and so is the primary. Writes wait for the link.`;
  const record = await writeRecord();
  if (record === undefined) return undefined;
  return `${lonely} cannot hear the primary. The others are a majority, so ${record.key} was committed without it.`;
}

async function heal(): Promise<string | undefined> {
  for (const { a, b, cut: isCut } of links.value) if (isCut) await carryOut({ type: "heal", a, b });
  const last = () => Math.max(...nodes.value.map(({ lastSeqno }) => lastSeqno));
  const haveAll = () => nodes.value.every((node) => !isUp(node) || node.lastSeqno === last());
  if (!(await when(() => links.value.every((link) => !link.cut) && haveAll(), STEP_TIMEOUT_MS))) return undefined;
  showCommands(effectCommands);
  return "All nodes have the same entries again. The one that was cut off got what it had missed.";
}

async function damage(): Promise<string | undefined> {
  if ((await anyRecord()) === undefined) return undefined;
  const victim = nodes.value.find((node) => isUp(node) && node.role !== "primary") ?? liveNode.value;
  if (victim === undefined) return undefined;
  const name = nodeName(victim.index);
  showCommands(repairCommands, victim);
  said.value = `We change one bit on the disk of ${name}, and tell nobody. It checks its files every few seconds here…`;
  if ((await post(`/api/nodes/${victim.index}/damage`)) === undefined) return undefined;
  return `${name} found the wrong bit by itself. It fetched the entry from another node, checked it against the signed hashes, and repaired its file.`;
}

async function stranger(): Promise<string | undefined> {
  const view = await attack("stranger");
  return (
    view &&
    `${nodeName(view.node)} refused the stranger's vote. Only members decide who joins, and each ballot is signed.`
  );
}
