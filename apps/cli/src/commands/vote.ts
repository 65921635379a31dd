/**
 * `sealane trust`, `remove`, `transfer`, `rotate-secret` and `rotate-service-key`: a member of the
 * consortium signs a ballot and casts it.
 */
import { type NodeId, parseAddress } from "@sealane/wire";
import type { Command } from "commander";
import { addVote } from "../governance/cast-vote.js";
import type { Io } from "../io.js";
import { nodeId } from "../values.js";
import { addCommand } from "./command.js";

const SHOWN_ID = "the node's id from `sealane status`";
const EXAMPLE_FLAGS = "--service-cert service.pem --member-key node0/member0.private.pem";

export function addVotes(program: Command, io: Io): void {
  const trust = addCommand(program, "trust", {
    summary: "vote to let a node in",
    description:
      "Vote to let in a node that asks to join. Its certificate will be valid for the host that `sealane status` shows, so check that host " +
      "first. Vote again when a trusted node has moved to another host. With --spare, the node counts for no majority until it takes the " +
      "place of a node that is silent for long.",
    example: `trust 3f…e1 ${EXAMPLE_FLAGS}`,
  })
    .argument("<node-id>", "the node's id, as `sealane join` printed it", nodeId)
    .option("--spare", "keep the node as a spare; without this, a spare counts again");
  addVote(io, trust, (node: NodeId, options: { readonly spare?: true }) => ({
    action: async (client, service) => {
      const { findNode } = await import("../joining-nodes.js");
      const { apiAddress } = await findNode(client, service, node);
      const type = options.spare ? "trust-spare" : "trust-node";
      return { type, nodeId: node, host: parseAddress(apiAddress).host };
    },
    outcome: (action) => {
      const host = "host" in action ? action.host : "";
      return options.spare ? `the node at the host ${host} is a spare` : `the node is trusted at the host ${host}`;
    },
  }));

  const remove = addCommand(program, "remove", {
    summary: "vote to remove a node for good",
    description:
      "Vote to remove a node. It cannot come back under the same id. Keep it running until `sealane status` shows it as retired, because the " +
      "service may need it until then.\n\n" +
      "The service refuses if no running majority would be left, or while no other node has this one's old entries. In the second " +
      "case the command waits as long as --timeout says. A silent node can always be removed, but keep its directory if the command warns.",
    example: `remove 3f…e1 ${EXAMPLE_FLAGS}`,
  }).argument("<node-id>", SHOWN_ID, nodeId);
  addVote(io, remove, (node: NodeId) => ({
    action: async () => ({ type: "remove-node", nodeId: node }),
    outcome: () => "the node is removed. Stop it when `sealane status` shows it as retired",
  }));

  const transfer = addCommand(program, "transfer", {
    summary: "vote to make a node the primary",
    description:
      "Vote to make a node the primary. The current primary hands over as soon as that node has all entries. Writes wait in the meantime. If " +
      "the node is not ready within an election timeout, the primary stays.",
    example: `transfer 3f…e1 ${EXAMPLE_FLAGS}`,
  }).argument("<node-id>", SHOWN_ID, nodeId);
  addVote(io, transfer, (node: NodeId) => ({
    action: async (client) => ({
      type: "transfer-primary",
      nodeId: node,
      view: (await client.network()).view,
    }),
    outcome: () => "the primary is handing over. `sealane status` shows when the new one is ready",
  }));

  const rotateSecret = addCommand(program, "rotate-secret", {
    summary: "vote for a new ledger secret",
    description:
      "Vote for a new secret to encrypt the ledger with. Earlier entries stay encrypted with the old secret.",
    example: `rotate-secret ${EXAMPLE_FLAGS}`,
  });
  addVote(io, rotateSecret, () => ({
    action: async (client) => ({
      type: "rotate-ledger-secret",
      current: (await client.network()).ledgerSecretSeqno,
    }),
    outcome: () => "the new secret encrypts all later entries",
  }));

  const rotateKey = addCommand(program, "rotate-service-key", {
    summary: "vote for a new service key",
    description:
      "Vote for a new service key and a new ledger secret. Do this after you removed a node whose machine is in other hands, because the old " +
      "keys are still there. Then give the new service.pem to all clients and members.",
    example: `rotate-service-key ${EXAMPLE_FLAGS}`,
  });
  addVote(io, rotateKey, () => ({
    action: async (_client, { pem }) => {
      const { serviceIdOf } = await import("@sealane/console/wording");
      return { type: "rotate-service-key", current: serviceIdOf(pem) };
    },
    outcome: () => "the service has a new key. Give the new service.pem from a node's directory to all clients",
  }));
}
