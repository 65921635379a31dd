import { createSelfSigned, type KeyPair } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { parseJson } from "@sealane/wire/api";
import { describe, expect, it } from "vitest";
import { LoneCore } from "../../../../test/lone-core.js";
import { ALWAYS } from "../../state/identity.js";

const addresses = { nodeAddress: "127.0.0.1:3", apiAddress: "sea.example:4" };

function shown(keyPair: KeyPair): Uint8Array {
  return createSelfSigned(suite, keyPair, { name: "anybody", hosts: [], ...ALWAYS });
}

function answerTo(world: LoneCore, body: unknown, caller?: Uint8Array): { status: number; body: unknown } {
  const id = world.request("PUT", "/node/addresses", body, caller);
  const answer = world.settle().find((output) => output.type === "respond" && output.id === id);
  if (answer?.type !== "respond") throw new Error("not answered");
  return { status: answer.status, body: parseJson(answer.body) };
}

describe("PUT /node/addresses", () => {
  it("accepts addresses only from the holder of a trusted node's key", () => {
    const world = new LoneCore();
    world.settle();
    const forbidden = { status: 403, body: { error: { code: "forbidden" } } };
    expect(answerTo(world, addresses)).toMatchObject(forbidden);
    expect(answerTo(world, addresses, shown(suite.generateKeyPair("P-384")))).toMatchObject(forbidden);
    expect(answerTo(world, addresses, new Uint8Array(100))).toMatchObject({ status: 400 });
    const before = { nodeAddress: "127.0.0.1:1", apiAddress: "127.0.0.1:2" };
    expect(world.core.state(0).nodes).toMatchObject([before]);
    expect(answerTo(world, addresses, shown(world.keyPair))).toMatchObject({ status: 200 });
    expect(world.core.state(0).nodes).toMatchObject([addresses]);
  });

  it("issues no certificate for a host that members have not signed for", () => {
    const world = new LoneCore();
    world.settle();
    const id = world.request(
      "PUT",
      "/node/addresses",
      { ...addresses, apiAddress: "bank.example:443" },
      shown(world.keyPair),
    );
    const outputs = world.settle();
    expect(outputs).toContainEqual(expect.objectContaining({ type: "respond", id, status: 200 }));
    expect(outputs.filter(({ type }) => type === "certificate")).toEqual([]);
  });

  it("takes two addresses and nothing else", () => {
    const world = new LoneCore();
    world.settle();
    const wrong = [{}, [], { ...addresses, nodeAddress: "nowhere" }, { ...addresses, status: "Trusted" }, "text"];
    for (const body of wrong) expect(answerTo(world, body, shown(world.keyPair))).toMatchObject({ status: 400 });
  });

  it("writes nothing when the addresses are already on record", () => {
    const world = new LoneCore();
    world.settle();
    answerTo(world, addresses, shown(world.keyPair));
    const { lastSeqno } = world.core.state(0);
    expect(answerTo(world, addresses, shown(world.keyPair))).toMatchObject({ status: 200 });
    expect(world.core.state(0).lastSeqno).toBe(lastSeqno);
  });
});
