/**
 * Makes the files that auditors keep, with the command of a release: receipts, proofs, an export,
 * and a log that a witness has cosigned. Then the service gets a new key, and the release judges
 * each file with the former and with the current certificate.
 */
import { copyFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { fieldsOf } from "@sealane/wire";
import { ask, commit } from "./ask.js";
import { NodeProcess, type Programs, until, voting } from "./programs.js";
import type { EvidenceReport } from "./report.js";
import { PUBLISH, Witness } from "./witness.js";

const CURRENT = "--service-cert node0/service.pem";
const FORMER = "--service-cert former.pem";

/** Paths are relative to the folder `evidence`. Some of these must fail. */
const CHECKS = [
  `verify receipt.json ${FORMER}`,
  `verify receipt.cose ${FORMER}`,
  `verify receipt.json ${CURRENT}`,
  `verify receipt.json ${CURRENT} --with identities.json`,
  `verify receipt.cose ${CURRENT} --with consistency.cose`,
  `verify receipt.json ${CURRENT} --with node0`,
  `verify value.json ${FORMER}`,
  `verify value.json ${CURRENT}`,
  `verify value.json ${CURRENT} --with identities.json`,
  `verify value.json ${CURRENT} --with node0`,
  `verify value.json ${FORMER} --policy policy.txt --checkpoints log`,
  `verify absence.json ${FORMER}`,
  `verify contract.proof.json ${FORMER} --file contract.txt`,
  `verify contract.proof.json ${FORMER} --file policy.txt`,
  `verify export.html ${FORMER} --list`,
  `verify export.html ${CURRENT}`,
  `verify export.html ${CURRENT} --with node0`,
  `verify receipt.tlog-proof ${FORMER} --policy policy.txt`,
  `verify receipt.tlog-proof ${CURRENT} --policy policy.txt`,
  `ledger verify node0 ${CURRENT} --contains receipt.json --contains value.json --contains export.html`,
];

/** Writes the folder `evidence` in the current directory. */
export async function makeEvidence(programs: Programs): Promise<EvidenceReport> {
  await mkdir("evidence");
  const command = programs.command.in("evidence");
  const node = new NodeProcess("node0");
  const witness = new Witness(command);
  const save = async (file: string, ...args: readonly string[]): Promise<void> =>
    writeFile(`evidence/${file}`, await command.run(...args));
  const certificate = () => readFile("evidence/node0/service.pem", "utf8");
  try {
    await node.start(command, "start", "--node", "127.0.0.2:0", "--api", "127.0.0.2:0");
    const { apiUrl } = node;
    const trusting = CURRENT.split(" ");
    const asking = ["--url", apiUrl, ...trusting];
    const former = { apiUrl, serviceCertificate: await certificate() };
    await copyFile("evidence/node0/service.pem", "evidence/former.pem");
    const txId = await commit(former, "PUT", "/records/invoice", { value: 900 });
    await commit(former, "PUT", "/records/invoice", { value: 950 });
    await commit(former, "PUT", "/records/draft", { value: "Zoë" });
    await commit(former, "DELETE", "/records/draft");

    await save("receipt.json", "receipt", "get", apiUrl, txId, ...trusting);
    await save("receipt.cose", "receipt", "get", apiUrl, txId, "--cose", ...trusting);
    await save("value.json", "proof", "get", "invoice", "--at", txId, ...asking);
    await save("absence.json", "proof", "get", "nothing", ...asking);
    await writeFile("evidence/contract.txt", "The buyer pays 950.\n");
    await command.run("proof", "file", "contract.txt", "--out", "contract.proof.json", ...asking);
    await command.run("proof", "export", "--from", "2025-01-01", "--out", "export.html", ...asking);

    await commit(former, "PUT", "/records/last", { value: true });
    const [round] = await command.json(...PUBLISH, "--origin", "example.com/evidence");
    const logKey = String(fieldsOf(round).key);
    await writeFile("evidence/policy.txt", (await witness.start(logKey, "--name", "witness.example.org")).policy);
    await command.run(...PUBLISH, "--policy", "policy.txt");
    await save("receipt.tlog-proof", "checkpoint", "prove", "log", "receipt.json", ...trusting);

    await command.run("rotate-service-key", ...voting("node0", node));
    await until(async () => (await certificate()) !== former.serviceCertificate);
    const current = { apiUrl, serviceCertificate: await certificate() };
    await until(() => commit(current, "PUT", "/records/after", { value: "the new key" }));
    await writeFile("evidence/identities.json", JSON.stringify((await ask(current, "GET", "/node/identities")).body));
    await save("consistency.cose", "receipt", "get", apiUrl, txId, "--consistency", ...trusting);
    await Promise.all([node.stop(), witness.stop()]);

    const verdicts = [];
    for (const check of CHECKS) verdicts.push(await command.verdict(...check.split(" ")));
    return { logKey, verdicts };
  } finally {
    await Promise.all([node.stop(), witness.stop()]);
    // These files name the machine.
    for (const dir of ["node0", "publisher", "witness"]) await rm(`evidence/${dir}/occupant`, { force: true });
  }
}
