/** The files in a backup that say whose it is, and up to where it was verified. */
import type { CryptoSuite } from "@sealane/crypto";
import { fieldsOf, utf8 } from "@sealane/wire";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { SignatureChecker } from "../entry/check-signature.js";
import { jsonIn } from "../entry/service-tables.js";
import { LedgerError } from "../errors.js";
import { checkpointName } from "../names.js";
import type { Checkpoint } from "../verify/verification.js";
import { readNames } from "./place.js";

/** A checkpoint has a certificate for each node that ever was in the service. */
const CHECKPOINT_BYTES_MAX = 64 * 1024 * 1024;

/** The first file of a backup. It has only the service's certificate (PEM). */
export function firstCheckpoint(serviceCertificate: string): Checkpoint {
  const trust = { nodes: {}, certificates: {}, services: [serviceCertificate], former: [] };
  return { seqno: 0, view: 0, tree: "", trust };
}

export function checkpointFile(checkpoint: Checkpoint): LedgerFile {
  const bytes = utf8(JSON.stringify(checkpoint));
  return {
    name: checkpointName(checkpoint.seqno),
    size: bytes.length,
    read: async (offset, length) => bytes.subarray(offset, offset + length),
  };
}

/**
 * Reads the newest checkpoint of a backup.
 * @returns `undefined` for an empty place.
 * @throws {LedgerError} `corrupt`.
 */
export async function newestCheckpoint(files: readonly LedgerFile[]): Promise<Checkpoint | undefined> {
  const { chunks, tails, checkpoints } = readNames(files.map(({ name }) => name));
  const newest = checkpoints.at(-1);
  if (newest === undefined) {
    if (chunks.length + tails.length === 0) return undefined;
    throw new LedgerError(
      "corrupt",
      "the place has a ledger, but no file that says whose it is. Choose an empty place",
    );
  }
  const file = files.find(({ name }) => name === checkpointName(newest));
  const isShort = file !== undefined && file.size <= CHECKPOINT_BYTES_MAX;
  const checkpoint = isShort ? jsonIn(await file.read(0, file.size)) : undefined;
  if (isCheckpoint(checkpoint) && checkpoint.seqno === newest) return checkpoint;
  throw damagedCheckpoint(newest);
}

export function damagedCheckpoint(seqno: number): LedgerError {
  const advice = "Remove it. The next run then verifies the whole backup";
  return new LedgerError("corrupt", `${checkpointName(seqno)} in the backup is damaged. ${advice}`);
}

/**
 * While a backup has no committed chunk, nothing else shows that a node continues its ledger.
 * @param services - The certificates (PEM) of the service in the node's ledger, from its beginning.
 * @throws {LedgerError} `other-service`.
 */
export function checkOwner({ trust }: Checkpoint, services: readonly string[], suite: CryptoSuite): void {
  const checker = new SignatureChecker(suite);
  const own = new Set(services.map((pem) => checker.keyOf(pem).id));
  if (trust.services.some((pem) => own.has(checker.keyOf(pem).id))) return;
  throw new LedgerError("other-service", "the place has the backup of another service. Choose an empty place");
}

/** Checks the form alone. The verifier checks what the fields say. */
function isCheckpoint(value: unknown): value is Checkpoint {
  const { seqno, view, tree, trust } = fieldsOf(value);
  const { nodes, certificates, services, former } = fieldsOf(trust);
  const isNumbered = [seqno, view].every((number) => Number.isSafeInteger(number) && Number(number) >= 0);
  const areTexts = (list: unknown) => Array.isArray(list) && list.every((item) => typeof item === "string");
  const hasNodes = typeof nodes === "object" && nodes !== null && areTexts(Object.values(fieldsOf(certificates)));
  return isNumbered && typeof tree === "string" && hasNodes && areTexts(services) && areTexts(former);
}
