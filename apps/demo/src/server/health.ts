/** Says whether the service can commit writes, and what to do if not. */
import { type HealthView, isUp, type LinkView, type NodeView, pairName, type Remedy } from "./feed.js";

interface Seen {
  readonly nodes: readonly NodeView[];
  readonly links: readonly LinkView[];
}

/** Remembers since when the service is in its current state. */
export class Health {
  #last: HealthView | undefined;

  look(seen: Seen, timeOfDayMs: number): HealthView {
    const found = healthOf(seen);
    const sinceMs = this.#last?.state === found.state ? this.#last.sinceMs : timeOfDayMs;
    this.#last = { ...found, sinceMs };
    return this.#last;
  }
}

export function healthOf({ nodes, links }: Seen): Omit<HealthView, "sinceMs"> {
  const voters = nodes.filter(({ isVoter }) => isVoter);
  const up = voters.filter(isUp);
  const starting = voters.find(
    ({ process, phase }) => process === "starting" || (process === "up" && phase !== "active"),
  );
  if (voters.length === 0) return busy("Starting", "The first node founds the service.");
  const needed = Math.floor(voters.length / 2) + 1;
  const connected = largestGroup(up, links);
  if (connected < needed) {
    if (starting !== undefined) {
      return busy(`Node ${starting.index} is starting`, `Writes wait until ${needed} nodes can talk to each other.`);
    }
    return {
      state: "bad",
      text: `No quorum: ${connected} of ${voters.length} nodes`,
      detail: `Writes wait, because ${needed} nodes must store each one.`,
      remedy: remedyFor(voters, links),
    };
  }
  const primary = up.find(({ role }) => role === "primary");
  if (primary === undefined) return busy("The nodes are choosing a primary", "Writes wait for a moment.");
  const spare = voters.length - needed - (voters.length - up.length);
  return {
    state: "good",
    text: `Writes commit: ${up.length} of ${voters.length} nodes up`,
    detail: `Node ${primary.index} is the primary. ${spareText(spare)}`,
    remedy: null,
  };
}

function busy(text: string, detail: string): Omit<HealthView, "sinceMs"> {
  return { state: "busy", text, detail, remedy: null };
}

/** How many nodes the best connected one can reach, with itself. */
function largestGroup(up: readonly NodeView[], links: readonly LinkView[]): number {
  const isCut = (a: number, b: number) => links.some((link) => link.cut && pairName(link) === pairName({ a, b }));
  return Math.max(0, ...up.map(({ index }) => up.filter((other) => !isCut(index, other.index)).length));
}

function remedyFor(voters: readonly NodeView[], links: readonly LinkView[]): Remedy | null {
  const down = voters.find(({ process }) => process === "down");
  if (down !== undefined) return { type: "restart", node: down.index };
  const cut = links.find((link) => link.cut);
  return cut === undefined ? null : { type: "heal", a: cut.a, b: cut.b };
}

function spareText(spare: number): string {
  if (spare === 0) return "All running nodes are needed: if one more fails, writes wait.";
  return spare === 1 ? "One node may fail, and writes continue." : `${spare} nodes may fail, and writes continue.`;
}
