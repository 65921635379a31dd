/**
 * An attested node loses its keys when it stops, and comes back as a new node. If the members allow
 * it, the primary gives that node the old place without a vote (docs/spec/attestation.md).
 *
 * Anybody can run an allowed program on a processor of their own, and claim an address. So the new
 * node must run on the same chip as the old one, and gets a certificate only for the old host.
 */
import type { Reader, Store } from "@sealane/kv";
import { type NodeId, parseAddress, type WriteSet } from "@sealane/wire";
import { RequestError } from "../../../base/errors.js";
import type { Duty } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { isEndorsedFor } from "../../state/identity.js";
import { nodeInfos, type RecordedNode } from "../../state/tables.js";
import type { Membership } from "../membership/membership.js";
import { endorsedCertificate } from "../membership/node-records.js";
import type { JoinerQuotes } from "./joiner-quotes.js";
import { modeIn } from "./rules.js";

/** A joiner that has not asked for this many ms may have stopped again. It asks every 250 ms. */
const ASKED_MS_MAX = 1_000;

export function returns({ config, log }: NodeParts, membership: Membership, quotes: JoinerQuotes): Duty {
  let lookedMs = Number.NEGATIVE_INFINITY;

  function take(store: Store, timeOfDay: number, nowMs: number): WriteSet {
    if (nowMs - lookedMs < config.timing.heartbeatMs) return [];
    lookedMs = nowMs;
    const latest = store.read("latest");
    if (modeIn(latest)?.returns !== true) return [];
    for (const old of log.state.nodes) {
      const nodeId = old.status === "trusted" ? successorOf(latest, old, nowMs) : undefined;
      if (nodeId === undefined) continue;
      const type = latest.map(nodeInfos).get(old.id)?.spare || old.spare ? "trust-spare" : "trust-node";
      const tx = store.begin();
      try {
        const action = { type, nodeId, host: parseAddress(old.apiAddress).host } as const;
        membership.actions[type].prepare(tx, action, timeOfDay)();
        return tx.writeSet();
      } catch (error) {
        // A ballot would be refused too, mostly because the old node has not been silent for long.
        if (!(error instanceof RequestError)) throw error;
      }
    }
    return [];
  }

  function successorOf(latest: Reader, old: RecordedNode, nowMs: number): NodeId | undefined {
    const asking = membership.joiners.askingFor(old, nowMs - ASKED_MS_MAX);
    if (asking.length === 0) return undefined;
    const infos = latest.map(nodeInfos);
    const certificate = endorsedCertificate(latest, old.id);
    const { host } = parseAddress(old.apiAddress);
    if (certificate === undefined || !isEndorsedFor(config.suite, certificate, host)) return undefined;
    const chipId = infos.get(old.id)?.claims?.chipId;
    return asking.findLast((id) => {
      const claims = quotes.claimsOf(id);
      const isNew = (infos.get(id)?.status ?? "Pending") === "Pending";
      return isNew && claims?.format === "AMD_SEV_SNP_v1" && claims.chipId === chipId;
    });
  }

  return { take };
}
