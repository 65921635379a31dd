/** The nodes, the links between them, and the buttons that change both. */

import { useSignal } from "@preact/signals";
import { shortId, whole } from "@sealane/console/ui";
import { isUp, type LinkView, type NodeAction, type NodeView, nodeName, pairName } from "../server/feed.js";
import { effectCommands, joinCommands, killCommands } from "./commands.js";
import { committedSeqno } from "./format.js";
import { links, nodeAt, nodes, post, trouble, voters } from "./store.js";
import { showCommands } from "./terminal.js";

export function Nodes() {
  const adding = useSignal(false);
  const add = async () => {
    if (adding.value) return;
    adding.value = true;
    await addNode();
    adding.value = false;
  };
  return (
    <section id="nodes" aria-labelledby="nodes-title">
      <h2 id="nodes-title">Nodes</h2>
      <p class="lead">
        Each node is a program with its own copy of the records. One of them, the primary, decides the order of writes.
        The members of the service vote on who takes part.
      </p>
      <ul class="nodes">
        {nodes.value.map((node) => (
          <Node key={node.index} node={node} />
        ))}
      </ul>
      <button type="button" aria-disabled={adding.value} onClick={() => void add()}>
        {adding.value ? "A node is joining…" : "Add a node"}
      </button>
      <h3>Links</h3>
      <ul class="links">
        {links.value.map((link) => (
          <Link key={pairName(link)} link={link} />
        ))}
      </ul>
    </section>
  );
}

/** @returns the number of the new node, or undefined if `trouble` says why not. */
export async function addNode(): Promise<number | undefined> {
  const answer = await post<{ readonly node: number }>("/api/nodes");
  const known = answer && nodeAt(answer.node);
  if (known !== undefined) showCommands(joinCommands, known);
  return answer?.node;
}

export async function killNode(node: NodeView): Promise<void> {
  const other = nodes.value.find((each) => each.index !== node.index && isUp(each));
  showCommands((target) => killCommands(target, node.pid), other ?? node);
  await post(`/api/nodes/${node.index}/kill`);
}

export async function setLink({ a, b }: LinkView, cut: boolean): Promise<void> {
  showCommands(effectCommands);
  await post("/api/links", { a, b, cut });
}

function Node({ node }: { readonly node: NodeView }) {
  const { index, id, fault, damage, process } = node;
  const name = nodeName(index);
  const act = async (action: NodeAction) => {
    showCommands(effectCommands);
    await post(`/api/nodes/${index}/${action}`);
  };
  const remove = () => {
    if (voters.value.length > 1) return act("remove");
    trouble.value = "The last node cannot leave. Add another one first.";
    return Promise.resolve();
  };
  return (
    <li class={process === "up" ? "" : "is-down"} data-node={index}>
      <span class="name">
        <strong>{name}</strong> <span class={`role ${node.role}`}>{stateText(node)}</span>
      </span>
      <span class="facts">
        {fault ?? `${whole(committedSeqno(node))} entries committed`}
        {id !== null && <span class="mono"> {shortId(id)}</span>}
        {damage !== null && <span class={damage.isRepaired ? "damage" : "damage fault"}>{damage.text}</span>}
      </span>
      <span class="buttons">
        {process === "down" ? (
          <button type="button" aria-label={`Start ${name}`} onClick={() => void act("restart")}>
            Start
          </button>
        ) : (
          <button type="button" aria-label={`Kill ${name}`} onClick={() => void killNode(node)}>
            Kill
          </button>
        )}
        <button type="button" class="quiet" aria-label={`Remove ${name} by ballot`} onClick={() => void remove()}>
          Remove
        </button>
      </span>
    </li>
  );
}

function stateText(node: NodeView): string {
  if (isUp(node)) return node.role;
  if (node.process === "down") return "down";
  return node.process === "up" ? node.phase : node.process;
}

function Link({ link }: { readonly link: LinkView }) {
  const { a, b, cut } = link;
  const names = `${nodeName(a)} and ${nodeName(b)}`;
  return (
    <li class={cut ? "is-cut" : ""}>
      <span>
        {names} <span class="facts">{linkText(link)}</span>
      </span>
      <button
        type="button"
        aria-label={`${cut ? "Heal" : "Cut"} the link between ${names}`}
        onClick={() => void setLink(link, !cut)}
      >
        {cut ? "Heal" : "Cut"}
      </button>
    </li>
  );
}

function linkText({ a, b, cut }: LinkView): string {
  const ends = [nodeAt(a), nodeAt(b)];
  if (cut) return "cut";
  if (ends.some((node) => node?.process !== "up")) return "waiting";
  const channel = ends[0]?.channels.find(({ to }) => to === b);
  return channel?.open === true ? "keys in use" : "exchanging keys";
}
