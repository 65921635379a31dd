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
export interface Place {
  readonly certificateFile: string;
  readonly node: Pick<NodeView, "apiUrl" | "dataDir" | "pid" | "id">;
}

const SEALANE = "npx -y pnpm@12 sealane";
/** The service has one member. Its keys are beside the certificate. */
const MEMBER_KEY = "member0.private.pem";
const MEMBER_ENCRYPTION_KEY = "member0.encryption.private.pem";

export function writeCommands(place: Place, key: string, value: unknown): Commands {
  const { certificateFile, node } = place;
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
      serviceFlags(place),
    ),
    typescript: inClient(
      place,
      `const { txId } = await client.put(${literal(key)}, ${safeText(typescriptOf(value))});\nconsole.log(txId);`,
    ),
  };
}

export function joinCommands(place: Place): Commands {
  const { certificateFile, node } = place;
  const memberKey = besideCertificate(place, MEMBER_KEY);
  return {
    curl: curlOf(place, "/node/network"),
    sealane: lines(`${SEALANE} trust ${node.id}`, `--member-key ${shellWord(memberKey)}`, serviceFlags(place)),
    typescript: `import { readFile } from "node:fs/promises";
import { startNode } from "@sealane/node";

const serviceCertificate = await readFile(${literal(certificateFile)}, "utf8");
const service = { type: "join", url: "${node.apiUrl}", serviceCertificate } as const;
const node = await startNode({ dataDir: "data/another", service });
console.log(\`Let me in: sealane trust \${node.nodeId}\`);
await node.ready;`,
  };
}

/** @param place - Another node, which notices the loss. The same one if no other runs. */
export function killCommands(place: Place, pid: Place["node"]["pid"]): Commands {
  const then = (command: string) => (place.node.pid === pid ? `kill -9 ${pid}` : `kill -9 ${pid}\n${command}`);
  const { curl, sealane } = effectCommands(place);
  return { curl: then(curl), sealane: then(sealane), typescript: `process.kill(${pid}, "SIGKILL");` };
}

export function proofCommands(place: Place, txId: string): Commands {
  const { certificateFile, node } = place;
  const certificate = shellWord(certificateFile);
  return {
    curl: curlOf(place, `/tx/${txId}/receipt`),
    sealane: lines(
      `${SEALANE} receipt get ${node.apiUrl} ${txId}`,
      `--service-cert ${certificate} > /tmp/receipt.json &&`,
      `${SEALANE} receipt verify /tmp/receipt.json --service-cert ${certificate}`,
    ),
    typescript: inClient(
      place,
      `const { facts } = await client.receipt("${txId}"); // fails unless the receipt proves it\nconsole.log(facts);`,
    ),
  };
}

export function auditorCommands(place: Place, key: string, txId: string): Commands {
  const certificate = shellWord(place.certificateFile);
  const path = `/records/${encodeURIComponent(key)}/history?proof=true&at=${txId}`;
  return {
    curl: curlOf(place, path),
    sealane: lines(
      `${SEALANE} proof get --at ${txId}`,
      serviceFlags(place),
      `-- ${shellWord(key)} > /tmp/proof.json &&`,
      `${SEALANE} proof verify /tmp/proof.json --service-cert ${certificate}`,
    ),
    typescript: `import { Proofs } from "@sealane/client/proofs";\n${inClient(
      place,
      `const { facts } = await new Proofs(client, { serviceCertificate }).proof(${literal(key)}, { at: "${txId}" });\nconsole.log(facts.change);`,
    )}`,
  };
}

/**
 * Nodes decrypt an entry with the secret of the ledger, and members can recover this secret. A
 * client has no key, so it gets the public part and the size of the rest.
 */
export function decryptCommands(place: Place, txId: string): Commands {
  const ledger = shellWord(place.node.dataDir);
  const memberKey = shellWord(besideCertificate(place, MEMBER_ENCRYPTION_KEY));
  const seqno = seqnoOf(txId);
  return {
    curl: curlOf(place, `/tx/${txId}/entry`),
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
      place,
      `const { publicMaps, privateBytes } = await client.entry("${txId}");\nconsole.log(publicMaps, privateBytes);`,
    ),
  };
}

/** Asks a node for the effect of what the demo has done to it or to the network. */
export function effectCommands(place: Place): Commands {
  return {
    curl: curlOf(place, "/node/state"),
    sealane: lines(`${SEALANE} status`, serviceFlags(place)),
    typescript: inClient(place, "console.log(await client.state());"),
    showsEffect: true,
  };
}

export function attackCommands(place: Place, attack: AttackName): Commands {
  const commands = effectCommands(place);
  return attack === "ledger" || attack === "disk" ? { ...commands, sealane: verifyLedger(place) } : commands;
}

/** An entry is as unreadable for a client, and in the files, as on the wire. */
export function wireCommands(place: Place, txId: string): Commands {
  return { ...decryptCommands(place, txId), sealane: lines(`${SEALANE} ledger show`, shellWord(place.node.dataDir)) };
}

export function ledgerCommands(place: Place, txId: string): Commands {
  return { ...proofCommands(place, txId), sealane: verifyLedger(place) };
}

function verifyLedger({ node, certificateFile }: Place): string {
  return lines(`${SEALANE} ledger verify`, shellWord(node.dataDir), `--service-cert ${shellWord(certificateFile)}`);
}

function besideCertificate({ certificateFile }: Place, name: string): string {
  return certificateFile.replace(/service\.pem$/, name);
}

function serviceFlags({ certificateFile, node }: Place): string {
  return lines(`--url ${node.apiUrl}`, `--service-cert ${shellWord(certificateFile)}`);
}

function curlOf({ certificateFile, node }: Place, path: string): string {
  return lines(`curl --cacert ${shellWord(certificateFile)}`, shellWord(node.apiUrl + path));
}

function inClient({ certificateFile, node }: Place, work: string): string {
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
