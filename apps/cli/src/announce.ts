/** What a node prints when it has started, and what its operator must do next. */

import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Kept } from "@sealane/embedded/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { RunningNode } from "@sealane/node";
import { servesLog, settingOf } from "@sealane/node/internal";
import { AWAITS_REPAIR, awaitsRepair, isSetting, repairAdvice } from "@sealane/wire/internal";
import { ACCESS_TEXTS } from "./access-texts.js";
import { moduleOf } from "./app.js";
import type { NodeFlags } from "./commands/node-checks.js";
import type { Io } from "./io.js";
import { keptRows } from "./served-log/kept-rows.js";
import { memberFlags } from "./served-log/member-flags.js";
import { firstWriteLines, growthLines, keyLines, logFacts } from "./served-log/next-steps.js";
import { shell } from "./shell.js";

interface Beginning extends Readonly<Record<"resumed" | "isFirst" | "isRecovery" | "hadSetting", boolean>> {
  /** Undefined if the node has no keeper, or does not know them yet. */
  readonly settings: Kept | undefined;
}

/** Prints the node's addresses and files, for a person or as one JSON line. */
export async function announce(
  io: Io,
  flags: NodeFlags,
  node: RunningNode,
  monitorUrl: string | undefined,
  { resumed, isFirst, isRecovery, hadSetting, settings }: Beginning,
): Promise<void> {
  const dataDir = resolve(flags.dataDir);
  const serviceCertificate = join(dataDir, NODE_FILES.service);
  const log = servesLog(node) ? logFacts(node, dataDir) : undefined;
  const kept = log && settings;
  const memberKey = [NODE_FILES.memberKey, NODE_FILES.recoveryKey].map((name) => join(dataDir, name)).find(existsSync);
  const { phase } = node.state();
  const { access } = node;
  const facts = {
    nodeId: node.nodeId,
    phase,
    resumed,
    apiUrl: node.apiUrl,
    nodeAddress: node.nodeAddress,
    webAddress: node.webAddress ?? null,
    monitorUrl: monitorUrl ?? null,
    dataDir,
    serviceCertificate,
    memberKey: memberKey ?? null,
    pid: process.pid,
    access,
    ...log,
    ...kept,
  };
  if (flags.json === true) {
    await io.printLine(JSON.stringify(facts));
    return;
  }
  const rows: [label: string, text: string][] = [
    ["node", `${node.nodeId}${resumed ? (flags.attestation ? " (new)" : " (continues)") : ""}`],
    ["clients", node.apiUrl],
    ["nodes", node.nodeAddress],
    ...(node.webAddress === undefined ? [] : [["web pages", node.webAddress] satisfies [string, string]]),
    ...(monitorUrl === undefined ? [] : [["monitoring", monitorUrl] satisfies [string, string]]),
    ["data", dataDir],
    ["service certificate", serviceCertificate],
    ...(memberKey === undefined ? [] : [["member key", memberKey] satisfies [string, string]]),
    ...(log === undefined ? [] : [["fingerprint", settingOf(node).fingerprint] satisfies [string, string]]),
    ...(kept === undefined ? [] : keptRows(kept)),
    ...(access === undefined ? [] : [["access", ACCESS_TEXTS[access]] satisfies [string, string]]),
  ];
  for (const [label, text] of rows) await io.printLine(`${`${label}:`.padEnd(21)}${text}`);
  if (log !== undefined && phase !== "pending" && access !== "closing") {
    // The other nodes never had the first key, so only a node that is alone says how to get one.
    const isAlone = node.state().nodes.length === 1;
    const ofKey = isAlone || log.settingFile !== null ? await keyLines(log, io.stdoutIsTerminal && !hadSetting) : [];
    for (const line of [
      "",
      ...(isFirst ? [`${dataDir} had no ledger, so this is a new log.`] : []),
      ...ofKey,
      ...(isFirst ? firstWriteLines(log) : []),
      ...growthLines(node, flags.dataDir),
    ])
      await io.printLine(line);
  } else if (isFirst) {
    await io.printLine("");
    await io.printLine("The node runs until you press Ctrl-C. Try it in another terminal:");
    for (const line of firstCommands(flags, node.apiUrl, serviceCertificate, memberKey))
      await io.printLine(`  ${line}`);
  }
  if (phase === "pending") {
    await io.printLine("");
    for (const line of waitingLines(flags, node, { resumed, isRecovery })) await io.printLine(line);
    const isReady = await node.ready.then(
      () => true,
      () => false, // it stopped before that
    );
    if (isReady) await io.printLine("The node takes part in the service now.");
    const later = isReady && access === undefined ? node.access : undefined;
    if (later !== undefined) await io.printLine(`The service is ${ACCESS_TEXTS[later]}.`);
    for (const line of isReady && servesLog(node) ? growthLines(node, flags.dataDir) : []) await io.printLine(line);
  }
}

function firstCommands({ app }: NodeFlags, url: string, certificate: string, memberKey = "MEMBER_KEY.pem"): string[] {
  // The versions of PowerShell differ in what they make of a quote within an argument.
  const value = shell.name === "PowerShell" ? "42" : shell.word('{"name":"Vega"}');
  const variables = shell.setVariables({ SEALANE_URL: url, SEALANE_SERVICE_CERT: certificate });
  if (moduleOf(app) !== undefined) return [...variables, `sealane status --member-key ${shell.word(memberKey)}`];
  return [...variables, `sealane put ship-1 ${value}`, "sealane get ship-1"];
}

function waitingLines(
  { dataDir, url, attestation }: NodeFlags,
  node: RunningNode,
  { resumed, isRecovery }: Readonly<Record<"resumed" | "isRecovery", boolean>>,
): string[] {
  if (awaitsRepair(node.state())) return [`This node ${AWAITS_REPAIR}.`, `${repairAdvice(false)}.`];
  if (isRecovery)
    return ["This node waits for the shares of the members. Each of them runs:", `  ${shareCommand(node)}`];
  const trust = `  ${trustCommand(node, join(resolve(dataDir), NODE_FILES.service), url)}`;
  if (!resumed || attestation === undefined) {
    return ["This node waits until a member of the service trusts it. Run in another terminal:", trust];
  }
  return [
    "This node has new keys, and asks for its old place. Unless the members allow returns, they run:",
    trust,
    "If most of the nodes have stopped, nobody can let it in. Then run `sealane recover` on one of them.",
  ];
}

export function shareCommand({ apiUrl }: RunningNode): string {
  const keys = "--service-cert OLD_SERVICE.pem --member-key MEMBER_KEY.pem --encryption-key ENCRYPTION_KEY.pem";
  return `sealane attestation give-share --url ${shell.word(apiUrl)} --attested POLICY.json --contains RECEIPT.json ${keys}`;
}

/** The command with which a member trusts this node. */
export function trustCommand(
  { nodeId }: RunningNode,
  serviceCertificate: string = NODE_FILES.service,
  url?: string,
): string {
  if (url !== undefined && isSetting(url)) return `sealane trust ${nodeId} ${memberFlags(url)}`;
  const service = `--service-cert ${shell.word(serviceCertificate)} --url ${url === undefined ? "https://…" : shell.word(url)}`;
  return `sealane trust ${nodeId} --member-key MEMBER_KEY.pem ${service}`;
}
