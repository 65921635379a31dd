/** What `verify` takes, and what it returns. */

import type { Asked } from "./asked.js";
import type { AuditRow } from "./audit-file/events.js";
import type { Description } from "./describe/words.js";
import type { Finding, Kind } from "./kinds.js";
import type { Level } from "./level.js";
import type { Reference } from "./proof/facts.js";
import type { ContradictionError } from "./receipt/contradiction.js";
import type { ReceiptError } from "./receipt/errors.js";
import type { ReceiptCrypto } from "./receipt/receipt-crypto.js";
import type { KeyHistory } from "./standing.js";
import type { Dated, TimestampOptions } from "./timestamp/dating.js";
import type { WitnessError } from "./witness/errors.js";
import type { QuorumOptions, WitnessedCheckpoint } from "./witness/proof.js";
import type { LogSource } from "./witness/tiles.js";

/** What you trust, and what you demand. A demand that a file cannot meet is never skipped. */
export interface VerifyOptions<K extends Kind = Kind> extends KeyHistory {
  /**
   * The current certificate of the service in PEM or DER, or only its public key. Get it from a
   * source that you trust, because every verdict rests on it. Only a checkpoint needs none. A text
   * may have several, such as those from before and after a restore. `facts.serviceId` names one.
   */
  readonly serviceCertificate?: string | Uint8Array | undefined;
  /**
   * The kinds of file that you expect, which also gives `facts` its type. Default: all. Any genuine
   * file of the service passes then, even a consistency receipt that anybody can get.
   */
  readonly kinds?: readonly K[] | undefined;
  /** Demands that the file is about exactly this. */
  readonly asked?: Asked | undefined;
  /** Demands the details of events. In a file that was made without them, they are `missing`. */
  readonly details?: boolean | undefined;
  /** Demands that every part of the file reaches this level. */
  readonly level?: Level | undefined;
  /**
   * The recoveries or restores that you know of, such as "4.7@2026-03-01T11:05:12.480Z". That is
   * the `txId` of a recovery and its `to`, if it has one. They no longer make a file `limited`, and
   * the title still names them.
   */
  readonly acceptedRecoveries?: readonly string[] | undefined;
  /**
   * Demands a known page in a report. Give `isOwnViewer` of `@sealane/receipt/audit`. Nothing signs
   * that page, so without this option the verdict covers only the data.
   */
  readonly isKnownViewer?: ((viewer: string) => boolean) | undefined;
  /**
   * Demands the level `witnessed`. `parsePolicy` reads the text of a policy. A file without a
   * checkpoint needs the published `log` too, from `openLogSource` of `@sealane/operate/store`.
   */
  readonly witnesses?: (QuorumOptions & { readonly log?: LogSource | undefined }) | undefined;
  /** Demands a time stamp of RFC 3161 for each change that a proof or a report shows. */
  readonly timestamps?: TimestampOptions | undefined;
  /**
   * Repeats the file's query at a service or a ledger, to confirm or refute that nothing is
   * missing. `Proofs.confirm` and `confirmWithLedger` give you one.
   */
  readonly reference?: Reference | undefined;
  /** Demands that the application attached these claims to the transaction of a receipt. */
  readonly claims?: Uint8Array | undefined;
  /**
   * Demands that this is what was committed: the value or the file of a proof, or the claims or the
   * ledger entry of a receipt. For a large file, give a function that returns its HMAC-SHA-256.
   */
  readonly record?: Uint8Array | ((salt: Uint8Array) => Promise<Uint8Array>) | undefined;
  /**
   * Gets the rows of a report as they are read. **Only the verdict proves them.**
   * @param timeMs - The time of the last transaction so far.
   */
  readonly onRows?: ((rows: readonly AuditRow[], timeMs: number | undefined) => void | Promise<void>) | undefined;
  /** Hears how many rows each line had. Unlike `onRows`, it keeps no table's values in memory. */
  readonly onProgress?: ((rows: number, timeMs: number | undefined) => void) | undefined;
  /** Your time in ms since 1970, as from `Date.now()`. A file from the future is `limited`. */
  readonly now?: number | undefined;
  /** Default: Web Crypto. */
  readonly crypto?: ReceiptCrypto | undefined;
}

export type Verdict<K extends Kind = Kind> = Valid<K> | Invalid;

/** The file is genuine. Compare its `facts` with what you wanted to know. */
export type Valid<K extends Kind = Kind> = Extract<Finding, { readonly kind: K }> &
  Omit<Description, "isWhole" | "level"> & {
    /** Whom you still have to trust for the weakest part of the file. */
    readonly level: Level;
    /**
     * A `limited` file leaves something open, and a part with `isLimit` says what. A `proven` file
     * may be only `asserted`, so look at `level` too.
     */
    readonly result: "proven" | "limited";
    /** What the witnesses have signed, if you demanded them. */
    readonly witnessed: WitnessedCheckpoint | undefined;
    /** What the time stamps show, if you demanded them. */
    readonly dated?: Dated;
    readonly error?: undefined;
  };

export interface Invalid {
  /**
   * - `refused`: the file is false or damaged, or does not meet a demand.
   * - `unchecked`: nothing is known about it, because your certificate or options do not fit.
   */
  readonly result: "refused" | "unchecked";
  /** Undefined if the file is no evidence at all. */
  readonly kind: Kind | undefined;
  readonly title: string;
  /** Continues a sentence such as "The file is not valid: …". */
  readonly reason: string;
  /** Its class and its `code` tell the causes apart. */
  readonly error: ReceiptError | ContradictionError | WitnessError;
  /** With `other-record` and `below-level`, this is what the file shows without that demand. */
  readonly fileAlone?: Valid;
}
