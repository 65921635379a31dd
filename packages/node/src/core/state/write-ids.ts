/**
 * Knows what became of the latest writes. If a client gets no answer to a write, it sends the write
 * again with the same id, and the write must not be executed twice. Each entry holds the id of its
 * write. So the next primary knows it too.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { map, type Transaction, u64, utf8Text } from "@sealane/kv";
import { concatBytes, type Seqno, seqno, utf8, type WriteSet } from "@sealane/wire";
import { CALL_ID, type Headers, WRITE_AFTER, WRITE_ID, WRITE_ID_V2, WRITE_SINCE } from "@sealane/wire/session";
import { malformed } from "../../base/errors.js";
import { callerOfEntry } from "../../base/tables.js";
import { type Fingerprint, RecentWrites } from "./recent-writes.js";

/** The id of the write that caused an entry. The client has chosen it. */
const idOfEntry = map("sealane.write", { key: u64, value: utf8Text });
/** The keys of that map. An entry has one of them. */
const EXECUTED = 0;
const REFUSED = 1;

const ID_CHARS_MAX = 64;
const SEQNO = /^\d{1,15}$/;
const SALT_LABEL = utf8("sealane write ids");
const SALT_BYTES = 16;
/** Stands for a caller who has not said who they are. */
const NOBODY = -1;

/** What a client says about a write that it may send several times. */
export interface NamedWrite {
  readonly id: string;
  /**
   * Set if an earlier attempt may have been executed. That can only be in an entry after this
   * seqno. 0 if the client knows no better one.
   */
  readonly after: number | undefined;
  /** Any other attempt can only be in an entry after this seqno. */
  readonly since?: number | undefined;
}

/** @throws RequestError `malformed`. */
export function writeIn(headers: Headers): NamedWrite | undefined {
  const id = headers[WRITE_ID] ?? headers[CALL_ID];
  if (id === undefined) return undefined;
  if (id.length < 1 || id.length > ID_CHARS_MAX) {
    throw malformed(`The header "${WRITE_ID}" has 1 to ${ID_CHARS_MAX} characters.`);
  }
  return { id, after: seqnoIn(headers, WRITE_AFTER), since: seqnoIn(headers, WRITE_SINCE) };
}

function seqnoIn(headers: Headers, name: string): number | undefined {
  const text = headers[name];
  if (text === undefined) return undefined;
  if (SEQNO.test(text)) return Number(text);
  throw malformed(`The header "${name}" is a seqno, such as 17.`);
}

/** Records in a transaction what became of a write. */
export function recordWrite(tx: Transaction, { id }: NamedWrite, fate: "executed" | "refused"): void {
  tx.map(idOfEntry).put(fate === "executed" ? EXECUTED : REFUSED, id);
}

export class WriteIds {
  readonly #suite: Pick<CryptoSuite, "sha256">;
  readonly #salt: Uint8Array;
  readonly #from: Seqno;
  readonly #recent: RecentWrites;
  #lastSeqno: Seqno;

  /**
   * @param secret - Bytes that no client knows. So no client can choose ids with the same
   * fingerprint, or ids that make a search long. Borrowed for the call.
   * @param from - The last entry that this node does not read.
   * @param saved - The result of `save` at that entry.
   */
  constructor(suite: Pick<CryptoSuite, "sha256" | "hmacSha256">, secret: Uint8Array, from: Seqno, saved?: Uint8Array) {
    this.#suite = suite;
    this.#salt = (saved ?? suite.hmacSha256(secret, SALT_LABEL)).slice(0, SALT_BYTES);
    this.#recent = new RecentWrites(saved?.subarray(SALT_BYTES));
    this.#from = saved === undefined ? from : seqno(0);
    this.#lastSeqno = from;
  }

  /** Returns the latest ids up to an entry, for a checkpoint. Keep the result secret. */
  save(upTo: Seqno): Uint8Array {
    return concatBytes(this.#salt, this.#recent.save(upTo, this.#from));
  }

  /**
   * Looks for an earlier attempt of a write. Each caller has ids of their own.
   * @param sender - The caller's id, or undefined if the request proves no caller. Programs for
   * release 0.2.0 pass a function that returns it.
   * @returns the seqno at which the write was executed, or that it was refused, or that this node
   * cannot tell. Undefined for a new write.
   */
  find(
    { id, after }: NamedWrite,
    sender: string | undefined | (() => string | undefined),
  ): Seqno | "refused" | "unknown" | undefined {
    const callerId = typeof sender === "function" ? sender() : sender;
    let own: number | undefined;
    const fate = this.#recent.find(this.#fingerprint(utf8(id)), (caller) => {
      own ??= callerId === undefined ? NOBODY : this.#fingerprint(utf8(callerId)).high;
      return caller === own;
    });
    if (fate !== undefined || after === undefined) return fate;
    // A user has sent this id, and this request proves no caller. It may come from that user, whose
    // credentials have expired since. It may also come from a stranger.
    if (own === NOBODY) return "unknown";
    return this.knowsAllAfter(after) && after <= this.#lastSeqno ? undefined : "unknown";
  }

  /** Whether a write with this id was executed lately, for any caller. */
  isExecuted(id: string): boolean {
    return typeof this.#recent.find(this.#fingerprint(utf8(id)), () => true) === "number";
  }

  /**
   * Whether a first attempt must come again with another seqno. Either this node has forgotten ids
   * after its seqno, or that seqno lies beyond the ledger, as it can after a restore. Then the
   * write would run at a place where a later attempt does not look for it.
   */
  needsOtherSeqno({ id, since }: NamedWrite): boolean {
    if (since === undefined) return false;
    return !this.knowsAllAfter(since) || (since > this.#lastSeqno && id.startsWith(WRITE_ID_V2));
  }

  /** Whether this node knows the ids in all entries after this seqno. */
  knowsAllAfter(at: number): boolean {
    return at >= Math.max(this.#from, this.#recent.forgottenSeqno);
  }

  handleAppend(writeSet: WriteSet, at: Seqno): void {
    this.#lastSeqno = at;
    const write = writeSet.find(({ name }) => name === idOfEntry.name)?.writes[0];
    if (write === undefined) return;
    const callerId = writeSet.find(({ name }) => name === callerOfEntry.name)?.writes[0]?.[1];
    const caller = callerId === undefined ? NOBODY : this.#fingerprint(callerId).high;
    this.#recent.add(this.#fingerprint(write[1]), caller, at, idOfEntry.key.decode(write[0]) === REFUSED);
  }

  handleRollback(to: Seqno): void {
    this.#lastSeqno = to;
    this.#recent.rollback(to);
  }

  #fingerprint(text: Uint8Array): Fingerprint {
    const digest = this.#suite.sha256(concatBytes(this.#salt, text));
    return { high: u48(digest, 0), low: u48(digest, 6) };
  }
}

function u48(bytes: Uint8Array, start: number): number {
  let value = 0;
  for (let index = start; index < start + 6; index++) value = value * 256 + (bytes[index] ?? 0);
  return value;
}
