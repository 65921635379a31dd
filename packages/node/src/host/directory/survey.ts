/**
 * Finds out what a directory holds, before a node writes to it. One missing file never makes a
 * directory empty. This file checks the keys and the names. `read-back.ts` checks the ledger.
 */
import { join } from "node:path";
import { isCommittedName, isNumbered, isOfKind, NODE_FILES } from "@sealane/ledger/names/internal";
import { NodeError } from "../shared/errors.js";
import { type Keyring, type NodeKeys, readService } from "../shared/keyring.js";
import type { DataDir } from "./data-dir.js";
import { type KeyFiles, PRIVATE_FILE, PRIVATE_FILES } from "./key-files.js";
import { checkLinkedFolders } from "./linked-folders.js";
import type { NodeFile } from "./node-files.js";
import { readKeys } from "./private-file.js";

/** A chunk file of at most this size has only its header. */
const CHUNK_HEADER_BYTES = 8;
const WAYS_OUT = "Put the right files back, or let a new node join in its place";

export interface HeldNode {
  readonly type: "node";
  readonly file: NodeFile;
  readonly keys: NodeKeys;
  /** Undefined until the node has stored that its service trusts it. */
  readonly keyring: Keyring | undefined;
  /** The id of its service, and then the former ones. */
  readonly serviceIds: readonly string[];
  /** Whether a service has given the node its secrets. */
  readonly hasSecrets: boolean;
  /**
   * Whether its service key fits none of its certificates. Only a recovery can continue then,
   * because it makes both anew. Release 0.1.0 leaves such files if it is killed during a recovery.
   */
  readonly hasOtherKey: boolean;
}

/** An attested node has run here. Its keys are gone. */
export interface AttestedNode {
  readonly type: "attested";
  readonly file: NodeFile;
}

export type Survey =
  | HeldNode
  | AttestedNode
  /** No service has ever relied on what is here. A first start may have been interrupted. */
  | { readonly type: "unused" }
  /** There is data of a node, but not its keys. `name` is one of the files. */
  | { readonly type: "keyless"; readonly name: string };

/**
 * Reads the directory, and changes nothing.
 * @throws NodeError `data-dir-in-use` if it serves as something else, `data-dir-damaged` if its
 *   files do not belong together, `fault` if a founder has lost its ledger.
 */
export async function survey(dataDir: DataDir): Promise<Survey> {
  const { path, keyFiles } = dataDir;
  const names = await dataDir.names();
  if (dataDir.attestation === undefined && dataDir.environment.isShared) await checkLinkedFolders(path, names);
  const data = await firstDataFile(dataDir);
  const has = (files: readonly string[]): boolean => files.some((name) => names.includes(name));
  if (!has(PRIVATE_FILES)) {
    const other = names.find((name) => isNumbered(name, "checkpoint", "chunk", "snapshot"));
    if (other !== undefined) {
      const what = `${path} holds a backup or ledger files, such as ${other}`;
      throw new NodeError("data-dir-in-use", `${what}. Choose another directory for the node.`);
    }
    const name = data ?? ((await dataDir.readHardState()).view > 0 ? NODE_FILES.state : undefined);
    const file = await attestedFile(dataDir, names);
    // Only a founder that was interrupted has neither data nor somebody to ask.
    const isUsed = name !== undefined || file?.joinUrl !== undefined || file?.nodes.length !== 0;
    if (file !== undefined && isUsed) return { type: "attested", file };
    return name === undefined ? { type: "unused" } : { type: "keyless", name };
  }
  if (keyFiles === undefined) {
    const what = `The node in ${path} ran without attestation, and an attested node takes no key from ${PRIVATE_FILE}`;
    throw new NodeError("bad-attestation", `${what}. Start it in the same way, or choose another directory.`);
  }
  if (!has(dataDir.nodeFile.names))
    throw damaged(`${path} has the keys of a node, but node.json is missing, and has no copy`, data);
  const node = await readHeldNode(dataDir, keyFiles, data);
  if (data !== undefined || node.keyring === undefined) return node;
  const isFounder = node.file.nodes.length === 0 && node.file.formerServices === undefined;
  if (!isFounder || ((await dataDir.findHardState())?.view ?? 0) > 0) return node;
  // A founder makes this folder first, and enters a view with its first entries.
  if (names.includes(NODE_FILES.ledger)) return { type: "unused" };
  const what = `${path} has the keys of a node, but its ledger is missing. Nothing was changed`;
  throw new NodeError("fault", `${what}. ${WAYS_OUT}. If it was the last node, restore a backup.`);
}

/** The error for a directory that has data, but no keys. */
export function keylessError({ path, attestation }: DataDir, name: string): NodeError {
  if (attestation !== undefined) {
    const what = `${path} has ${name}, but no node.json of an attested node. Nothing was changed. ${WAYS_OUT}`;
    const restore = "give this directory to `sealane restore` with a new --data-dir";
    return new NodeError("data-dir-damaged", `${what}. If it was the last node, ${restore}.`);
  }
  const what = `${path} has ${name}, but node.private.json is missing, and has no copy`;
  const restore = "If a restore was interrupted here, run it again";
  return new NodeError(
    "data-dir-damaged",
    `${what}. Nothing was changed. ${WAYS_OUT}. If it was the last node, ${RESTORE_FROM_HERE}. ${restore}.`,
  );
}

const RESTORE_FROM_HERE =
  "give this directory to `sealane ledger recover-secrets`, and then to `sealane restore` with a new --data-dir";

/** @returns `node.json` if an attested node has written it. */
async function attestedFile(dataDir: DataDir, names: readonly string[]): Promise<NodeFile | undefined> {
  // Only an attested node fails here on an unreadable file. Others say that their keys are gone.
  const isThere = dataDir.attestation === undefined ? await dataDir.wasAttested() : names.includes(NODE_FILES.node);
  const file = isThere ? await dataDir.readNode() : undefined;
  return file?.attestation === undefined ? undefined : file;
}

/** @param data - A file of the ledger or a snapshot, if there is one. */
async function readHeldNode(dataDir: DataDir, keyFiles: KeyFiles, data: string | undefined): Promise<HeldNode> {
  const secret = await keyFiles.readPrivate();
  const file = await dataDir.readNode();
  const { suite, wrapping } = dataDir.environment;
  const both = `node.json and node.private.json in ${dataDir.path}`;
  // If a checksum confirms one of the two files, only the other one can be wrong.
  const [suspect, ...others] = [keyFiles.kept, dataDir.nodeFile].filter(({ isChecked }) => !isChecked);
  const misfit = async (what: string): Promise<NodeError> =>
    suspect === undefined || others.length > 0 ? damaged(what, data) : suspect.damaged();
  let read: ReturnType<typeof readKeys>;
  let serviceIds: readonly string[];
  try {
    read = readKeys(suite, wrapping, secret, file);
    serviceIds = [file.serviceCertificate, ...(file.formerServices ?? [])].map((pem) => readService(suite, pem).id);
  } catch {
    // The error has no cause, because that may quote a key.
    throw await misfit(`A key or certificate of ${both} is invalid`);
  }
  const { node: keys, keyring } = read;
  if (keys.id !== file.nodeId) throw await misfit(`${both} belong to different nodes`);
  if (keyring === undefined && (file.certificate !== undefined || data?.startsWith("ledger/") === true))
    throw damaged(`One of ${both} is older than the other files`, data);
  // A node keeps the service key that it was given first, so that may be a former one.
  const hasOtherKey = keyring !== undefined && !serviceIds.includes(keyring.service.id);
  return {
    type: "node",
    file,
    keys,
    keyring,
    serviceIds,
    hasSecrets: secret.serviceKey !== undefined,
    hasOtherKey,
  };
}

/** @returns the name of a file with entries, or else of a snapshot. */
async function firstDataFile(dataDir: DataDir): Promise<string | undefined> {
  for (const name of await dataDir.names("ledger")) {
    if (!isOfKind(name, "chunk", "tail")) continue;
    // A running node may rename the file meanwhile.
    const found = await dataDir.disk.status(join(dataDir.ledgerPath, name)).catch(() => undefined);
    if (found === undefined || found.size > CHUNK_HEADER_BYTES) return `ledger/${name}`;
  }
  const snapshot = (await dataDir.names("snapshots")).find(isCommittedName);
  return snapshot === undefined ? undefined : `snapshots/${snapshot}`;
}

function damaged(what: string, data: string | undefined): NodeError {
  const last = data === undefined ? "" : ` If it was the last node, ${RESTORE_FROM_HERE}.`;
  return new NodeError("data-dir-damaged", `${what}. Nothing was changed. ${WAYS_OUT}.${last}`);
}
