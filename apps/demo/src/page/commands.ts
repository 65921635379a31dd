/**
 * The equivalents of the page's buttons for a terminal and for a program. They work as they are, in
 * the folder of the repository, while the demo runs.
 */
import { safeText, shellWord } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import type { AttackName, NodeView } from "../server/feed.js";
import { seqnoOf } from "./format.js";
import { typescriptOf } from "./typed-value.js";

export interface Commands {
  readonly curl: string;
  readonly sealane: string;
  readonly typescript: string;
  /** The demo itself has acted, and the commands show the effect. */
  readonly showsEffect?: true;
}

/** Where the service can be reached. */
export interface CommandTarget {
  readonly certificateFile: string;
  readonly node: Pick<NodeView, "apiUrl" | "dataDir" | "pid" | "id">;
}

const SEALANE = "npx -y pnpm@12 sealane";
/** The service has one member. Its keys are beside the certificate. */
const MEMBER_KEY = "member0.private.pem";
const MEMBER_ENCRYPTION_KEY = "member0.encryption.private.pem";

export function writeCommands(target: CommandTarget, key: string, value: unknown): Commands {
  const { certificateFile, node } = target;
  const json = safeText(writeJson(value));
  const prefix = key.replace(/-1$/, ""); // the command adds the number of the line
  return {
    curl: lines(
      `curl --cacert ${shellWord(certificateFile)} -X PUT`,
      "-H 'content-type: application/json'",
      `-d ${shellWord(`{"value":${json}}`)}`,
      shellWord(`${node.apiUrl}/records/${encodeURIComponent(key)}`),
    ),
    sealane: lines(
      `printf '%s\\n' ${shellWord(json)} |`,
      `${SEALANE} append - --prefix=${shellWord(prefix)}`,
      serviceFlags(target),
    ),
    typescript: inClient(
      target,
      `const { txId } = await client.put(${literal(key)}, ${safeText(typescriptOf(value))});\nconsole.log(txId);`,
    ),
  };
}

export function joinCommands(target: CommandTarget): Commands {
  const { certificateFile, node } = target;
  const memberKey = besideCertificate(target, MEMBER_KEY);
  return {
    curl: curlOf(target, "/node/network"),
    sealane: lines(`${SEALANE} trust ${node.id}`, `--member-key ${shellWord(memberKey)}`, serviceFlags(target)),
    typescript: `import { readFile } from "node:fs/promises";
import { startNode } from "@sealane/node";

const serviceCertificate = await readFile(${literal(certificateFile)}, "utf8");
const service = { type: "join", url: "${node.apiUrl}", serviceCertificate } as const;
const node = await startNode({ dataDir: "data/another", service });
console.log(\`Let me in: sealane trust \${node.nodeId}\`);
await node.ready;`,
  };
}

/** @param target - Another node, which notices the loss. The same one if no other runs. */
export function killCommands(target: CommandTarget, pid: CommandTarget["node"]["pid"]): Commands {
  const then = (command: string) => (target.node.pid === pid ? `kill -9 ${pid}` : `kill -9 ${pid}\n${command}`);
  const { curl, sealane } = effectCommands(target);
  return { curl: then(curl), sealane: then(sealane), typescript: `process.kill(${pid}, "SIGKILL");` };
}

export function proofCommands(target: CommandTarget, txId: string): Commands {
  const { certificateFile, node } = target;
  const certificate = shellWord(certificateFile);
  return {
    curl: curlOf(target, `/tx/${txId}/receipt`),
    sealane: lines(
      `${SEALANE} receipt get ${node.apiUrl} ${txId}`,
      `--service-cert ${certificate} > /tmp/receipt.json &&`,
      `${SEALANE} verify /tmp/receipt.json --service-cert ${certificate}`,
    ),
    typescript: inClient(
      target,
      `const { facts } = await client.receipt("${txId}"); // fails unless the receipt proves it\nconsole.log(facts);`,
    ),
  };
}

export function auditorCommands(target: CommandTarget, key: string, txId: string): Commands {
  const certificate = shellWord(target.certificateFile);
  const path = `/records/${encodeURIComponent(key)}/history?proof=true&at=${txId}`;
  return {
    curl: curlOf(target, path),
    sealane: lines(
      `${SEALANE} proof get --at ${txId}`,
      serviceFlags(target),
      `-- ${shellWord(key)} > /tmp/proof.json &&`,
      `${SEALANE} verify /tmp/proof.json --service-cert ${certificate}`,
    ),
    typescript: inClient(
      target,
      `const { facts } = await client.proof(${literal(key)}, { at: "${txId}" });\nconsole.log(facts.change);`,
    ),
  };
}

/**
 * Nodes decrypt an entry with the secret of the ledger, and members can recover this secret. A
 * client has no key, so it gets the public part and the size of the rest.
 */
export function decryptCommands(target: CommandTarget, txId: string): Commands {
  const ledger = shellWord(target.node.dataDir);
  const memberKey = shellWord(besideCertificate(target, MEMBER_ENCRYPTION_KEY));
  const seqno = seqnoOf(txId);
  return {
    curl: curlOf(target, `/tx/${txId}/entry`),
    sealane: [
      lines(
        `${SEALANE} ledger recover-secrets ${ledger}`,
        `--encryption-key ${memberKey}`,
        "--out /tmp/ledger-secrets.json",
      ),
      lines(`${SEALANE} ledger show ${ledger}`, `--from ${seqno} --to ${seqno}`, "--secrets /tmp/ledger-secrets.json"),
      "rm /tmp/ledger-secrets.json",
    ].join("\n"),
    typescript: inClient(
      target,
      `const { publicMaps, privateBytes } = await client.entry("${txId}");\nconsole.log(publicMaps, privateBytes);`,
    ),
  };
}

/** Asks a node for the effect of what the demo has done to it or to the network. */
export function effectCommands(target: CommandTarget): Commands {
  return {
    curl: curlOf(target, "/node/state"),
    sealane: lines(`${SEALANE} status`, serviceFlags(target)),
    typescript: inClient(target, "console.log(await client.state());"),
    showsEffect: true,
  };
}

export function repairCommands(target: CommandTarget): Commands {
  const typescript = inClient(target, 'console.log(JSON.stringify(await client.call("GET /node/past")));');
  return { ...effectCommands(target), curl: curlOf(target, "/node/past"), typescript };
}

export function attackCommands(target: CommandTarget, attack: AttackName): Commands {
  const commands = effectCommands(target);
  return attack === "ledger" || attack === "disk" ? { ...commands, sealane: verifyLedger(target) } : commands;
}

/** An entry is as unreadable for a client, and in the files, as on the wire. */
export function wireCommands(target: CommandTarget, txId: string): Commands {
  return { ...decryptCommands(target, txId), sealane: lines(`${SEALANE} ledger show`, shellWord(target.node.dataDir)) };
}

export function ledgerCommands(target: CommandTarget, txId: string): Commands {
  return { ...proofCommands(target, txId), sealane: verifyLedger(target) };
}

function verifyLedger({ node, certificateFile }: CommandTarget): string {
  return lines(`${SEALANE} ledger verify`, shellWord(node.dataDir), `--service-cert ${shellWord(certificateFile)}`);
}

function besideCertificate({ certificateFile }: CommandTarget, name: string): string {
  return certificateFile.replace(/service\.pem$/, name);
}

function serviceFlags({ certificateFile, node }: CommandTarget): string {
  return lines(`--url ${node.apiUrl}`, `--service-cert ${shellWord(certificateFile)}`);
}

function curlOf({ certificateFile, node }: CommandTarget, path: string): string {
  return lines(`curl --cacert ${shellWord(certificateFile)}`, shellWord(node.apiUrl + path));
}

function inClient({ certificateFile, node }: CommandTarget, work: string): string {
  return `import { readFile } from "node:fs/promises";
import { connect } from "@sealane/client";

const serviceCertificate = await readFile(${literal(certificateFile)}, "utf8");
const client = connect({ urls: ["${node.apiUrl}"], serviceCertificate });
${work}
client.close();`;
}

/** One command over several lines. */
function lines(...parts: readonly string[]): string {
  return parts.join(" \\\n  ");
}

/** JSON, which is TypeScript too. */
function literal(value: unknown): string {
  return safeText(JSON.stringify(value));
}
