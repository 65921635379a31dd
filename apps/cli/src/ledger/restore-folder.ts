/** Makes a whole folder for `open` from a backup: its ledger, keys, log and certificates. */
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { writeAtomically } from "@sealane/ledger/files";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { RestoreService } from "@sealane/node";
import { startEmbeddedNode } from "@sealane/node/embedded";
import { putKeysBack, type RecoveryParts } from "@sealane/operate/folder-backup/internal";
import { type AskNode, bringLogBack } from "@sealane/operate/in-folder/internal";
import { suiteCrypto } from "@sealane/verify";
import { verifyIdentities } from "@sealane/verify/parts";
import { errorMessage } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { idOf, nativeSuite } from "../inputs.js";
import { asVisitor } from "./folder-log.js";

export const CERTIFICATES_FILE = "certificates.pem";

/**
 * @param services - The certificates (PEM) that the backup names. Nothing has verified them.
 * @returns whether the nodes of a served log have made the backup.
 */
export async function restoreFolder(
  dataDir: string,
  restoring: RestoreService,
  parts: RecoveryParts | undefined,
  services: readonly string[],
): Promise<boolean> {
  await mkdir(dataDir, { recursive: true, mode: 0o700 }).catch(() => {}); // The node says what is wrong.
  const onRestoring = async (): Promise<void> => parts && putKeysBack(dataDir, parts);
  const naming = { identify: () => undefined };
  const node = await startEmbeddedNode({ dataDir, app: "unknown", naming, restoring, onRestoring });
  await node.stop();
  await node.closed;
  return asVisitor(dataDir, async (ledger) => {
    const serviceCertificate = await readFile(join(dataDir, NODE_FILES.service), "utf8");
    const chain = JSON.stringify(await ledger.call("GET /node/identities"));
    const former = await verifyIdentities(chain, { crypto: suiteCrypto(nativeSuite), serviceCertificate });
    // Members replace a key because somebody else may have it, so no auditor should trust that one.
    const trusted = former.filter(({ endedBy }) => endedBy === "recovery");
    const earlier = trusted.flatMap(({ id }) => services.findLast((pem) => idOf(pem) === id) ?? []);
    await writeAtomically(join(dataDir, CERTIFICATES_FILE), [...earlier, serviceCertificate].join(""));
    const ask: AskNode = (...call) => ledger.call(...call);
    await bringLogBack(dataDir, ask);
    return (await import("@sealane/embedded/internal")).noteIfServed(dataDir, ask);
  }).catch((cause: unknown) => {
    const what = `${dataDir} has its ledger again, but not its time stamps and certificates: ${errorMessage(cause)}`;
    throw new CliError(`${what}. Remove that folder, and restore again`, { cause });
  });
}
