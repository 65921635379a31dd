/** Attacks on the running service. Each ends with a refusal and its reason. */
import { signal } from "@preact/signals";
import { type AttackName, type AttackView, nodeName } from "../server/feed.js";
import { attackCommands } from "./commands.js";
import { anyRecord } from "./record.js";
import { nodeAt, post, trouble } from "./store.js";
import { showCommands } from "./terminal.js";

const ATTACKS: readonly { readonly name: AttackName; readonly title: string }[] = [
  { name: "replay", title: "Replay a message" },
  { name: "sender", title: "Forge a sender" },
  { name: "certificate", title: "Show a foreign certificate" },
  { name: "flip", title: "Flip a bit on the wire" },
  { name: "init", title: "Replay an old key exchange" },
  { name: "ledger", title: "Change a ledger file" },
  { name: "stranger", title: "Knock as a stranger" },
  { name: "disk", title: "Put an old disk back" },
];

/** The attack that runs, or the last one. */
const last = signal<{ readonly name: AttackName; readonly result?: AttackView; readonly problem?: string } | null>(
  null,
);
const refused = signal<ReadonlySet<AttackName>>(new Set());
const isRunning = () => last.value !== null && last.value.result === undefined && last.value.problem === undefined;

export async function attack(name: AttackName): Promise<AttackView | undefined> {
  if (isRunning()) return undefined;
  last.value = { name };
  if (name === "ledger") await anyRecord();
  const result = await post<AttackView>(`/api/attacks/${name}`);
  showCommands((target) => attackCommands(target, name), result && nodeAt(result.node));
  if (result === undefined) last.value = { name, problem: trouble.value ?? "The attack could not be made. Try again." };
  else {
    last.value = { name, result };
    refused.value = new Set([...refused.value, name]);
  }
  return result;
}

export function Attacks() {
  return (
    <section id="attacks" aria-labelledby="attacks-title">
      <h2 id="attacks-title">Try to break it</h2>
      <p class="lead">
        Each button really attacks the nodes on this machine. The answer comes from a node or a witness.
      </p>
      <div class="attacks">
        <ul>
          {ATTACKS.map(({ name, title }) => (
            <li key={name}>
              <button type="button" aria-disabled={isRunning()} onClick={() => void attack(name)}>
                {title}
                {refused.value.has(name) && <small> refused</small>}
              </button>
            </li>
          ))}
        </ul>
        <Outcome />
      </div>
    </section>
  );
}

function Outcome() {
  const { name, result, problem } = last.value ?? {};
  return (
    <div role="status" class="outcome" data-attack={name} data-ended={name !== undefined && !isRunning()}>
      {name === undefined && <p class="hint">Choose an attack.</p>}
      {isRunning() && <p>Attacking…</p>}
      {isRunning() && name === "disk" && (
        <p class="hint">
          This time we are the operator, and have every key. The nodes stop and start three times, which takes about
          half a minute.
        </p>
      )}
      {problem !== undefined && <p class="fault">{problem}</p>}
      {result !== undefined && (
        <>
          <p class="refused">Refused by {result.by === "witness" ? "the witness" : nodeName(result.node)}</p>
          <p>{result.done}</p>
          <p>{result.reason}</p>
          <p class="hint">
            In the log: <span class="mono">{result.code}</span>
          </p>
        </>
      )}
    </div>
  );
}
