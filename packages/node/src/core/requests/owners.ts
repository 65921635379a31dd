/**
 * Decides who may use the table of a log (docs/spec/witnesses.md §13). It has private keys, and it
 * says where the nodes write their backup. A thief of a node's key must not reach that. So a node
 * also proves that it has the first ledger secret.
 */
import { hex, type NodeId, utf8 } from "@sealane/wire";
import type { RoutedRequest } from "../../app/accept.js";
import { RequestError } from "../../base/errors.js";
import { nodeInfos } from "../state/tables.js";
import type { NodeParts } from "./node-parts.js";

export const OWNER_PROOF = "sealane-owner";

type Parts = Pick<NodeParts, "config" | "log">;

/** A false primary may see the proof of a backup. It fails without the key of that backup. */
export function ownerProof({ config, log }: Parts, id: NodeId): string {
  const first = log.state.secrets.current.list().reduce((a, b) => (a.from <= b.from ? a : b));
  return hex(config.suite.hmacSha256(first.key, utf8(`sealane owner ${id}`)));
}

/** @throws RequestError `forbidden`. */
export function requireOwner(parts: Parts, { node, headers }: RoutedRequest): void {
  const { config, log } = parts;
  if (config.isEmbedded === true) return;
  const isTrusted = node !== undefined && log.store.read("latest").map(nodeInfos).get(node)?.status === "Trusted";
  if (isTrusted && config.suite.equal(utf8(headers[OWNER_PROOF] ?? ""), utf8(ownerProof(parts, node)))) return;
  throw new RequestError("forbidden", "Only a node itself, or a program that has opened a folder, may ask this.");
}
