/**
 * The tables in which a ledger says who may sign it: its nodes, their certificates and the service
 * identity (docs/spec/ledger.md §8).
 */
import { fromUtf8, WireError } from "@sealane/wire";
import { LedgerError } from "../errors.js";

export const NODES_INFO_TABLE = "public:ccf.gov.nodes.info";
export const ENDORSED_CERTIFICATES_TABLE = "public:ccf.gov.nodes.endorsed_certificates";
export const SERVICE_INFO_TABLE = "public:ccf.gov.service.info";
/** CCF's record of the identity before the last recovery: a certificate (PEM) as JSON string. */
export const PREVIOUS_SERVICE_TABLE = "public:ccf.gov.service.previous_service_identity";
/** The identities that the service had before its recoveries. The service id is the key. */
export const FORMER_SERVICES_TABLE = "public:sealane.service.former";

/** The largest record of these tables. A record with an attestation has tens of KiB. */
const RECORD_BYTES_MAX = 1024 * 1024;

const NODE_STATUSES = ["Pending", "Trusted", "Retired"] as const;

export interface NodeRecord {
  readonly status: (typeof NODE_STATUSES)[number];
  /** The endorsed certificate (PEM). Only CCF 1.x stored it here. */
  readonly cert: string | undefined;
}

/** @throws {LedgerError} `bad-table`. */
export function parseNodeRecord(value: Uint8Array): NodeRecord {
  const { status, cert } = parseRecord(value);
  const known = NODE_STATUSES.find((name) => name === status);
  if (known === undefined || (cert !== undefined && typeof cert !== "string")) {
    throw new LedgerError("bad-table", "a node record has an unknown status, or its certificate is not a string");
  }
  return { status: known, cert: cert === "" ? undefined : cert };
}

/** Parses a record that is a JSON object. @throws {LedgerError} `bad-table`. */
export function parseRecord(value: Uint8Array): Readonly<Record<string, unknown>> {
  const parsed = jsonIn(recordText(value));
  if (typeof parsed === "object" && parsed !== null) return { ...parsed };
  throw new LedgerError("bad-table", "a record is not a JSON object");
}

/** Parses a record that is a JSON string. @throws {LedgerError} `bad-table`. */
export function parseText(value: Uint8Array): string {
  const parsed = jsonIn(recordText(value));
  if (typeof parsed === "string") return parsed;
  throw new LedgerError("bad-table", "a record is not a JSON string");
}

/** @returns undefined unless the value is JSON. */
export function jsonIn(value: Uint8Array | string): unknown {
  try {
    return JSON.parse(typeof value === "string" ? value : fromUtf8(value));
  } catch {
    return undefined;
  }
}

/** @throws {LedgerError} `bad-table` for a record that is too long or not UTF-8. */
export function recordText(value: Uint8Array): string {
  if (value.length > RECORD_BYTES_MAX) throw new LedgerError("bad-table", `a record has ${value.length} bytes`);
  return readTable(() => fromUtf8(value));
}

/** Runs `read`. Reports a `WireError` as `bad-table`. */
export function readTable<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new LedgerError("bad-table", "a key or text of a record cannot be read", { cause });
  }
}
