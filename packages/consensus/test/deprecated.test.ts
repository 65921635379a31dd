import { type NodeId, seqno } from "@sealane/wire";
import { expect, test } from "vitest";
import { type Entry, type Input, Replica } from "../src/index.js";

test("a primary and a backup commit entries that have the field `signature` of 0.1.0", () => {
  const ids = ["a", "b"] as [NodeId, NodeId];
  const replicas = new Map(ids.map((id) => [id, new Replica({ id, random: () => 0, durability: "ephemeral" })]));
  const ledger: Entry[] = [];
  const handle = (id: NodeId, input: Input, nowMs = 0): void => {
    const replica = replicas.get(id);
    replica?.handle(input, nowMs);
    for (let output = replica?.pollOutput(); output !== undefined; output = replica?.pollOutput()) {
      if (output.type !== "send") continue;
      const { to, message } = output;
      const entries = message.type === "append-entries" ? ledger.slice(message.prevSeqno, message.seqno) : [];
      handle(to, { type: "message", from: id, message, entries }, nowMs);
    }
  };
  handle(ids[0], { type: "start" });
  const { view } = replicas.get(ids[0]) as Replica;
  for (const parts of [{ configuration: ids }, { signature: true }, {}]) {
    ledger.push({ view, seqno: seqno(ledger.length + 1), signature: false, bytes: 64, ...parts } as unknown as Entry);
    handle(ids[0], { type: "replicate", view, entries: ledger.slice(-1) });
  }
  for (const nowMs of [100, 200, 300]) handle(ids[0], { type: "tick" }, nowMs);
  expect([...replicas.values()].map(({ commitSeqno }) => commitSeqno)).toEqual([2, 2]);
});
