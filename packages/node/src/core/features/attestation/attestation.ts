/**
 * Shows what the nodes of an attested service run, and what its members allow. It also lets nodes
 * return. In another service its routes say that there is nothing to show.
 */

import type { Quote } from "@sealane/attestation/policy";
import type { Reader } from "@sealane/kv";
import type { AttestationState, RemedyState, UpgradeState } from "@sealane/wire/api";
import { RequestError } from "../../../base/errors.js";
import type { Feature } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { type NodeInfo, nodeInfos, type RecordedNode } from "../../state/tables.js";
import type { Membership } from "../membership/membership.js";
import { JoinerQuotes } from "./joiner-quotes.js";
import { returns } from "./returns.js";
import { modeIn, policyIn, ruleActions } from "./rules.js";

export function attestation(parts: NodeParts, membership: Membership, upgrade: () => UpgradeState): Feature {
  const { config, log } = parts;
  const { id, attested } = config;
  const admit = new JoinerQuotes(config);
  /** Anyone may ask for the quotes, so the records are decoded only when they have changed. */
  let known: { readonly of: readonly RecordedNode[]; readonly quotes: readonly object[] } | undefined;
  const quotes = (): readonly object[] => {
    const { nodes } = log.state;
    if (attested === undefined) throw notAttested();
    if (known?.of === nodes) return known.quotes;
    const records = trustedIn(log.store.read("latest"), nodes);
    known = { of: nodes, quotes: records.flatMap(([id, { quote_info }]) => (quote_info ? shown(id, quote_info) : [])) };
    return known.quotes;
  };
  return {
    routes: {
      "GET /node/quotes": { type: "local", run: () => ({ quotes: quotes() }) },
      "GET /node/quotes/self": {
        type: "local",
        run() {
          if (attested === undefined) throw notAttested();
          // Anybody could found a service elsewhere, keep its key, and let attested nodes join it.
          const hasMadeKey = config.start.type === "new" || config.start.type === "recover";
          return { ...shown(id, attested.quote), ...(hasMadeKey && { made_service: config.service.id }) };
        },
      },
      "GET /governance/attestation": { type: "read", run: (committed) => stateIn(committed, log.state.nodes) },
      // Clients of 0.3.0 refuse a new field in the answer above.
      "GET /governance/remedies": { type: "read", run: remediesIn },
    },
    actions: ruleActions(() => upgrade().nodes),
    admit,
    duties: attested ? [returns(parts, membership, admit)] : [],
  };
}

function stateIn(reader: Reader, nodes: readonly RecordedNode[]): AttestationState {
  const mode = modeIn(reader);
  if (mode === undefined) throw notAttested();
  const { format, measurements, hostData, minimumTcbs } = policyIn(reader, mode.format);
  return {
    format,
    measurements,
    hostData,
    firmware: Object.entries(minimumTcbs).map(([cpuid, tcb]) => ({ cpuid, tcb })),
    returns: mode.returns === true,
    nodes: trustedIn(reader, nodes).flatMap(([id, { claims }]) => (claims ? { id, ...claims } : [])),
  };
}

function remediesIn(reader: Reader): RemedyState {
  const mode = modeIn(reader);
  if (mode === undefined) throw notAttested();
  return { demanded: policyIn(reader, mode.format).remedies ?? [] };
}

function trustedIn(reader: Reader, nodes: readonly RecordedNode[]): (readonly [RecordedNode["id"], NodeInfo])[] {
  return nodes.flatMap(({ id, status }) => {
    const info = status === "trusted" ? reader.map(nodeInfos).get(id) : undefined;
    return info === undefined ? [] : [[id, info] as const];
  });
}

/** A quote as CCF's clients read it. */
function shown(id: string, { format, quote, endorsements }: Quote): object {
  return { node_id: id, format, raw: quote, endorsements };
}

function notAttested(): RequestError {
  return new RequestError("not-found", "This service is not attested, so its nodes have no quotes.");
}
