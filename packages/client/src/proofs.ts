/**
 * Entry point `@sealane/client/proofs`: reads the past, and gets proofs of what was written, by
 * whom and when (docs/auditor.md). It works in Node and in browsers, with any client.
 */
import {
  anchorOf,
  ExportCheck,
  type ExportFacts,
  type Moment,
  type ProofFacts,
  type ProofOptions,
  type ProvenChange,
  verifyProof,
} from "@sealane/ledger/proof";
import { ContradictionError, type ReceiptCrypto, ReceiptError, webCrypto } from "@sealane/ledger/receipt";
import { equalBytes, formatTxId, parseTxId, utf8, WireError } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import { Auditor } from "./auditor.js";
import type { CallOptions } from "./call-options.js";
import { systemClock } from "./clock.js";
import { endpointPath } from "./endpoint-path.js";
import { ClientError, malformed } from "./errors.js";
import { pages, type RangeOptions } from "./history.js";
import type { CallRequest, Client } from "./interface.js";
import { recordPath } from "./requests.js";
import { parseChangeAt, parseTimedPage, type TimedChange } from "./timed-changes.js";
import { Waits } from "./waits.js";

export type { ExportFacts, ProofFacts, ProvenChange, TimedChange };

/** The map of the records application. */
const RECORDS = "records";
/** A receipt has the time of the service in whole seconds. */
const SECOND_MS = 1_000;

export interface ProofsOptions {
  /** The current certificate of the service, in PEM. */
  readonly serviceCertificate: string;
  /** Default: Web Crypto. */
  readonly crypto?: ReceiptCrypto | undefined;
}

/** The key of a record, or the path of an application's `history` endpoint with its parameters. */
export type Subject = string | { readonly endpoint: string };

/** A time, or the id of a transaction. Changes up to and including it count. */
export type At = Date | string;

export interface VerifiedProof {
  /** JSON. Anyone can check it later with `verifyProof` or `sealane proof verify`. */
  readonly proof: string;
  readonly facts: ProofFacts;
}

export interface ExportOptions extends CallOptions {
  readonly since: Date;
  /** The first time that is not part of the period. */
  readonly until: Date;
  /** Only records whose keys begin with this text. An endpoint gets it as a parameter. */
  readonly prefix?: string | undefined;
  /** The path of an application's `changes` endpoint. Default: that of the records. */
  readonly endpoint?: string | undefined;
}

export interface ExportPage {
  /** JSON, for `ExportCheck` or an auditor's file. */
  readonly page: string;
  /** They are proven only when the last page has arrived. */
  readonly changes: readonly ProvenChange[];
  /** How far the export has come, in ms since 1970. */
  readonly time: number | undefined;
  /** Only the last page has these. */
  readonly facts: ExportFacts | undefined;
}

/**
 * Its methods throw `ClientError` as the client does, and a time limit counts for each request. A
 * proof that is false, or answers another question, is `bad-receipt`. Only the application knows
 * which map and key an endpoint stands for, so compare those in `facts` yourself.
 * @example
 * const proofs = new Proofs(client, { serviceCertificate });
 * const { proof, facts } = await proofs.proof("invoice-1", { at: new Date("2025-12-31T23:59:59Z") });
 */
export class Proofs {
  readonly #client: Client;
  readonly #trust: { readonly crypto: ReceiptCrypto; readonly serviceCertificate: string };

  constructor(client: Omit<Client, "call">, options: ProofsOptions) {
    const { serviceCertificate, crypto = webCrypto(globalThis.crypto.subtle) } = options;
    this.#client = client as Client; // a typed client has `call` too, with narrower types
    this.#trust = { crypto, serviceCertificate };
  }

  /**
   * Returns the last change of a key at a time or a transaction, without a proof.
   * @returns undefined if the key had no change until then.
   */
  async at(subject: Subject, at: At, options: CallOptions = {}): Promise<TimedChange | undefined> {
    const query = { at: textOf(momentOf(at)) };
    return read(parseChangeAt, await this.#ask(historyPath(subject), { ...options, query }));
  }

  /** Like `history` of a client, but each change has its time. */
  history(subject: Subject, options: RangeOptions = {}): AsyncGenerator<TimedChange, void, undefined> {
    const page = async (path: string) =>
      read(parseTimedPage, await this.#client.call(`GET ${path}`, { ...options, query: { times: "true" } }));
    async function* watch(path: string) {
      yield await page(path);
    }
    return pages(historyPath(subject), options, { page, watch }, ({ changes }) => changes);
  }

  /** Gets and verifies the proof of what a key said at a time or a transaction, by default now. */
  async proof(
    subject: Subject,
    { at, ...options }: CallOptions & { readonly at?: At | undefined } = {},
  ): Promise<VerifiedProof> {
    const moment = at === undefined ? undefined : momentOf(at);
    const query = { proof: "true", at: moment && textOf(moment) };
    const proof = writeJson(await this.#ask(historyPath(subject), { ...options, query }));
    const facts = await verifyProof(proof, this.#trust).catch(refuse);
    if (typeof subject === "string" && !isRecords(facts.map, facts.key, subject)) throw otherQuestion("key");
    if ((facts.at && textOf(facts.at)) !== query.at) throw otherQuestion("time");
    return { proof, facts };
  }

  /**
   * Returns an end for `pages` that is over by the clock of the service, because only such a period
   * can be complete. That is `until`, or now if it is missing or later. It may wait for a second.
   * @example
   * const until = await proofs.endOfPeriod();
   */
  async endOfPeriod({ until, ...options }: CallOptions & { readonly until?: Date | undefined } = {}): Promise<Date> {
    const untilMs = until === undefined ? Number.POSITIVE_INFINITY : until.getTime();
    if (Number.isNaN(untilMs)) throw malformed('"until" is an invalid Date');
    const { issuedAt } = await new Auditor(this.#client, this.#trust).check(options);
    if (untilMs > issuedAt * SECOND_MS) await new Waits(systemClock).pause(SECOND_MS, options.signal);
    return new Date(Math.min(untilMs, (issuedAt + 1) * SECOND_MS));
  }

  /**
   * Gets and checks the proof of all changes in a period. It holds only one page at a time.
   * @example
   * for await (const { page, facts } of proofs.pages({ since, until })) save(page);
   */
  async *pages({ since, until, prefix, endpoint, ...options }: ExportOptions): AsyncGenerator<ExportPage, void> {
    const [sinceMs, untilMs] = [timeOf(since), timeOf(until)];
    if (sinceMs >= untilMs) throw malformed('"since" must be before "until"');
    const path = endpointPath(endpoint ?? "/changes");
    const query = { proof: "true", since: since.toISOString(), until: until.toISOString(), prefix };
    const check = new ExportCheck(this.#trust);
    for (let cursor: string | undefined; ; ) {
      const page = writeJson(await this.#ask(path, { ...options, query: { ...query, cursor } }));
      const changes = await check.add(page).catch(refuse);
      if (check.cursor === null) {
        const facts = await check.end().catch(refuse);
        if (facts.since !== sinceMs || facts.until !== untilMs) throw otherQuestion("period");
        if (endpoint === undefined && !isRecords(facts.map, facts.prefix, prefix ?? "")) throw otherQuestion("prefix");
        if (prefix && facts.prefix.length === 0) throw malformed(`${endpoint} ignores the parameter "prefix"`);
        yield { page, changes, time: check.time, facts };
        return;
      }
      if (check.cursor === cursor) throw badAnswer("a node sent a page that leads back to itself");
      cursor = check.cursor;
      yield { page, changes, time: check.time, facts: undefined };
    }
  }

  /**
   * Checks that today's ledger contains what an old proof shows, whichever key has signed it.
   * @param proof - A proof, or the last page of an export.
   * @param verify - Checks the proof, or all pages, with these options.
   * @throws {ContradictionError} if the service signed the proof, and the ledger lacks it.
   * @example
   * const facts = await proofs.confirm(proof, (options) => verifyProof(proof, options));
   */
  async confirm<Facts>(
    proof: string,
    verify: (options: ProofOptions) => Promise<Facts>,
    options: CallOptions = {},
  ): Promise<Facts> {
    const identities = writeJson(await this.#client.call("GET /node/identities", options));
    const trust = { ...this.#trust, identities };
    let consistency: string | undefined;
    try {
      const saved = anchorOf(proof)?.receipt;
      if (saved === undefined) throw malformed("this is neither a proof nor the last page of an export");
      const auditor = new Auditor(this.#client, { ...this.#trust, saved });
      await auditor.check(options);
      consistency = auditor.save();
    } catch (error) {
      // Anyone can make up a proof. This throws unless the service has signed it.
      if (error instanceof ContradictionError || Object(error).code === "malformed") await verify(trust);
      throw error;
    }
    return verify({ ...trust, consistency });
  }

  /** A node of an earlier release ignores the parameters, and sends a page of plain changes. */
  async #ask(path: string, request: CallRequest): Promise<unknown> {
    const answer = await this.#client.call(`GET ${path}`, request);
    if (Object(answer).from === undefined || !("changes" in Object(answer) || "transactions" in Object(answer)))
      return answer;
    throw badAnswer("this node has no proofs and no times. Upgrade the service");
  }
}

function isRecords(map: string, key: Uint8Array, asked: string): boolean {
  return map === RECORDS && equalBytes(key, utf8(asked));
}

function historyPath(subject: Subject): string {
  return typeof subject === "string" ? `${recordPath(subject)}/history` : endpointPath(subject.endpoint);
}

function momentOf(at: At): Moment {
  if (typeof at !== "string") return { time: timeOf(at) };
  try {
    return { txId: parseTxId(at) };
  } catch (cause) {
    throw malformed('"at" is a Date, or the id of a transaction such as "2.17"', cause);
  }
}

function timeOf(date: Date): number {
  if (date instanceof Date && date.getTime() >= 0 && date.getUTCFullYear() <= 9999) return date.getTime();
  throw malformed("a time is a Date in the years 1970 to 9999");
}

function textOf(moment: Moment): string {
  return "txId" in moment ? formatTxId(moment.txId) : new Date(moment.time).toISOString();
}

function read<T>(parse: (answer: unknown) => T, answer: unknown): T {
  try {
    return parse(answer);
  } catch (cause) {
    throw cause instanceof WireError ? badAnswer(`a node's answer is invalid: ${cause.message}`, cause) : cause;
  }
}

function refuse(cause: unknown): never {
  if (!(cause instanceof ReceiptError)) throw cause;
  if (cause.code === "bad-service-certificate") throw malformed(cause.message, cause);
  throw new ClientError("bad-receipt", `a node's proof is invalid: ${cause.message}`, { retryable: false, cause });
}

function otherQuestion(what: string): ClientError {
  return new ClientError("bad-receipt", `a node sent the proof for another ${what}`, { retryable: false });
}

function badAnswer(message: string, cause?: unknown): ClientError {
  return new ClientError("bad-answer", message, { retryable: false, cause });
}
