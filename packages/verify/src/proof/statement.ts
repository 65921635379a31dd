/**
 * What a primary writes into the ledger about what did not happen (docs/spec/proofs.md §5.6).
 * Any copy of a disk can sign such a statement, but only one ledger is the one that witnesses sign.
 */

import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, fieldsOf, hex, STATEMENT_PREFIX, type TxId, utf8, WireError } from "@sealane/wire";
import { keyCodecs } from "../keys/key-codec.js";
import { canonicalJson } from "./canonical-json.js";
import type { OpenedStatement } from "./document.js";
import { falseProof, malformed } from "./errors.js";
import type { Recoveries, Support } from "./facts.js";
import { bytes, digest, type Field, flag, list, number, object, optional, salt, text, time, txId } from "./fields.js";
import { putU32 } from "./preimages.js";

const FORMAT = "sealane/statement/1";
/** It has `keyCodecs`. For a state, it names every earlier recovery. */
const FORMAT_2 = "sealane/statement/2";

/** `recoveries` has the seqnos of those that the page names. */
export type Claim = OwnClaim & { readonly recoveries: readonly number[] };
type RecordedFacts = Required<Recoveries & Omit<Support, "callers" | "keyCodecs">> & { readonly basis: "ledger" };

/** Times are in ms since 1970. Changes at `until` and later do not count. */
type OwnClaim = { readonly map: string; readonly keyCodecs?: Support["keyCodecs"] } & (
  | {
      readonly type: "key";
      readonly key: Uint8Array;
      /** The seqno of the key's last change up to `at` or before `until`, or 0. */
      readonly change: number;
      readonly at?: TxId | undefined;
      readonly until?: number | undefined;
    }
  | {
      readonly type: "period";
      readonly prefix: Uint8Array;
      readonly since: number;
      readonly until: number;
      readonly changes: number;
      readonly hasOlder: boolean;
    }
  | {
      readonly type: "state";
      readonly prefix: Uint8Array;
      readonly until: number;
      readonly keys: number;
      /** How many further keys have a value without a stamp. */
      readonly older: number;
      readonly digest: Uint8Array;
    }
);

/** The salt has 16 secret bytes, so that nobody can test a guess against the digest. */
export type Statement = Claim & { readonly salt: Uint8Array };

const shared = { format: text, type: text, salt, map: text, recoveries: list(number), keyCodecs: optional(keyCodecs) };
const FIELDS = new Map<unknown, Field<object>>([
  ["key", object({ ...shared, key: bytes, change: number, at: optional(txId), until: optional(time) })],
  ["period", object({ ...shared, prefix: bytes, since: time, until: time, changes: number, hasOlder: flag })],
  ["state", object({ ...shared, prefix: bytes, until: time, keys: number, older: number, digest })],
]);

export function statementText(statement: Statement): string {
  return canonicalJson(
    FIELDS.get(statement.type)?.write({ ...statement, format: statement.keyCodecs ? FORMAT_2 : FORMAT }),
  );
}

/** @throws {ReceiptError} `malformed`, also for another spelling than that of `statementText`. */
export function parseStatement(given: string): Statement {
  try {
    const json = fieldsOf(JSON.parse(given));
    const { format: _, ...members } = fieldsOf(FIELDS.get(json.type)?.read(json));
    const statement = members as unknown as Statement; // the field of its type has checked each member
    const hasOneEnd = statement.type !== "key" || (statement.at === undefined) !== (statement.until === undefined);
    if (FIELDS.has(json.type) && hasOneEnd && statementText(statement) === given) return statement;
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof TypeError || error instanceof WireError)) throw error;
  }
  throw malformed("its statement is invalid");
}

/** The caller of the entry that records a statement. No user can have such an id. */
export function statementCaller(given: string): string {
  return STATEMENT_PREFIX + hex(sha256(utf8(given)));
}

/** The digest of a state is the SHA-256 of this for its last value. It begins as 32 zeros. */
export function stateDigestBytes(previous: Uint8Array, seqno: number, key: Uint8Array): Uint8Array {
  const place = new Uint8Array(8);
  putU32(place, 0, seqno);
  putU32(place, 4, seqno / 2 ** 32);
  return concatBytes(previous, place, key);
}

/**
 * Checks that the ledger has recorded just what a file says. The caller has checked the leaf.
 * @throws {ReceiptError} `false-proof`, `malformed`.
 */
export function recordedFacts(opened: OpenedStatement, own: OwnClaim, { recoveries = [] }: Recoveries): RecordedFacts {
  const claim: Claim = { ...own, recoveries: recoveries.map((each) => each.txId.seqno) };
  const recorded = parseStatement(opened.text);
  if (statementText({ ...claim, salt: recorded.salt }) !== opened.text) throw falseProof(difference(recorded, claim));
  const isEarly =
    claim.type === "key" && claim.at !== undefined
      ? opened.txId.seqno <= claim.at.seqno
      : opened.time < (claim.until ?? 0);
  if (isEarly) throw falseProof("its statement was recorded before the end of the time that it is about");
  const statement = { txId: opened.txId, time: opened.time };
  return { statement, recoveries, basis: "ledger", recoveriesBasis: "ledger", isSelfContained: true };
}

function difference(recorded: Claim, claim: Claim): string {
  const countOf = (each: Claim): number =>
    each.type === "period" ? each.changes : each.type === "state" ? each.keys : 0;
  if (recorded.type !== claim.type || countOf(recorded) === countOf(claim))
    return "the statement in the ledger says something else than the file";
  const what = claim.type === "period" ? "changes" : "keys";
  return `the statement in the ledger counts ${countOf(recorded)} ${what}, and the file shows ${countOf(claim)}`;
}
