/** A trusted node that does not take part yet asks again, in case the service has forgotten it. */
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { seqno } from "@sealane/wire";
import { expect, it } from "vitest";
import { DataDir } from "../src/host/directory/data-dir.js";
import { NodeRecord } from "../src/host/directory/node-record.js";
import { newNodeKeys } from "../src/host/shared/keyring.js";
import { Problems } from "../src/host/shared/problems.js";
import { askAgain } from "../src/host/start/join.js";
import { settingsOf } from "../src/host/start/options.js";
import { found, sharedByTests, temporaryDir } from "./support.js";

const service = sharedByTests(found);

/** Asks for a new node. The first of the two nodes that it asks does not answer. */
async function ask(signal: AbortSignal) {
  const { serviceCertificate = "" } = service().node;
  const keys = newNodeKeys(suite, wrapping, "P-384");
  const [first] = service().node.state().nodes;
  if (first === undefined) throw new Error("the service has a node");
  const address = { host: "127.0.0.1", port: 9 };
  const dataDir = new DataDir(await temporaryDir());
  const unreachable = { nodeAddress: "127.0.0.1:9", apiAddress: "127.0.0.1:9" };
  const record = new NodeRecord(dataDir, { nodeId: keys.id, node: address, api: address, ...unreachable });
  const done = askAgain(
    {
      keys,
      record,
      signal,
      problems: new Problems(),
      settings: settingsOf({ dataDir: dataDir.path, service: { type: "new" } }),
    },
    {
      serviceCertificate,
      nodes: [{ ...first, ...unreachable }, first],
      lastSeqno: () => seqno(0),
      patienceMs: 200,
      signal,
    },
  );
  return { id: keys.id, done };
}

it("asks one node after another until it is on record, and stops at the signal", async () => {
  const { node } = service();
  const end = new AbortController();
  const { id, done } = await ask(end.signal);
  const isPending = () => node.state().nodes.some((record) => record.id === id && record.status === "pending");
  await Promise.race([service().until(isPending), done]);
  expect(isPending()).toBe(true);
  end.abort();
  await expect(done).resolves.toBeUndefined();
});

it("does not ask when the node takes part in time", async () => {
  const { id, done } = await ask(AbortSignal.abort());
  await expect(done).resolves.toBeUndefined();
  expect(
    service()
      .node.state()
      .nodes.some((node) => node.id === id),
  ).toBe(false);
});
