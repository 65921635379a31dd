/** What the operator of a node that has just started should know or change. */
import { curveOf } from "@sealane/console/wording";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { Logger } from "@sealane/monitor";
import type { NodeOptions, RunningNode } from "@sealane/node";
import { servesLog } from "@sealane/node/internal";
import { parseAddress } from "@sealane/wire";
import { awaitsRepair } from "@sealane/wire/internal";
import { trustCommand } from "../announce.js";
import { gatherOwnerKeys } from "../served-log/owner-keys.js";
import type { NodeFlags } from "./node-checks.js";

export async function warnOfNode(
  logger: Logger,
  flags: NodeFlags,
  node: RunningNode,
  { beginning, resumed }: { readonly beginning: NodeOptions["service"]; readonly resumed: boolean },
): Promise<void> {
  node.retired.then(
    () => logger.warn({ event: "removed" }, `the service has removed node ${node.nodeId}. You can stop it now.`),
    () => undefined, // it stopped before it was removed
  );
  for (const unused of resumed ? unusedOptions(flags, beginning, node) : []) {
    logger.warn({ event: "unused-option" }, `the node in ${flags.dataDir} continues and does not use ${unused}.`);
  }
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

/** Says which options a node that continues cannot follow, and why. */
function unusedOptions(flags: NodeFlags, beginning: NodeOptions["service"], node: RunningNode): string[] {
  const unused: string[] = [];
  if (beginning.type === "new") {
    const { members = [], recoveryThreshold, curve } = beginning;
    const founding = [
      ...(members.length > 0 ? ["--member-cert"] : []),
      ...(members.some((member) => typeof member !== "string") ? ["--member-encryption-key"] : []),
      ...(recoveryThreshold === undefined ? [] : ["--recovery-threshold"]),
    ];
    if (founding.length > 0) unused.push(`${founding.join(", ")}: only a vote changes that. See "sealane member"`);
    const actual = node.serviceCertificate === undefined ? curve : curveOf(node.serviceCertificate);
    if (curve !== undefined && curve !== actual) unused.push(`--curve: its service keeps the curve ${actual}`);
  }
  if (beginning.type === "join" && beginning.from === "beginning" && !waitsForMembers(node)) {
    unused.push("--from-beginning: it keeps the ledger that it has");
  }
  for (const [name, address, published] of [
    ["node", node.nodeAddress, flags.publishedNode],
    ["api", node.apiUrl.replace("https://", ""), flags.publishedApi],
  ] as const) {
    if (flags[name]?.port !== 0 || published !== undefined || flags[name].host === parseAddress(address).host) continue;
    unused.push(`the host of --${name}: with port 0 it stays at ${address}. Give a port to move it`);
  }
  return unused;
}
