/** Says in words what an attested service allows, and what a ballot would change about it. */
import { describeTcb, isAtLeast, processorOfRemedy, productOf, warningsOf } from "@sealane/attestation/policy";
import { type Client, ClientError } from "@sealane/client";
import { serviceIdOf } from "@sealane/console/wording";
import { fieldsOf } from "@sealane/wire";
import { type AttestationState, type GovernanceAction, parseAttestationState } from "@sealane/wire/api";
import { CliError } from "../cli-error.js";
import type { Service } from "../connection.js";
import { findNode, untilFound } from "../joining-nodes.js";
import { isSpared, nodesWithout, type Remedies, remediesIn, remediesOfNodes } from "./remedies.js";

type RuleAction = Extract<GovernanceAction, { readonly rule: string }>;
type Node = AttestationState["nodes"][number];

/** What `attestation show` prints. */
interface ShownState extends AttestationState {
  /** The remedies that the members demand. */
  readonly remedies: readonly string[];
  readonly nodes: readonly (Node & { readonly remedies?: readonly string[] | undefined })[];
  readonly warnings: readonly string[];
}

export const NOT_ATTESTED = "this service is not attested. Only a new service can be";
const VIRTUAL = "virtual quotes, which prove nothing and only keep a wrong build out";

/** @returns undefined unless the service is attested. */
export async function attestationOf(client: Client): Promise<AttestationState | undefined> {
  try {
    return parseAttestationState(await client.call("GET /governance/attestation"));
  } catch (error) {
    if (error instanceof ClientError && error.code === "not-found") return undefined;
    throw error;
  }
}

/** Adds the remedies, and the warnings about what is allowed or still runs. */
export async function withRemedies(client: Client, state: AttestationState): Promise<ShownState> {
  const remedies = await remediesIn(client, state);
  const ofNodes = remediesOfNodes(remedies, state.firmware);
  const values = [...state.firmware, ...state.hostData.map((hostData) => ({ hostData })), ...state.nodes];
  return {
    ...state,
    remedies: remedies.demanded,
    nodes: state.nodes.map((node) => ({ ...node, remedies: ofNodes[node.id] })),
    warnings: [...new Set(values.flatMap(warningsOf))],
  };
}

/**
 * @param client - It must demand attested nodes. The word of any other node is worth nothing.
 * @returns the id of the node that answers if it has made the service key, or else null.
 */
export async function makerOfKey(client: Client, { pem }: Service): Promise<string | null> {
  const { node_id, made_service } = fieldsOf(await client.call("GET /node/quotes/self"));
  return made_service === serviceIdOf(pem) ? String(node_id) : null;
}

/** @param keyMadeIn - From `makerOfKey`, if the user has checked the node. */
export function stateLines(state: ShownState, keyMadeIn?: string | null): string[] {
  const { format, measurements, hostData, firmware, remedies, returns, nodes, warnings } = state;
  const origin = keyMadeIn ? `made in the node ${keyMadeIn}` : "not made in the node that answers";
  const isVirtual = format === "Insecure_Virtual";
  const used = (runs: (node: Node) => boolean): string => `(${nodes.filter(runs).length} of ${nodes.length} nodes)`;
  const rows: (readonly [label: string, text: string])[] = [
    ["attestation", isVirtual ? VIRTUAL : "AMD SEV-SNP"],
    ...(isVirtual ? [] : measurements).map(
      (each) => ["measurement", `${each} ${used((node) => node.measurement === each)}`] as const,
    ),
    ...hostData.map((each) => ["host data", `${each} ${used((node) => node.hostData === each)}`] as const),
    ...firmware.map(({ cpuid, tcb }) => ["firmware", `${cpuid}:${tcb}, ${levelText(cpuid, tcb)}`] as const),
    ...(isVirtual ? [] : [["remedies", `${listed(remedies)} demanded`] as const]),
    ["returns", returns ? "a node that has stopped takes its place again on the same chip" : "only by a vote"],
    ...(keyMadeIn === undefined ? [] : [["service key", origin] as const]),
    ...warnings.map((warning) => ["warning", warning] as const),
  ];
  return [
    ...rows.map(([label, text]) => `${`${label}:`.padEnd(13)}${text}`),
    "nodes:",
    ...nodes.map(({ id, measurement, hostData, cpuid, tcb, remedies: own }) =>
      isVirtual
        ? `  ${id}  host data ${hostData.slice(0, 12)}…`
        : `  ${id}  measurement ${measurement.slice(0, 12)}…  host data ${hostData.slice(0, 12)}…  firmware ${cpuid}:${tcb}  remedies ${own ? listed(own) : "unknown"}`,
    ),
  ];
}

/**
 * What follows from a ballot in an attested service, as lines of a preview.
 * @throws {CliError} for a rule that this service cannot have.
 */
export async function attestationEffects(
  client: Client,
  service: Service,
  action: GovernanceAction,
): Promise<string[]> {
  if (!("rule" in action || "host" in action)) return [];
  const state = await attestationOf(client);
  if ("rule" in action) {
    if (state === undefined) throw new CliError(NOT_ATTESTED);
    return ruleEffects(action, state, await remediesIn(client, state));
  }
  if (state === undefined) return [];
  const own = await untilFound(() => findNode(client, service, action.nodeId));
  const old = (await client.network()).nodes.find(
    ({ id, apiAddress }) =>
      id !== own.id && apiAddress === own.apiAddress && state.nodes.some((node) => node.id === id),
  );
  return old === undefined ? [] : [`removes:   the node ${old.id}, which had the same addresses`];
}

function ruleEffects({ type, rule }: RuleAction, state: AttestationState, remedies: Remedies): string[] {
  const [kind, value = "", level] = rule.split(/[=:]/);
  if (state.format === "Insecure_Virtual" && kind !== "host-data") {
    throw new CliError(`this service has ${VIRTUAL}. Its only rules are about host data`);
  }
  if (kind === "returns")
    return [`now:       ${state.returns ? "nodes return without a vote" : "each return needs a vote"}`];
  if (kind === "firmware") return firmwareEffects(value, level, state, remedies);
  if (kind === "without") return remedyEffects(type, rule.slice(kind.length + 1), state, remedies);
  const [field, allowed] =
    kind === "measurement" ? (["measurement", state.measurements] as const) : (["hostData", state.hostData] as const);
  const after = new Set(type === "allow" ? [...allowed, value] : allowed.filter((each) => each !== value));
  return [
    `allowed:   ${after.size} of this kind (now ${allowed.length})`,
    ...(after.size === 0 ? ["warning:   no node could join, so the service will refuse this change"] : []),
    ...(type === "allow" && field === "hostData" ? warningLines({ hostData: value }) : []),
    ...shutOut(type === "allow" ? [] : state.nodes.filter((node) => node[field] === value)),
  ];
}

/** @param level - Undefined if this kind of processor is to be refused. */
function firmwareEffects(
  cpuid: string,
  level: string | undefined,
  { firmware, nodes }: AttestationState,
  remedies: Remedies,
): string[] {
  const now = firmware.find((each) => each.cpuid === cpuid)?.tcb;
  const text = (tcb: string | undefined): string => (tcb === undefined ? "not allowed" : levelText(cpuid, tcb));
  const isLower = now !== undefined && level !== undefined && !isAtLeast(cpuid, level, now);
  // With `launch-tcb`, the new level also counts for the launch.
  const lacking = level === undefined ? [] : nodesWithout(remedies, [{ cpuid, tcb: level }]);
  const isBelow = ({ id, tcb = "" }: Node): boolean =>
    level === undefined || !isAtLeast(cpuid, tcb, level) || lacking.includes(id);
  return [
    `after:     ${text(level)}`,
    `now:       ${text(now)}`,
    ...(isLower ? ["warning:   this lets in older firmware than before"] : []),
    ...(level === undefined ? [] : warningLines({ cpuid })),
    ...(level !== undefined && isSpared(cpuid, remedies)
      ? ["warning:   the demanded mitigations are for other processors, and do not apply to this one"]
      : []),
    ...shutOut(nodes.filter((node) => node.cpuid === cpuid && isBelow(node))),
  ];
}

function remedyEffects(
  type: RuleAction["type"],
  remedy: string,
  { firmware, nodes }: AttestationState,
  remedies: Remedies,
): string[] {
  const cpuid = processorOfRemedy(remedy);
  const others = remedies.demanded.filter((each) => each !== remedy);
  const isDemanded = type === "disallow";
  const lines = [
    `after:     ${listed(isDemanded ? [...others, remedy].sort() : others)} demanded`,
    `now:       ${listed(remedies.demanded)} demanded`,
  ];
  if (!isDemanded) return lines;
  const lacking = nodesWithout({ ...remedies, demanded: [remedy] }, firmware);
  const isIdle = cpuid !== undefined && !firmware.some((each) => each.cpuid === cpuid);
  return [
    ...lines,
    ...(isIdle ? [`warning:   the processor ${cpuid} is not allowed, so this has no effect yet`] : []),
    ...shutOut(nodes.filter(({ id }) => lacking.includes(id))),
  ];
}

function warningLines(values: Parameters<typeof warningsOf>[0]): string[] {
  return warningsOf(values).map((warning) => `warning:   ${warning}`);
}

function listed(remedies: readonly string[]): string {
  return remedies.length === 0 ? "none" : remedies.join(", ");
}

function shutOut(nodes: readonly Node[]): string[] {
  return nodes.map(({ id }) => `warning:   the node ${id} stays until it stops, but cannot return as it is`);
}

function levelText(cpuid: string, tcb: string): string {
  return `${productOf(cpuid)} with at least ${describeTcb(cpuid, tcb)}`;
}
