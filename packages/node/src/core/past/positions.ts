/**
 * Names the positions of committed entries, and refuses those that this ledger never had
 * (docs/reference/api.md#continue-later).
 */
import type { Reader } from "@sealane/kv";
import { formatTxId, type Seqno, seqno, type TxId, type View } from "@sealane/wire";
import { formatPosition, type Position } from "@sealane/wire/api";
import { RequestError } from "../../base/errors.js";
import { formerServices } from "../state/tables.js";

/** The committed part of a node's log, as it is at each moment. */
export interface PositionLog {
  readonly state: Reader;
  viewAt(at: Seqno): View;
  serviceId(): string;
}

/** An identity that the service had up to an entry. */
interface Former {
  readonly id: string;
  readonly until: number;
  /** Otherwise the service has only changed its key, which loses nothing. */
  readonly wasRecovered: boolean;
}

export class Positions {
  readonly #log: PositionLog;
  /** The oldest first. The committed table only grows. */
  #known: readonly Former[] = [];

  constructor(log: PositionLog) {
    this.#log = log;
  }

  /** @param at - A committed seqno. */
  of(at: number): string {
    return formatPosition(this.#txIdAt(at), this.#serviceAt(at));
  }

  /** @param position - Its seqno is committed. */
  has({ txId, service = "" }: Position): boolean {
    return this.#log.viewAt(txId.seqno) === txId.view && this.#serviceAt(txId.seqno).startsWith(service);
  }

  /** The last transaction that a recovery has kept, if later entries before `from` may be lost. */
  recoveredBefore(from: number): string | undefined {
    const until = this.#recoveriesBefore(from - 1).at(-1)?.until;
    return until === undefined ? undefined : formatTxId(this.#txIdAt(until));
  }

  /** The refusal of a position. Its `txId` is the last one that the reader shares with us. */
  unknown({ txId, service }: Position): RequestError {
    const what = `This ledger never had the transaction ${formatTxId(txId)} that you have read.`;
    const recoveries = this.#recoveriesBefore(txId.seqno).filter(({ until }) => this.#txIdAt(until).view <= txId.view);
    const own = this.#formers().find(({ id, until }) => service && id.startsWith(service) && until < txId.seqno);
    return this.#refusal(what, (own ?? recoveries.at(-1))?.until);
  }

  /** The refusal of a seqno that lies beyond the next entry. */
  beyond(from: number, last: number): RequestError {
    const what = `This ledger ends with entry ${last}, so nobody can continue at entry ${from}.`;
    return this.#refusal(what, this.#recoveriesBefore(from - 1).at(-1)?.until);
  }

  #refusal(what: string, until: number | undefined): RequestError {
    if (until === undefined)
      return new RequestError("conflict", `${what} Check the cursor, and that it is from this service.`);
    const txId = this.#txIdAt(until);
    const why = `The service was restored or recovered, and has lost what came after ${formatTxId(txId)}.`;
    const advice = `Undo or compare what you have read after that transaction. Then continue after ${this.of(until)}.`;
    return new RequestError("conflict", `${what} ${why} ${advice}`, txId);
  }

  #recoveriesBefore(at: number): readonly Former[] {
    return this.#formers().filter(({ until, wasRecovered }) => wasRecovered && until < at);
  }

  #serviceAt(at: number): string {
    return this.#formers().find(({ until }) => until >= at)?.id ?? this.#log.serviceId();
  }

  #txIdAt(at: number): TxId {
    return { view: this.#log.viewAt(seqno(at)), seqno: seqno(at) };
  }

  #formers(): readonly Former[] {
    const { state } = this.#log;
    if (state.size(formerServices.name) !== this.#known.length) {
      this.#known = [...state.map(formerServices).entries()]
        .map(([id, { until, cert }]) => ({ id, until, wasRecovered: cert !== undefined }))
        .sort((a, b) => a.until - b.until);
    }
    return this.#known;
  }
}
