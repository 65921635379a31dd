import { type Entry, type Input, Replica } from "@sealane/consensus";
import { type NodeId, seqno, type View } from "@sealane/wire";

const ids = ["a", "b", "c"].map((digit) => digit.repeat(64) as NodeId); // in a node: the hash of its public key
const replicas = new Map(ids.map((id) => [id, new Replica({ id, random: () => 0, durability: "ephemeral" })]));
const ledger: Entry[] = []; // the primary's; entries are attached to append-entries when they leave

function handle(id: NodeId, input: Input, nowMs: number): void {
  const replica = replicas.get(id);
  replica?.handle(input, nowMs);
  for (let output = replica?.pollOutput(); output !== undefined; output = replica?.pollOutput()) {
    if (output.type !== "send") continue; // a node also stores, applies and persists here
    const { to, message } = output;
    const entries = message.type === "append-entries" ? ledger.slice(message.prevSeqno, message.seqno) : [];
    handle(to, { type: "message", from: id, message, entries }, nowMs);
  }
}

function write(id: NodeId, view: View, parts: Partial<Entry>): void {
  const entry = { view, seqno: seqno(ledger.length + 1), signature: false, bytes: 64, ...parts };
  ledger.push(entry);
  handle(id, { type: "replicate", view, entries: [entry] }, 0);
}

const [primary] = replicas.values();
if (primary === undefined) throw new Error("there are three replicas");
handle(primary.id, { type: "start" }, 0);
write(primary.id, primary.view, { configuration: ids }); // entry 1: who belongs to the service
write(primary.id, primary.view, {}); // entry 2: anything
write(primary.id, primary.view, { signature: true }); // entry 3: commits all before it, once a majority holds it
for (const nowMs of [100, 200, 300]) handle(primary.id, { type: "tick" }, nowMs); // heartbeats carry the rest

for (const { commitSeqno } of replicas.values()) if (commitSeqno !== 3) throw new Error(`committed ${commitSeqno}`);
