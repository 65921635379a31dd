/**
 * Reads and writes the recovery records in a ledger (docs/spec/ledger.md §11.2). Each new ledger
 * secret comes with two: encrypted shares for the members, and the older secret encrypted with the
 * new one. Both are compact JSON with sorted keys.
 */
import { base64, fromBase64, type Seqno, seqno, utf8, WireError } from "@sealane/wire";
import { jsonIn } from "../entry/service-tables.js";
import { LedgerError } from "../errors.js";
import { SHARES_MAX } from "./shamir.js";

export const RECOVERY_SHARES_TABLE = "public:ccf.internal.recovery_shares";
export const HISTORICAL_SECRET_TABLE = "public:ccf.internal.historical_encrypted_ledger_secret";

export interface RecoveryShares {
  /** The latest ledger secret, encrypted: tag ‖ IV ‖ ciphertext. */
  readonly wrapped: Uint8Array;
  /** The share of each member id, encrypted with the member's key. */
  readonly encryptedShares: ReadonlyMap<string, Uint8Array>;
  /** The seqno of the record before this one. The first record has none. */
  readonly previousStored?: Seqno;
}

/** A link from one ledger secret to the one before it. */
export interface HistoricalSecret {
  /**
   * The seqno where the secret of this record starts. It is missing after a rotation, because the
   * secret then starts with the entry after the record.
   */
  readonly next?: Seqno;
  /** The older secret, encrypted with the secret of this record. The first record has none. */
  readonly previous?: {
    readonly encrypted: Uint8Array;
    readonly from: Seqno;
    /** The seqno of the older secret's own record, if there is one. */
    readonly stored?: Seqno;
  };
}

export function encodeRecoveryShares({ wrapped, encryptedShares, previousStored }: RecoveryShares): Uint8Array {
  const members = [...encryptedShares].sort(([a], [b]) => (a < b ? -1 : 1));
  return jsonBytes({
    encrypted_shares: Object.fromEntries(members.map(([member, share]) => [member, base64(share)])),
    previous_secret_stored_version: previousStored,
    wrapped_latest_ledger_secret: base64(wrapped),
  });
}

export function encodeHistoricalSecret({ next, previous }: HistoricalSecret): Uint8Array {
  return jsonBytes({
    next_version: next,
    previous_ledger_secret: previous && {
      encrypted_data: base64(previous.encrypted),
      previous_secret_stored_version: previous.stored,
      version: previous.from,
    },
  });
}

/** @throws {LedgerError} `bad-recovery`. */
export function decodeRecoveryShares(value: Uint8Array): RecoveryShares {
  const fields = asObject(jsonIn(value));
  const shares = Object.entries(asObject(fields.encrypted_shares));
  if (shares.length > SHARES_MAX) throw malformed();
  const previousStored = optionalSeqno(fields.previous_secret_stored_version);
  return {
    wrapped: bytesOf(fields.wrapped_latest_ledger_secret),
    encryptedShares: new Map(shares.map(([member, share]) => [member, bytesOf(share)])),
    ...(previousStored === undefined ? {} : { previousStored }),
  };
}

/** @throws {LedgerError} `bad-recovery`. */
export function decodeHistoricalSecret(value: Uint8Array): HistoricalSecret {
  const fields = asObject(jsonIn(value));
  const next = optionalSeqno(fields.next_version);
  return { ...(next === undefined ? {} : { next }), ...previousIn(fields.previous_ledger_secret) };
}

function previousIn(value: unknown): Pick<HistoricalSecret, "previous"> {
  if (value === undefined || value === null) return {};
  const fields = asObject(value);
  const from = optionalSeqno(fields.version);
  const stored = optionalSeqno(fields.previous_secret_stored_version);
  if (from === undefined) throw malformed();
  return {
    previous: { encrypted: bytesOf(fields.encrypted_data), from, ...(stored === undefined ? {} : { stored }) },
  };
}

/** A member that is undefined is left out. */
function jsonBytes(value: object): Uint8Array {
  return utf8(JSON.stringify(value));
}

function asObject(value: unknown): Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) throw malformed();
  return { ...value };
}

function optionalSeqno(value: unknown): Seqno | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value !== "number" || !Number.isSafeInteger(value) || value < 1) throw malformed();
  return seqno(value);
}

function bytesOf(value: unknown): Uint8Array {
  if (typeof value !== "string") throw malformed();
  try {
    return fromBase64(value);
  } catch (error) {
    if (error instanceof WireError) throw malformed();
    throw error;
  }
}

/** The error has no `cause`, because that could quote the record. */
function malformed(): LedgerError {
  return new LedgerError("bad-recovery", "a recovery record is malformed");
}
