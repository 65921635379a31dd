import { type Entry, type Input, Replica } from "@sealane/consensus";
import { type NodeId, seqno } from "@sealane/wire";

const ids = ["a", "b", "c"] as NodeId[]; // a real id is the hash of a public key
const replicas = new Map(ids.map((id) => [id, new Replica({ id, random: () => 0, durability: "ephemeral" })]));
const ledger: Entry[] = [];
const committed: Record<string, number> = {};

function handle(id: NodeId, input: Input, nowMs = 0): void {
  const replica = replicas.get(id);
  replica?.handle(input, nowMs);
  for (let output = replica?.pollOutput(); output !== undefined; output = replica?.pollOutput()) {
    if (output.type === "commit") committed[id] = output.seqno;
    if (output.type !== "send") continue;
    const { to, message } = output;
    const entries = message.type === "append-entries" ? ledger.slice(message.prevSeqno, message.seqno) : [];
    handle(to, { type: "message", from: id, message, entries }, nowMs);
  }
}

const [primary] = ids as [NodeId];
handle(primary, { type: "start" });
for (const parts of [{ configuration: ids }, {}, { isSignature: true }]) {
  const view = replicas.get(primary)!.view;
  ledger.push({ view, seqno: seqno(ledger.length + 1), isSignature: false, bytes: 64, ...parts });
  handle(primary, { type: "replicate", view, entries: ledger.slice(-1) });
}
for (const nowMs of [100, 200, 300]) handle(primary, { type: "tick" }, nowMs); // heartbeats send the entries
committed; // => { a: 3, b: 3, c: 3 }
