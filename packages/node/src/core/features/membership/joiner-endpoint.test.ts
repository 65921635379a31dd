import { createSelfSigned } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { base64, fromUtf8 } from "@sealane/wire";
import { expect, it } from "vitest";
import { LoneCore } from "../../../../test/lone-core.js";
import { ALWAYS } from "../../state/identity.js";

it("a request to join writes nothing, and the node's latest addresses are shown", () => {
  const world = new LoneCore();
  world.settle();
  const { lastSeqno } = world.core.state(0);
  const keyPair = suite.generateKeyPair("P-384");
  const certificate = createSelfSigned(suite, keyPair, { name: "joiner", hosts: [], ...ALWAYS });
  for (const apiAddress of ["joiner.example:1", "joiner.example:2"]) {
    const body = { publicKey: base64(keyPair.publicKey.spki), nodeAddress: "joiner.example:3", apiAddress };
    const id = world.request("POST", "/node/join?formats=5", body, certificate);
    expect(world.settle()).toContainEqual(expect.objectContaining({ type: "respond", id, status: 200 }));
    expect(world.core.state(0).nodes).toMatchObject([{}, { status: "pending", apiAddress }]);
  }
  expect(world.core.state(0).lastSeqno).toBe(lastSeqno);
});

it("a joiner of an earlier release is refused, and the answer says which one to install", () => {
  const release = { name: "0.3.0", formats: 3 };
  const world = new LoneCore({}, { type: "new", members: [] }, ALWAYS, { release });
  world.settle();
  const keyPair = suite.generateKeyPair("P-384");
  const certificate = createSelfSigned(suite, keyPair, { name: "joiner", hosts: [], ...ALWAYS });
  const body = { publicKey: base64(keyPair.publicKey.spki), nodeAddress: "joiner:1", apiAddress: "joiner:2" };
  for (const path of ["/node/join?formats=1", "/node/join?formats=2", "/node/join?formats=x"]) {
    world.request("POST", path, body, certificate);
    const answer = world.settle().find((output) => output.type === "respond");
    expect([answer?.status, fromUtf8(answer?.body ?? new Uint8Array())]).toEqual([
      409,
      expect.stringContaining("Install Sealane 0.3.0 or later there"),
    ]);
  }
});
