/**
 * The chain of identities (docs/spec/ledger.md §9.6). The current key signs which keys the service
 * had before, and where each one ended. It signs them all itself, because a thief of one former key
 * could otherwise change the end of the key before.
 */
import { decodeAscii } from "@sealane/crypto/input";
import { fieldsOf, formatTxId, fromBase64, hex, type TxId, utf8, WireError } from "@sealane/wire";
import { readTxId } from "../cose/tx-id-text.js";
import { readKey } from "./certificates.js";
import { type Trust, trustedKey } from "./consistency-receipt.js";
import { ContradictionError } from "./contradiction.js";
import { ReceiptError } from "./errors.js";

/** An identity takes about 300 bytes. */
const CHAIN_BYTES_MAX = 1_048_576;
export const IDENTITIES_FORMAT = "sealane/identities/1";

export interface FormerIdentity {
  /** The hex SHA-256 of its key. */
  readonly id: string;
  /** The last transaction under this identity that the ledger has. */
  readonly last: TxId;
  /** A restore is a `recovery` too. */
  readonly endedBy: "recovery" | "new-key";
  /** SubjectPublicKeyInfo in DER. It is missing if the node no longer has the entry with it. */
  readonly key?: Uint8Array;
}

/**
 * Verifies the answer to `GET /node/identities` with the current certificate.
 * @returns The former identities, the oldest first.
 * @throws {ReceiptError} `malformed`, `other-service`, `bad-signature`, `bad-service-certificate`.
 */
export async function verifyIdentities(chain: Uint8Array | string, trust: Trust): Promise<readonly FormerIdentity[]> {
  const { crypto } = trust;
  const { service, former, signature } = readChain(chain);
  const key = await trustedKey(trust, service);
  if (key === undefined)
    throw new ReceiptError("other-service", "another service than the given one signed this chain of identities");
  const isSigned =
    signature.length === 2 * key.fieldBytes &&
    (await crypto.verify(key, key.hash, identitiesBytes(service, former), signature));
  if (!isSigned)
    throw new ReceiptError("bad-signature", "the service's signature does not fit the chain of identities");
  for (const { id, key } of former) {
    if (key !== undefined && (readKey(key) === undefined || hex(await crypto.sha256(key)) !== id)) throw malformed();
  }
  return former;
}

/** @throws {ContradictionError} `after-end` if the transaction is later than the identity's end. */
export function requireBeforeEnd(txId: TxId, { id, last, endedBy }: FormerIdentity): void {
  if (txId.seqno <= last.seqno && txId.view <= last.view) return;
  const why =
    endedBy === "recovery"
      ? "A recovery or a restore has lost it, or somebody else has the former key"
      : "The service changed its key there, and somebody else may have the former one";
  const what = `the former identity ${id.slice(0, 8)} signed transaction ${formatTxId(txId)}`;
  throw new ContradictionError("after-end", `${what}, but ended with ${formatTxId(last)}. ${why}`);
}

/** The bytes that the service signs. No certificate and no COSE structure begins like them. */
export function identitiesBytes(service: string, former: readonly FormerIdentity[]): Uint8Array {
  const lines = former.map(({ id, last, endedBy }) => `${id} ${formatTxId(last)} ${endedBy}\n`);
  return utf8(`${IDENTITIES_FORMAT}\n${service}\n${lines.join("")}`);
}

function readChain(chain: Uint8Array | string): { service: string; former: FormerIdentity[]; signature: Uint8Array } {
  if (chain.length > CHAIN_BYTES_MAX) throw malformed();
  try {
    const { format, service, former, signature } = fieldsOf(JSON.parse(decodeAscii(chain)));
    if (format !== IDENTITIES_FORMAT || !isId(service) || !Array.isArray(former) || typeof signature !== "string")
      throw malformed();
    return { service, former: former.map(readIdentity), signature: fromBase64(signature) };
  } catch (error) {
    throw error instanceof SyntaxError || error instanceof WireError ? malformed() : error;
  }
}

function readIdentity(value: unknown): FormerIdentity {
  const { id, last: text, endedBy, key } = fieldsOf(value);
  const last = typeof text === "string" ? readTxId(text) : undefined;
  if (!isId(id) || last === undefined || (endedBy !== "recovery" && endedBy !== "new-key")) throw malformed();
  if (key === undefined) return { id, last, endedBy };
  if (typeof key !== "string") throw malformed();
  return { id, last, endedBy, key: fromBase64(key) };
}

function isId(value: unknown): value is string {
  return typeof value === "string" && /^[0-9a-f]{64}$/.test(value);
}

function malformed(): ReceiptError {
  return new ReceiptError("malformed", "this is not a valid chain of identities");
}
