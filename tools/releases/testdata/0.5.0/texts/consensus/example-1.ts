import { type Entry, type Input, RECOMMENDED_OPTIONS, Replica } from "@sealane/consensus";
import { type NodeId, seqno } from "@sealane/wire";

const ids = ["a", "b", "c"] as [NodeId, NodeId, NodeId]; // a real id is the hash of a public key
const random = (max: number) => Math.floor(Math.random() * (max + 1));
const nodes = ids.map((id) => ({ replica: new Replica({ ...RECOMMENDED_OPTIONS, id, random }), log: [] as Entry[] }));

function handle(id: NodeId, input: Input, nowMs = 0): void {
  const { replica, log } = nodes[ids.indexOf(id)]!;
  replica.handle(input, nowMs);
  for (let output = replica.pollOutput(); output !== undefined; output = replica.pollOutput()) {
    if (output.type === "append") log.push(...output.entries);
    if (output.type === "rollback") log.length = output.to;
    if (output.type === "persist") replica.handle({ type: "persisted", token: output.token }, nowMs); // after a sync
    if (output.type !== "send") continue;
    const { to, message } = output;
    const entries = message.type === "append-entries" ? log.slice(message.prevSeqno, message.seqno) : [];
    handle(to, { type: "message", from: id, message, entries }, nowMs);
  }
}

const { replica: primary, log } = nodes[0]!;
handle(primary.id, { type: "start" });
for (const parts of [{ configuration: ids }, {}, { isSignature: true }]) {
  log.push({ view: primary.view, seqno: seqno(log.length + 1), isSignature: false, bytes: 64, ...parts });
  handle(primary.id, { type: "replicate", view: primary.view, entries: log.slice(-1) });
}
handle(primary.id, { type: "flush" });
handle(primary.id, { type: "tick" }, 100); // the next heartbeat tells the backups of the commit
nodes.map(({ replica }) => replica.commitSeqno); // => [3, 3, 3]
