/** What a proof or an export shows, and who vouches for each part (docs/spec/proofs.md §5). */

import type { CodecForms, TxId } from "@sealane/wire";
import type { KeyCodec } from "../keys/key-codec.js";
import type { Standing } from "../standing.js";
import type { Moment } from "./document.js";

export interface ProofFacts extends Anchor, Recoveries, Confirmation, Support {
  readonly map: string;
  readonly key: Uint8Array;
  /** The moment that the proof is about. Undefined means `last`. */
  readonly at: Moment | undefined;
  /** The last change until then. Undefined if there was none, or if `older` is set. */
  readonly change: ProvenChange | undefined;
  /**
   * The service says that this transaction has the last change. Its entry has no stamp, so the
   * proof shows only that it is committed, and no key, value, caller or time.
   */
  readonly older: TxId | undefined;
  /** A change after that moment. The proof hides its value and its caller. */
  readonly next: { readonly txId: TxId; readonly time: number } | undefined;
  /** Who vouches that the key had no other change between `change` and `at`. */
  readonly basis: Basis;
  /** Only with `callers`. It is null if the file shows no record of the change's caller. */
  readonly user?: UserRecord | null;
}

export interface StateFacts extends Anchor, Recoveries, Confirmation, Support, Notes {
  readonly map: string;
  /** The state has the keys that begin so. Empty for the whole map. */
  readonly prefix: Uint8Array;
  /** Changes up to and including this time count. It is in ms since 1970. */
  readonly at: number;
  readonly keys: number;
  /** How many further keys had a value that a release before 0.3.0 wrote. None can be shown. */
  readonly older: number;
  /** The file has a format that names only the recoveries whose lost time includes `at`. */
  readonly mayOmitRecoveries?: true;
  readonly basis: Basis;
}

/** These rest on the word of the key that signed the file (docs/spec/proofs.md §5.10). */
export interface Notes {
  /** The time of the ledger's first entry, in ms since 1970, if the file names it. */
  readonly began?: number;
  /** No key had the prefix when the file was made. */
  readonly hasNoKeys?: true;
  /** Only a file with events has this, or one with keys that look like those of events. */
  readonly numbering?: Numbering;
}

/** Numbers of one log. Both ends count. */
export interface NumberRange {
  /** The prefix of the log. */
  readonly log: string;
  readonly first: number;
  readonly last: number;
}

export interface Fault extends NumberRange {
  readonly type: "missing" | "repeated" | "changed" | "removed";
}

export interface Numbering {
  /**
   * False if a page has a format that does not say which keys are events. All other members are
   * then about keys that look like events, and a fault does not limit the file.
   */
  readonly isMarked: boolean;
  /** How many events the file has, and in how many logs. */
  readonly events: number;
  readonly logs: number;
  /** The first and the last number of the first ten logs. */
  readonly ranges: readonly NumberRange[];
  /** The first ten faults, with the gaps first, and the number of all. */
  readonly faults: readonly Fault[];
  readonly faultCount: number;
  /** How many changes are of ordinary records whose keys look like those of events. */
  readonly lookalikes: number;
  /** How many events were not followed, because the file has too many logs or gaps. */
  readonly unfollowed: number;
  /** How many events have the mark of a restore in their keys. */
  readonly afterRestore: number;
}

/** What a file has besides its own changes. */
export interface Support {
  /** The entry in which the ledger has recorded what the file says. */
  readonly statement?: { readonly txId: TxId; readonly time: number };
  /** Whether the entries in the file show all that it says, so that no signer's word is needed. */
  readonly isSelfContained?: boolean;
  /**
   * The codecs that the keys of the map had in the file's time, if the file names them. The list is
   * empty if the map never had an entry.
   */
  readonly keyCodecs?: readonly KeyCodec[] | undefined;
  /** The records of the callers, if the file has them. */
  readonly callers?: SidePart;
}

/** A part of a file that has a root of its own. */
export interface SidePart extends Pick<Anchor, "root" | "rootTxId">, Pick<Confirmation, "confirmedBy" | "unconfirmed"> {
  /** Whether its entries show all that the file takes from it. */
  readonly isInLedger: boolean;
}

/** What the ledger knew of a user. It does not record which of the credentials a request used. */
export interface UserRecord {
  readonly roles: readonly string[];
  /** `digest` is the SHA-256 of a certificate or an API key. `until` is in ms since 1970. */
  readonly credentials: readonly { readonly type: string; readonly digest: string; readonly until?: number }[];
  /** The transaction that wrote this record. */
  readonly txId: TxId;
}

export interface ExportFacts extends Anchor, Recoveries, Confirmation, Support, Notes {
  readonly map: string;
  /** The export has the keys that begin so. Empty for the whole map. */
  readonly prefix: Uint8Array;
  /** The period, in ms since 1970. It ends before `until`. */
  readonly since: number;
  readonly until: number;
  readonly changes: number;
  /**
   * Who vouches that no change of the period is missing. Without a statement, the ledger can do so
   * only for a whole map that has changed before and after the period.
   */
  readonly basis: Basis;
  /** False if the period had not ended at `issuedAt`. More changes may have followed. */
  readonly isOver: boolean;
  /** Whether the period may hold entries without a stamp. The export cannot show their changes. */
  readonly hasOlder: boolean;
  /** Links show the whole period, if no release before 0.3.0 has written in it. */
  readonly isLinkedFromZero?: true;
  /** Only a file that has events with details, or was made with `details`, has this. */
  readonly details?: DetailCounts;
}

/** How many events have details in each state (docs/spec/proofs.md §5.12). */
export interface DetailCounts {
  readonly shown: number;
  readonly erased: number;
  readonly expired: number;
  /** These have neither a text nor a notice. Such a file is never `proven`. */
  readonly missing: number;
  /** The file was made without `details`, and the reader has not demanded them. */
  readonly notIncluded: number;
}

/** The details of one event. A file with a false text is refused, so no row has that state. */
export type EventDetails =
  | { readonly state: "shown"; readonly text: string }
  | { readonly state: "erased" | "expired"; readonly notice: ProvenNotice }
  | { readonly state: "missing" };

/** The event that has declared an erasure. */
export interface ProvenNotice extends Pick<ProvenChange, "txId" | "time" | "caller"> {
  readonly key: string;
  /** For an expiry: the time before which the details of events may be gone, in ISO 8601. */
  readonly before?: string;
}

export interface NoticePart extends ProvenNotice, SidePart {
  /** How many events of the file it accounts for. */
  readonly events: number;
}

/**
 * Who vouches that no change is missing:
 * - `ledger`: links in the ledger, or a statement that it has recorded.
 * - `service`: the current key of the service, when it made the proof.
 * - `former-key`: a key that the service has given up. Somebody else may have it.
 * - `none`: a key that you do not know, or nobody.
 */
export type Basis = "ledger" | "service" | "former-key" | "none";

export interface ProvenChange {
  readonly txId: TxId;
  /** When the primary wrote it, in ms since 1970. */
  readonly time: number;
  /** Undefined if the application knew no caller, or the service made the change itself. */
  readonly caller: string | undefined;
  readonly map: string;
  readonly key: Uint8Array;
  /** Undefined if the change removed the key. */
  readonly value: Uint8Array | undefined;
  /** The entry names these codecs. Give them to `decoded`. Text keys with JSON values have none. */
  readonly codecs?: CodecForms;
  /**
   * The signer of an export or a state says that this change has appended an event, or has changed
   * or removed one. Files of release 0.5.0 and earlier do not say that.
   */
  readonly event?: "appended" | "changed";
}

/** The root on which a proof rests, and who signed it. */
export interface Anchor {
  /** With `former`, **a thief of that key could have made the proof.** */
  readonly standing: Standing;
  /** The hex SHA-256 of the key that signed the proof. */
  readonly serviceId: string;
  readonly root: Uint8Array;
  /** The signature transaction that has this root. */
  readonly rootTxId: TxId;
  /** A consistency receipt for that root, in base64. An unsigned file has a node's receipt. */
  readonly receipt: string;
  /** When the proof was made, in ms since 1970. */
  readonly issuedAt: number;
  /**
   * How far `issuedAt`, which is the ledger's time, was ahead of the clock that signed the root.
   * It is set only above a minute. **Changes may then have a later time than their true one.**
   */
  readonly timeAheadMs?: number;
  /** The newest committed transaction at that moment. */
  readonly last: TxId;
  /**
   * The file was made from a ledger, without a service. A node has signed its root, but **anyone
   * can have written `rootTxId`, `issuedAt` and `last`.** `serviceId` is the key that you trust.
   */
  readonly isUnsigned?: true;
}

export interface Recovery {
  /** The first transaction of the recovered service. */
  readonly txId: TxId;
  /**
   * Writes from `from` to `to`, both included, may be missing. The ledger proves both times, in ms
   * since 1970. A time is undefined if its entry has no stamp, or could not be read.
   */
  readonly from: number | undefined;
  readonly to: number | undefined;
  /** Who vouches that it happened. With `ledger`, its entry lies under the file's root. */
  readonly basis: Basis;
}

export interface Recoveries {
  /**
   * The recoveries that may have lost a change which the file would show, the oldest first. It is
   * undefined if the file cannot say that, because it has version 1.
   */
  readonly recoveries?: readonly Recovery[] | undefined;
  /** Who vouches that no other recovery belongs into that list. */
  readonly recoveriesBasis?: Basis | undefined;
}

/** What a `reference` has added to the facts of a file. */
export interface Confirmation {
  /** It has the same changes as the file, and no other. */
  readonly confirmedBy?: Reference["type"];
  /** Why it could not say that. */
  readonly unconfirmed?: string;
  /**
   * Recoveries after the file was made. The ledger has no entry between the last one that they kept
   * and the end of the file's time. Only the file's signer states that there was none.
   */
  readonly laterRecoveries?: readonly Recovery[];
}

/**
 * A service or a ledger that you trust. `Proofs.confirm` of the client and `confirmWithLedger` of
 * `@sealane/operate` make one. Its answers are taken on your word.
 */
export interface Reference {
  readonly type: "service" | "ledger";
  /** For a time that has not come yet, it answers for now. */
  key(question: { map: string; key: Uint8Array; at: Moment }): Promise<KeyAnswer | NoAnswer>;
  /** Gives all changes of the period to `onChanges`. */
  period(
    question: Pick<ExportFacts, "map" | "prefix" | "since" | "until">,
    onChanges: (changes: readonly ProvenChange[]) => void,
  ): Promise<PeriodAnswer | NoAnswer>;
}

export type KeyAnswer = Pick<ProofFacts, "change" | "older" | "next" | "issuedAt" | "recoveries" | "keyCodecs">;

export type PeriodAnswer = Pick<ExportFacts, "isOver" | "hasOlder" | "issuedAt" | "recoveries" | "keyCodecs"> &
  Partial<Pick<ExportFacts, "last">>;

export interface NoAnswer {
  /** Continues the sentence "It was not confirmed: …", and says what to do. */
  readonly reason: string;
}
