/** Stands in for a cluster, so that the HTTP tests need no nodes. */
import { DemoError } from "../src/errors.js";
import type { ClusterView, NodeAction, NodeView, WriteView } from "../src/server/feed.js";
import type { DemoControl } from "../src/server/http.js";
import { Hub } from "../src/server/hub.js";

export interface FakeControl extends DemoControl {
  readonly hub: Hub;
  /** All calls, in order. */
  readonly calls: string[];
  setView(view: ClusterView): void;
}

export function fakeControl(count: number): FakeControl {
  const calls: string[] = [];
  let view = fakeView(count);
  const hub = new Hub(() => view);
  return {
    hub,
    calls,
    setView: (next) => {
      view = next;
      hub.changed();
    },
    view: () => view,
    openFeed: () => hub.open(),
    closeFeed: (backlog) => hub.close(backlog),
    write: (via = 0, key, value) => {
      calls.push(`write ${via} ${key} ${JSON.stringify(value)}`);
      const write = fakeWrite({ number: calls.length, via, key, value: JSON.stringify(value) }, count);
      hub.send({ event: "write", data: write });
      return write;
    },
    act: (node: number, action: NodeAction) => {
      calls.push(`${action} ${node}`);
      return action === "restart"
        ? Promise.reject(new DemoError(`Node ${node} is running already.`))
        : Promise.resolve();
    },
    add: () => {
      calls.push("add");
      return Promise.resolve(count);
    },
    attack: (attack) => {
      calls.push(`attack ${attack}`);
      return Promise.resolve({ attack, node: 1, code: "bad-tag", done: "", reason: "" });
    },
    wire: (seqno, text) => {
      calls.push(`wire ${seqno} ${text}`);
      return { from: 0, to: 1, parts: [], totalBytes: 0, found: 0 };
    },
    begin: () => undefined,
    setLink: (a, b, cut) => {
      calls.push(`link ${a} ${b} ${cut}`);
      view = { ...view, links: view.links.map((link) => (link.a === a && link.b === b ? { a, b, cut } : link)) };
      hub.changed();
    },
    ledgerPage: (node, from, count) => {
      calls.push(`ledger ${node} ${from} ${count}`);
      return Promise.resolve({ entries: [] });
    },
    openedEntry: (node, seqno) => Promise.reject(new DemoError(`Node ${node} has no entry ${seqno}.`)),
    receiptLink: (txId) => Promise.resolve(`receipt-of-${txId}`),
    proof: (key, txId) => Promise.resolve({ link: `proof-of-${key}-at-${txId}`, serviceCertificate: "" }),
    async *auditFile() {
      yield* ["start", "end"];
    },
    receipt: () => Promise.resolve({ receipt: "{}", serviceCertificate: "" }),
  };
}

export function fakeWrite(over: Partial<WriteView>, count: number): WriteView {
  return {
    number: 1,
    key: "note-1",
    value: '"hello"',
    via: 0,
    startedAtMs: 0,
    txId: "2.41",
    state: "pending",
    statuses: Array.from({ length: count }, (_, node) => ({ node, status: "pending" })),
    elapsedMs: null,
    error: null,
    ...over,
  };
}

function fakeView(count: number): ClusterView {
  const links = [];
  for (let a = 0; a < count; a++) for (let b = a + 1; b < count; b++) links.push({ a, b, cut: false });
  const nodes = Array.from({ length: count }, (_, index) => fakeNode(index, count));
  const health = { state: "good", text: "Writes commit", detail: "", sinceMs: 0, remedy: null } as const;
  return { nodes, links, health, certificateFile: "/tmp/sealane-demo/node0/service.pem" };
}

function fakeNode(index: number, count: number): NodeView {
  return {
    index,
    process: "up",
    pid: 1000 + index,
    id: String(index).repeat(64),
    phase: "active",
    isVoter: true,
    role: index === 0 ? "primary" : "backup",
    view: 2,
    lastSeqno: 1342,
    committed: "2.1340",
    channels: Array.from({ length: count }, (_, to) => to)
      .filter((to) => to !== index)
      .map((to) => ({ to, state: "ESTABLISHED" as const, open: true })),
    apiUrl: `https://127.0.0.1:${4601 + index}`,
    dataDir: `/tmp/sealane-demo/node${index}`,
    fault: null,
    damage: null,
  };
}
