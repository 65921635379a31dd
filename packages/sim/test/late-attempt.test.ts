import { fieldsOf, parseTxId } from "@sealane/wire";
import { expect, test } from "vitest";
import { ask, put, readFrom, startCluster } from "./support.js";

test("a late first attempt does not run at a node that has started from a snapshot since", () => {
  const { cluster, nodes } = startCluster(1, 1, { snapshotEvery: 10 });
  const [node] = nodes;
  const write = (headers: Record<string, string>) => ask(cluster, node, "PUT", "/records/a", { value: "old" }, headers);
  const before = `${node.committed}`;
  expect(write({ "write-id": "one", "write-after": before }).status).toBe(200);
  for (let value = 1; value <= 20; value++) put(cluster, node, "a", value);
  cluster.run(500);
  node.kill();
  node.restart(cluster.nowMs);
  cluster.run(3_000);
  expect(node.startsFromSnapshot).toBe(1);

  const { code, txId } = fieldsOf(write({ "write-id": "one", "write-since": before }).body?.error);
  expect(code).toBe("not-held");
  expect(readFrom(cluster, node, "a")).toBe(20);
  expect(write({ "write-id": "two", "write-since": `${parseTxId(String(txId)).seqno}` }).status).toBe(200);
});
