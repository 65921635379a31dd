/** `sealane status`: whether the service can commit writes, and one node's view of it. */
import type { Client } from "@sealane/client";
import {
  type Holding,
  missingText,
  type NetworkNode,
  type NetworkState,
  type NodeState,
  type PastState,
  parseUpgradeState,
  standingOf,
  type UpgradeState,
} from "@sealane/wire/api";
import {
  awaitsRepair,
  damageText,
  failingDiskText,
  lagText,
  repairAdvice,
  type Soundness,
  soundnessOf,
  unableToLead,
} from "@sealane/wire/internal";
import type { Command } from "commander";
import { ACCESS_TEXTS, type Access, askAccess } from "../access-texts.js";
import { CliError } from "../cli-error.js";
import type { Io } from "../io.js";
import type { Lateness } from "../late-nodes.js";
import { askLedgerTime, warnOfLedgerTime } from "../ledger-time.js";
import { askPast, holdingText, lacksOldestEntries, lastRepairText, pastText } from "../past.js";
import { backupOf, backupText, type KeptBackup } from "../served-log/kept-backup.js";
import { addCommand } from "./command.js";
import { addServiceOptions, type ServiceOptions, withService } from "./service-options.js";

/** The primary answers this request from its memory. */
const UPGRADE_TIMEOUT_MS = 3_000;
const NOT_HEALTHY = "the service is not healthy. The first lines of its status say why";

export function addStatus(program: Command, io: Io): void {
  const command = addCommand(program, "status", {
    summary: "show whether the service works, and its nodes",
    description:
      "Show whether the service can commit writes, the state of one node, its connections, and all nodes that it knows. The list includes " +
      "nodes that ask to join. A node is lagging if it lacks an entry that was committed two seconds ago. The exit code is 1 if the " +
      "service cannot commit, if it has no node to spare that keeps up and can lead, if a node has a damaged file or may have lost " +
      "entries, if no node has the oldest entries, or if the backup of a served log fails. Scripts should read --json.",
    example: "status --url https://127.0.0.1:8002 --service-cert service.pem",
  }).option(
    "--json",
    'print {"ok": …, "node": …, "network": …, "upgrade": …, "past": …, "late": …, "time": …, "fingerprint": …} as one JSON line. Then "ok" takes the place of the exit code',
  );
  addServiceOptions(command).action(async (options: ServiceOptions) => {
    const { networkWithJoiners } = await import("../joining-nodes.js");
    const { askLateness } = await import("../late-nodes.js");
    const seen = await withService(options, async (client, service) => {
      const { pem } = service;
      // The node of a folder may have started only for this command. A read waits until it leads.
      if (options.dataDir !== undefined) await upgradeOf(client);
      const node = await client.state();
      // Such a node answers no other request.
      if (awaitsRepair(node)) return { node };
      const access = await askAccess(client);
      const network = await networkWithJoiners(client, service);
      const upgrade = standingOf(node).canCommit ? await upgradeOf(client) : undefined;
      const past = await askPast(client, service, node);
      const lateness = await askLateness(client, service, node, past);
      const backup = upgrade && options.dataDir === undefined ? await backupOf(client) : undefined;
      return { node, network, upgrade, past, lateness, backup, access, time: await askLedgerTime(client), pem };
    });
    if (seen.network === undefined) {
      if (options.json === true) {
        await io.printLine(JSON.stringify({ ok: false, node: seen.node }));
        return;
      }
      await io.printLine(lineOf("service", standingOf(seen.node).reason));
      await io.printLine(lineOf("damaged", `${seen.node.nodeId} cannot take part yet. ${repairAdvice(false)}`));
      throw new CliError(NOT_HEALTHY);
    }
    const { node, network, upgrade, past, lateness, backup, access, time, pem } = seen;
    const { endingCertificate, isCurrentService, NEW_SERVICE_KEY, serviceIdOf } = await import(
      "@sealane/console/wording"
    );
    const warning = isCurrentService(pem, network) ? endingCertificate(pem, Date.now()) : NEW_SERVICE_KEY;
    if (warning !== undefined) io.warnLine(`sealane: ${warning}.`);
    if (options.dataDir !== undefined)
      io.warnLine("sealane: this ledger is embedded, so nothing listens at its addresses.");
    warnOfLedgerTime(io, time?.aheadMs);
    const fingerprint = serviceIdOf(network.serviceCertificate);
    const ok = verdictOf(node, lateness, upgrade, past, backup).isHealthy;
    const { late } = lateness;
    // Programs poll the JSON while nodes are away, and take another exit code for no answer.
    if (options.json === true) {
      await io.printLine(JSON.stringify({ ok, node, network, upgrade, past, late, time, fingerprint, backup, access }));
      return;
    }
    for (const line of statusLines(node, network, upgrade, past, fingerprint, lateness, backup, access))
      await io.printLine(line);
    if (!ok) throw new CliError(NOT_HEALTHY);
  });
}

function verdictOf(
  node: NodeState,
  { best, late }: Lateness,
  upgrade: UpgradeState | undefined,
  past: PastState | undefined,
  backup: KeptBackup | undefined,
): Soundness {
  const soundness = soundnessOf(best, late, upgrade);
  if (upgrade?.application?.failure)
    return { ...soundness, isHealthy: false, reason: "refuses calls, because a migration has failed" };
  const troubles = [
    ...(nodesWithGaps(node, past).length > 0 ? ["A node may have lost entries"] : []),
    ...(past?.nodes.some(({ holds }) => holds?.damaged) ? ["A node has a damaged file"] : []),
    ...(past !== undefined && lacksOldestEntries(past) ? ["No node that answers has the oldest entries"] : []),
    ...(backup?.error === undefined ? [] : ["Its backup fails"]),
  ];
  const isHealthy = soundness.isHealthy && troubles.length === 0;
  return { ...soundness, isHealthy, reason: [soundness.reason, ...troubles].join(". ") };
}

/** The asked node knows best about itself, also while it has no primary to report to. */
function nodesWithGaps({ nodeId, gap }: NodeState, past: PastState | undefined): readonly string[] {
  const others = past?.nodes.filter(({ id, holds }) => id !== nodeId && holds?.gap) ?? [];
  return [...(gap ? [nodeId] : []), ...others.map(({ id }) => id)];
}

/** @returns undefined when the primary does not answer, or runs release 0.1.0. */
async function upgradeOf(client: Client): Promise<UpgradeState | undefined> {
  const { ClientError } = await import("@sealane/client");
  try {
    return parseUpgradeState(await client.call("GET /node/upgrade", { timeoutMs: UPGRADE_TIMEOUT_MS }));
  } catch (error) {
    if (error instanceof ClientError) return undefined;
    throw error;
  }
}

/**
 * The text that people read. Programs use `--json`.
 * @param upgrade - Undefined when the primary does not say it.
 */
export function statusLines(
  node: NodeState,
  network: NetworkState,
  upgrade: UpgradeState | undefined,
  past?: PastState,
  fingerprint?: string,
  lateness: Lateness = { best: node, late: past?.late },
  backup?: KeptBackup,
  access?: Access,
): string[] {
  const { reason, missing } = verdictOf(node, lateness, upgrade, past, backup);
  const holdingRows = (label: string, textOf: (holds: Holding) => string | undefined) =>
    (past?.nodes ?? []).map(({ id, holds }): Row => {
      const text = holds === null ? undefined : textOf(holds);
      return [label, text && `${nameOf(id, network)} ${text}`];
    });
  const rows: Row[] = [
    ["service", reason],
    ["disk", DISK_TEXTS[node.disk ?? "ok"]],
    ...missing.map((node) => ["missing", missingText(node)] satisfies [string, string]),
    ...lateTexts(lateness).map((text) => ["lagging", text] satisfies [string, string]),
    ...stuckNodes(lateness).map((id) => rowOf("stuck", id, network)),
    ...nodesWithGaps(node, past).map((id) => rowOf("gap", id, network)),
    ...unableToLead(upgrade).map((id) => rowOf("unfit", id, network)),
    ...holdingRows("damaged", (holds) => damageText(holds, past?.nodes.length === 1)),
    ...holdingRows("bad disk", (holds) => failingDiskText(holds, Date.now())),
    ["backup", backup && backupText(backup)],
    ["access", access && ACCESS_TEXTS[access]],
    ["node", node.nodeId],
    ["phase", node.phase],
    ["role", `${node.role} in view ${node.view}`],
    ["last", `${node.lastSeqno}`],
    ["committed", node.committed],
    ["primary", network.primary ?? "unknown"],
    ["primary api", network.primaryApi ?? "unknown"],
    ["snapshot", snapshotText(node.snapshots)],
    ["history", pastText(past)],
    ...holdingRows("repair", lastRepairText),
    ["formats", formatsText(upgrade)],
    ["migrations", migrationsText(upgrade)],
    ["members", `${network.members.length}`],
    ["fingerprint", fingerprint],
    ["up", seconds(node.uptimeMs)],
  ];
  const releases = new Map(upgrade?.nodes.map(({ id, release }) => [id, release?.release ?? "unknown"]));
  const nodes = network.nodes.map((node) => {
    const release = releases.get(node.id);
    const where = `node ${node.nodeAddress}  api ${node.apiAddress}`;
    const holds = past?.nodes.find(({ id }) => id === node.id)?.holds ?? undefined;
    const more = [release && `release ${release}`, holds && holdingText(holds)].filter((part) => part !== undefined);
    return `  ${node.id}  ${statusText(node).padEnd(8)} ${[where, ...more].join("  ")}`;
  });
  const silent = new Set(standingOf(node).missing.map(({ id }) => id));
  const channels = node.channels.map((channel) => `  ${channel.peer}  ${channelText(channel, silent)}`);
  return [
    ...rows.flatMap(([label, text]) => (text === undefined ? [] : lineOf(label, text))),
    "nodes:",
    ...nodes,
    "channels:",
    ...(channels.length > 0 ? channels : ["  none"]),
  ];
}

/** A row without a text is left out. */
type Row = readonly [label: string, text: string | undefined];

function lineOf(label: string, text: string): string {
  return `${`${label}:`.padEnd(13)}${text}`;
}

function lateTexts({ best, late }: Lateness): string[] {
  if (late === undefined)
    return standingOf(best).canCommit ? ["unknown, because not all nodes answer at their addresses"] : [];
  const { missing } = standingOf(best);
  return late.map((lag) => {
    const isSilent = missing.some(({ id }) => id === lag.id);
    const { nodeAddress = "an unknown address", spare } = best.nodes.find(({ id }) => id === lag.id) ?? {};
    return `${lag.id} at ${nodeAddress}${spare ? ", a spare," : ""} ${lagText(lag, isSilent)}`;
  });
}

/** The nodes for which writes wait, unless another row names them. */
function stuckNodes({ best, late = [] }: Lateness): readonly string[] {
  const named = [...standingOf(best).missing, ...late];
  return best.waitsFor?.filter((id) => !named.some((node) => node.id === id)) ?? [];
}

const TROUBLE_TEXTS = {
  stuck: "confirms no new entries. Look at its log and its disk",
  gap: "may have lost entries, and gets them from the primary. Keep all other nodes running until then",
  unfit: "cannot lead. Start it with the application of the service (--app)",
} as const;

function rowOf(trouble: keyof typeof TROUBLE_TEXTS, id: string, network: NetworkState): Row {
  return [trouble, `${nameOf(id, network)} ${TROUBLE_TEXTS[trouble]}`];
}

function nameOf(id: string, { nodes }: NetworkState): string {
  return `${id} at ${nodes.find((node) => node.id === id)?.nodeAddress ?? "an unknown address"}`;
}

const DISK_TEXTS = {
  ok: undefined,
  low: "nearly full: this node takes no writes from clients",
  full: "full: this node stores nothing until there is room",
} as const;

/** Which formats the service uses, and what it waits for before it uses newer ones. */
function formatsText(upgrade: UpgradeState | undefined): string {
  if (upgrade === undefined) return "unknown";
  const { formats, next } = upgrade;
  if (next === null) return `${formats}`;
  const { waitsFor, inMs } = next;
  const when =
    waitsFor.length === 0
      ? `follow in ${seconds(inMs)}, and then no node can go back to an earlier release`
      : `wait until these nodes are upgraded: ${waitsFor.join(", ")}`;
  return `${formats}; formats ${next.formats} ${when}`;
}

function migrationsText(upgrade: UpgradeState | undefined): string | undefined {
  const { migrations = 0, current = null, failure = null } = upgrade?.application ?? {};
  if (migrations === 0 && current === null) return undefined;
  const next = current === null ? "" : `; "${current}" ${failure === null ? "runs" : `has failed: ${failure}`}`;
  return `${migrations} done${next}`;
}

/** A removed node is retiring as long as the service may still need it. */
function statusText({ status, spare, retiredCommitted }: NetworkNode): string {
  if (spare) return "spare";
  return status === "retired" && retiredCommitted !== true ? "retiring" : status;
}

function channelText(
  { peer, state, open, version, sent, received, silentMs, lastError }: NodeState["channels"][number],
  silent: ReadonlySet<string>,
): string {
  const parts = [`${sent} sent`, `${received} received`];
  if (!silent.has(peer)) parts.unshift(open ? `open (${state})` : state);
  else parts.unshift(silentMs === null ? "NOT CONNECTED, no answer yet" : `NOT CONNECTED for ${seconds(silentMs)}`);
  if (open && !silent.has(peer)) parts.push(version === 3 ? "post-quantum" : "not post-quantum");
  // When two nodes call each other at once, one of them refuses.
  if (lastError !== null && lastError !== "collision") parts.push(`last refused: ${lastError}`);
  return parts.join(", ");
}

function snapshotText({ last, problem }: NodeState["snapshots"]): string {
  return `${last === 0 ? "none yet" : `at ${last}`}${problem === null ? "" : `; the last attempt failed: ${problem}`}`;
}

function seconds(ms: number): string {
  return `${Math.floor(ms / 1000)} s`;
}
