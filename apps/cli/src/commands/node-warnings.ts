/** What the operator of a node that has just started should know or change. */
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { Logger } from "@sealane/monitor";
import type { RunningNode } from "@sealane/node";
import { servesLog } from "@sealane/node/internal";
import { awaitsRepair } from "@sealane/wire/internal";
import { ACCESS_TEXTS } from "../access-texts.js";
import { trustCommand } from "../announce.js";
import { gatherOwnerKeys } from "../served-log/owner-keys.js";
import type { NodeFlags } from "./node-checks.js";

export async function warnOfNode(logger: Logger, flags: NodeFlags, node: RunningNode): Promise<void> {
  node.retired.then(
    () => logger.warn({ event: "removed" }, `the service has removed node ${node.nodeId}. You can stop it now.`),
    () => undefined, // it stopped before it was removed
  );
  node.ready.then(
    () => node.access === "closing" && logger.warn({ event: "closing" }, `the service is ${ACCESS_TEXTS.closing}.`),
    () => undefined, // it stopped before it was ready
  );
  const isLog = servesLog(node);
  const ofKeys = isLog && flags.attestation === undefined && (await gatherOwnerKeys(flags.dataDir));
  if (ofKeys) logger.warn({ event: "owner-keys" }, ofKeys);
  const { unendorsedHost } = node;
  if (unendorsedHost !== undefined) {
    const what = `clients will refuse this node at its new host ${unendorsedHost} until a member trusts it again`;
    const how = isLog
      ? `If it is the only node, put ${NODE_FILES.recoveryKey} into its directory for one start. Otherwise run`
      : "Run";
    logger.warn({ event: "unendorsed", host: unendorsedHost }, `${what}. ${how}: ${trustCommand(node)}`);
  }
  if (flags.attestation === "snp" && flags.web !== undefined) {
    const what = "the host can know the key of --web, and then read what web pages send and get";
    logger.warn({ event: "web-key" }, `${what}. Use that port only for data that the host may see.`);
  }
  if (flags.attestation === "virtual") {
    logger.warn(
      { event: "virtual" },
      "this node has a virtual quote, which proves nothing. Its host can read all keys.",
    );
  }
  for (const warning of node.quoteWarnings ?? []) logger.warn({ event: "weak-quote" }, warning);
}

export function waitsForMembers(node: RunningNode): boolean {
  const state = node.state();
  return state.phase === "pending" && !awaitsRepair(state);
}
