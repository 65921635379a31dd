import { fieldsOf, NodeId } from "@sealane/wire";
import type { NetworkNode } from "@sealane/wire/api";
import { describe, expect, it } from "vitest";
import { outputsOf } from "../../../../test/outputs-of.js";
import { OutputQueue } from "../../../base/outputs.js";
import { type InquireOutput, Inquiry, peersOf } from "./inquiry.js";

const OWN = NodeId.parse("a".repeat(64));
const B = NodeId.parse("b".repeat(64));
const C = NodeId.parse("c".repeat(64));
const D = NodeId.parse("d".repeat(64));

function node(id: NodeId, status: NetworkNode["status"], isGone = false): NetworkNode {
  return { id, status, ...(isGone ? { retiredCommitted: true } : {}), nodeAddress: "n:1", apiAddress: "n:2" };
}

describe("Inquiry", () => {
  it("asks after two election timeouts without a primary, and repeats it until there is one", () => {
    const inquiry = new Inquiry(OWN, 1_000, []);
    expect(inquiry.takeDue(100_000)).toBe(false);
    inquiry.handlePrimary(false, 100_000);
    inquiry.handlePrimary(false, 101_500); // the node campaigns, and there is still no primary
    expect([inquiry.takeDue(101_999), inquiry.takeDue(102_000), inquiry.takeDue(102_001)]).toEqual([
      false,
      true,
      false,
    ]);
    expect(inquiry.waitUntilMs).toBe(104_000);
    inquiry.handlePrimary(true, 103_000);
    expect(inquiry.takeDue(200_000)).toBe(false);
  });

  it("believes that this node was removed when a majority says that it may be switched off", () => {
    const inquiry = new Inquiry(OWN, 1_000, []);
    const members = [OWN, B, C];
    inquiry.handleNetwork(B, [node(OWN, "retired", true)]);
    inquiry.handleNetwork(C, [node(OWN, "retired"), node(B, "retired", true)]);
    inquiry.handleNetwork(D, [node(OWN, "retired", true)]); // this node does not know D
    expect(inquiry.wasRemoved(members, "trusted")).toBe(false);
    inquiry.handleNetwork(C, [node(OWN, "retired", true)]);
    expect(inquiry.wasRemoved(members, "trusted")).toBe(true);
  });

  it("believes one of two nodes only if its own log agrees", () => {
    const inquiry = new Inquiry(OWN, 1_000, []);
    expect(inquiry.wasRemoved([B], "retired")).toBe(false);
    inquiry.handleNetwork(B, [node(OWN, "retired", true)]);
    expect(inquiry.wasRemoved([OWN, B], "trusted")).toBe(false);
    expect(inquiry.wasRemoved([B], "retired")).toBe(true);
  });

  it("believes the nodes of its first answer until its own log says that it was trusted", () => {
    const first = [B, C, D].map((id) => node(id, "trusted"));
    const inquiry = new Inquiry(OWN, 1_000, [...first, node(OWN, "pending")]);
    expect(inquiry.wasRemoved([], undefined)).toBe(false);
    inquiry.handleNetwork(B, [node(OWN, "retired", true)]);
    // B founded the service, so the log begins with B alone.
    for (const recorded of [undefined, "pending"] as const) expect(inquiry.wasRemoved([B], recorded)).toBe(false);
    expect(inquiry.wasRemoved([B], "trusted")).toBe(true);
    inquiry.handleNetwork(C, [node(OWN, "retired", true)]);
    expect(inquiry.wasRemoved([], undefined)).toBe(true);
  });

  it("says once who told it of its removal, when they were too few", () => {
    const inquiry = new Inquiry(OWN, 1_000, []);
    const doubt = () => {
      const outputs = new OutputQueue<InquireOutput>(true);
      inquiry.ask([], outputs);
      return [...outputsOf(outputs)].flatMap((output) => fieldsOf(fieldsOf(output).event).by ?? []);
    };
    expect(doubt()).toEqual([]);
    inquiry.handleNetwork(D, [node(OWN, "retired", true)]);
    inquiry.handleNetwork(B, [node(OWN, "retired", true)]);
    expect([doubt(), doubt()]).toEqual([[B, D], []]);
  });

  it("names the nodes that take part, and never again one that was removed", () => {
    const inquiry = new Inquiry(OWN, 1_000, [node(B, "pending")]);
    expect(inquiry.told).toEqual([]);
    inquiry.handleNetwork(C, [node(B, "trusted")]);
    expect(inquiry.told).toEqual([node(B, "trusted")]);
    inquiry.handleNetwork(C, [node(B, "retired")]);
    expect(inquiry.told).toEqual([node(B, "retired")]); // the service still needs it
    inquiry.handleNetwork(C, [node(B, "retired", true)]);
    inquiry.handleNetwork(C, [node(B, "trusted")]);
    expect(inquiry.told).toEqual([]);
  });
});

function record(status: NetworkNode["status"], over: Partial<NetworkNode> = {}): NetworkNode {
  return { id: NodeId.parse("a".repeat(64)), status, nodeAddress: "recorded:1", apiAddress: "recorded:2", ...over };
}

const told = record("trusted", { nodeAddress: "told:1" });

describe("peersOf", () => {
  it("uses the service's own record of a node if there is one", () => {
    expect(peersOf([record("trusted")], [told])).toEqual([record("trusted")]);
    expect(peersOf([record("retired")], [])).toEqual([record("retired")]);
  });

  it("uses what others said while the record is missing or from before the node was trusted", () => {
    expect(peersOf([], [told])).toEqual([told]);
    expect(peersOf([record("pending")], [told])).toEqual([told]);
    expect(peersOf([record("pending")], [])).toEqual([]);
  });

  it("leaves out a removed node, whatever others said", () => {
    expect(peersOf([record("retired", { retiredCommitted: true })], [told])).toEqual([]);
  });
});
