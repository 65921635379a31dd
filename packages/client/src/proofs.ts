/**
 * Reads the history, and gets the proofs of whole periods (docs/auditor.md).
 * It works in Node and in browsers, with any client.
 */
import {
  anchoredPart,
  ContradictionError,
  type ProofFacts,
  type ProvenChange,
  ReceiptError,
  type Verdict,
  type VerifyOptions,
  verify,
} from "@sealane/verify";
import { refusedFor } from "@sealane/verify/internal";
import {
  anchorOf,
  ExportCheck,
  type ExportFacts,
  isConsistencyReceipt,
  type ProofOptions,
  StateCheck,
  type StateFacts,
  USERS_MAP,
} from "@sealane/verify/parts";
import { errorCode, fieldsOf, WireError } from "@sealane/wire";
import { type KeyHistoryPage, parseKeyHistoryPage, writeJson } from "@sealane/wire/api";
import { ANY, endsInName, FLAG, NEEDS_SEPARATOR } from "@sealane/wire/internal";
import { Auditor } from "./auditor.js";
import { type CallOptions, callOptionsOf } from "./call-options.js";
import { systemClock } from "./clock.js";
import { answerOfKind } from "./endpoint-kind.js";
import { endpointPath } from "./endpoint-path.js";
import { malformed } from "./errors.js";
import { getProof, refusal } from "./evidence.js";
import type { At, Subject, TrustOptions, VerifiedProof } from "./evidence-types.js";
import { type Book, pages, type RangeOptions, type RecordChange } from "./history.js";
import type { Client } from "./interface.js";
import { OF_A_CALL, OF_A_RANGE, OF_PROOF, OF_TRUST, refuseUnknown } from "./known-options.js";
import { type PageQuestion, refuseOtherLogs, requireAsked } from "./page-subject.js";
import {
  askPast,
  askProof,
  badAnswer,
  historyPath,
  mapPath,
  momentText,
  notRecorded,
  type Trust,
  textOf,
  timeOf,
  trustOf,
} from "./past.js";
import { endOfPeriod } from "./period-end.js";
import { prefixIn } from "./prefix.js";
import { serviceReference } from "./reference.js";

export type { At, ExportFacts, ProofFacts, ProvenChange, StateFacts, Subject, VerifiedProof };
/** Its `time` is ISO 8601 in UTC. Entries that a release before 0.3.0 has written have none. */
export type TimedChange = RecordChange;
export type ProofsOptions = TrustOptions;

type ProofKind = "proof" | "audit-file" | "state-file";

export interface AtOptions extends CallOptions {
  /**
   * Called if the key had no change, but a migration has changed its map later. The value may have
   * had another key, or have been in another map.
   */
  readonly onMigration?: ((name: string) => void) | undefined;
}

export interface ExportOptions extends CallOptions {
  readonly since: Date;
  /** The first time that is not part of the period. */
  readonly until: Date;
  /**
   * Only records whose keys begin with this text. It ends with a separator, such as a slash. An
   * endpoint gets it as a parameter, and must pass it on.
   */
  readonly prefix?: string | undefined;
  /** The path of an application's `changes` endpoint. Default: that of the records. */
  readonly endpoint?: string | undefined;
  /** Has the service write into its ledger that no change is missing. The period must be over. */
  readonly record?: boolean | undefined;
}

export interface StateOptions extends Omit<ExportOptions, "since" | "until" | "record"> {
  /** Changes up to and including this time count. It must be over. */
  readonly at: Date;
}

export interface ConfirmOptions extends CallOptions {
  /** The `history` or `changes` endpoint that the file came from. */
  readonly endpoint?: string | undefined;
}

/** What `verify` of `@sealane/verify` takes besides the service and its history. */
export type Demands = Pick<VerifyOptions, "asked" | "level" | "acceptedRecoveries" | "witnesses" | "isKnownViewer">;

export interface ExportPage<Facts = ExportFacts> {
  /** JSON, for `ExportCheck` or a report. */
  readonly page: string;
  /** They are proven only when the last page has arrived. */
  readonly changes: readonly ProvenChange[];
  /** How far the export has come, in ms since 1970. */
  readonly time: number | undefined;
  /** Only the last page has these. */
  readonly facts: Facts | undefined;
}

/**
 * Its methods throw `ClientError` as the client does, and a time limit counts for each request. A
 * proof that is false, or answers another query, is `bad-receipt`. Only the application knows
 * which map and key an endpoint stands for, so compare those in `facts` yourself.
 * @example
 * const change = await new Proofs(client).at("invoice-1", new Date("2025-12-31T23:59:59Z"));
 */
export class Proofs {
  readonly #client: Client;
  readonly #trust: Trust;

  constructor(client: Omit<Client, "call">, options: ProofsOptions = {}) {
    refuseUnknown("Proofs", options, OF_TRUST);
    this.#client = client as Client; // a typed client has `call` too, with narrower types
    this.#trust = trustOf(client, options);
  }

  /**
   * Returns the last change of a key at a time or a transaction, without a proof.
   * @returns undefined if the key had no change until then.
   */
  async at(subject: Subject, at: At, options: AtOptions = {}): Promise<TimedChange | undefined> {
    refuseUnknown("at", options, { onMigration: ANY, ...OF_A_CALL });
    const query = { at: momentText(at), ...marksOf(subject) };
    const asking = askPast(this.#client, historyPath(subject), { ...callOptionsOf(options), query });
    const { change, before } = fieldsOf(await answerOfKind("history", asking, this.#client, subject, options));
    if (typeof before === "string") options.onMigration?.(before);
    return change === null ? undefined : readPage({ changes: [change], from: 1, to: 1, next: null }).changes[0];
  }

  /** Like `history` of a client, but each change has its time. */
  history(subject: Subject, options: RangeOptions = {}): AsyncGenerator<TimedChange, void, undefined> {
    refuseUnknown("history", options, OF_A_RANGE);
    const call = callOptionsOf(options);
    const query = { times: "true", ...marksOf(subject) };
    const page: Book<KeyHistoryPage>["page"] = async (path, headers) => {
      const asking = this.#client.call(`GET ${path}`, { ...call, query, headers });
      return readPage(await answerOfKind("history", asking, this.#client, subject, call));
    };
    async function* watch(...asked: Parameters<typeof page>) {
      yield await page(...asked);
    }
    const status = (txId: string) => this.#client.status(txId, call);
    return pages(historyPath(subject), options, { page, watch, status }, ({ changes }) => changes);
  }

  /** @deprecated Use `proof` of the client. */
  async proof(subject: Subject, options: CallOptions & { readonly at?: At | undefined } = {}): Promise<VerifiedProof> {
    refuseUnknown("proof", options, OF_PROOF);
    return getProof(this.#client, subject, { ...options, ...this.#trust });
  }

  /**
   * Returns an end for `pages` that is over by the clock of the service, because only such a period
   * can be complete. That is `until`, or now if it is missing or later. It may wait for a second,
   * or for an `until` that is at most 10 s away, because your clock may be a little ahead.
   * @example
   * const until = await proofs.endOfPeriod();
   */
  async endOfPeriod(options: CallOptions & { readonly until?: Date | undefined } = {}): Promise<Date> {
    refuseUnknown("endOfPeriod", options, { until: ANY, ...OF_A_CALL });
    return endOfPeriod(this.#client, this.#trust, options, systemClock);
  }

  /**
   * Gets and checks the proof of all changes in a period. It holds only one page at a time.
   * @example
   * for await (const { page, facts } of proofs.pages({ since, until })) save(page);
   */
  async *pages(options: ExportOptions): AsyncGenerator<ExportPage, void> {
    refuseUnknown("pages", options, { since: ANY, until: ANY, prefix: ANY, endpoint: ANY, record: FLAG, ...OF_A_CALL });
    yield* this.#checked(new ExportCheck(this.#trust), periodOf(options.since, options.until), options);
  }

  /**
   * Gets and checks the proof of all values at a time. The service records in its ledger that none
   * is missing. The `changes` of each page are those that wrote its values.
   * @example
   * for await (const { page } of proofs.state({ at: new Date("2025-12-31T23:59:59.999Z") })) save(page);
   */
  async *state(options: StateOptions): AsyncGenerator<ExportPage<StateFacts>, void> {
    refuseUnknown("state", options, { at: ANY, prefix: ANY, endpoint: ANY, ...OF_A_CALL });
    yield* this.#checked(new StateCheck(this.#trust), { at: textOf({ time: timeOf(options.at) }) }, options);
  }

  /**
   * Gets and checks the proof of every user's roles and credentials before `until`. In a
   * report, these pages follow the line `CALLERS_LINE`. The client needs the right to read the
   * users under `/node/maps`.
   */
  async *callers(options: Omit<ExportOptions, "since" | "prefix" | "endpoint">): AsyncGenerator<ExportPage, void> {
    refuseUnknown("callers", options, { until: ANY, record: FLAG, ...OF_A_CALL });
    const { until, record } = options;
    const endpoint = mapPath(USERS_MAP, "changes?prefix64", new Uint8Array());
    const asked = { ...callOptionsOf(options), record, endpoint };
    yield* this.#checked(new ExportCheck(this.#trust), periodOf(new Date(0), until), asked, USERS_MAP);
  }

  async *#checked<Facts extends ExportFacts | StateFacts>(
    check: Pick<ExportCheck, "add" | "cursor" | "time"> & { end(): Promise<Facts> },
    times: PageQuestion["times"],
    asked: Omit<ExportOptions, "since" | "until">,
    wholeMap?: string,
  ): AsyncGenerator<ExportPage<Facts>, void> {
    const { endpoint, record, ...options } = asked;
    const call = callOptionsOf(options);
    const prefix = prefixIn("at" in times ? "a state" : "a report", asked);
    if (endpoint === undefined && endsInName(prefix ?? "")) throw malformed(NEEDS_SEPARATOR);
    const path = endpointPath(endpoint ?? "/changes");
    for (let cursor: string | undefined; ;) {
      const query = { ...times, prefix, cursor };
      const asking = askProof(this.#client, path, { ...call, query }, record, "at" in query ? "state" : "export");
      const answer = await answerOfKind("changes", asking, this.#client, { endpoint }, options);
      const page = writeJson(answer);
      const changes = await check.add(page).catch(refuse);
      const own = new TextDecoder().decode(requireAsked(answer, { times, endpoint, prefix, wholeMap }));
      // Stored bytes repeat the query of a kept file, whatever that has shown.
      if (!path.includes("prefix64=")) await refuseOtherLogs(this.#client, own, changes, call);
      if (check.cursor === null) {
        const facts = await check.end().catch(refuse);
        if (record === true && facts.statement === undefined) throw notRecorded();
        yield { page, changes, time: check.time, facts };
        return;
      }
      if (check.cursor === cursor) throw badAnswer("a node sent a page that leads back to itself");
      cursor = check.cursor;
      yield { page, changes, time: check.time, facts: undefined };
    }
  }

  /**
   * Verifies a kept proof or report, whichever key has signed it, with the help of the
   * service. `confirm` says how, and which right that needs.
   * @returns `refused` also if the service contradicts the file.
   * @example
   * const verdict = await proofs.verify(await readFile("audit.html"));
   */
  async verify(file: Uint8Array | string, given: ConfirmOptions & Demands = {}): Promise<Verdict<ProofKind>> {
    const known = { asked: ANY, level: ANY, acceptedRecoveries: ANY, witnesses: ANY, isKnownViewer: ANY };
    refuseUnknown("verify", given, { ...known, endpoint: ANY, ...OF_A_CALL });
    const { asked, level, acceptedRecoveries, witnesses, isKnownViewer, ...options } = given;
    const kinds = ["proof", "audit-file", "state-file"] as const;
    const demands = { kinds, asked, level, acceptedRecoveries, witnesses, isKnownViewer, now: Date.now() };
    const part = await anchoredPart(file).catch(unlessRefusal);
    if (part === undefined || anchorOf(part) === undefined) return verify(file, { ...this.#trust, ...demands });
    let verdict: Verdict<ProofKind> | undefined;
    const check = async (history: ProofOptions) => {
      verdict = await verify(file, { ...history, ...demands });
      return verdict;
    };
    return this.confirm(part, check, options).catch((error: unknown) => {
      if (verdict?.error !== undefined) return verdict;
      if (!(error instanceof ContradictionError)) throw error;
      return refusedFor(verdict?.kind, error);
    });
  }

  /**
   * Checks that today's ledger contains what an old proof shows, whichever key has signed it. It
   * also asks the service the same query again, and compares the answers. That confirms what
   * only the signer has stated, and names the recoveries that a file of 0.3.0 spans.
   *
   * For that, the client needs the right to make such a proof: at `endpoint`, or else under
   * `/node/maps`. Without the right, the facts say why in `unconfirmed`.
   * @param proof - What `anchoredPart` of `@sealane/verify` returns for the file.
   * @param check - Checks the proof or all pages with these options, and throws if they are false.
   * @throws {ContradictionError} if the service signed the proof, and the ledger lacks it.
   * @example
   * const verdict = await proofs.confirm(proof, async (options) => {
   *   const verdict = await verify(proof, options);
   *   if (verdict.error) throw verdict.error;
   *   return verdict;
   * });
   */
  async confirm<Facts>(
    proof: Uint8Array | string,
    check: (options: ProofOptions) => Promise<Facts>,
    given: ConfirmOptions = {},
  ): Promise<Facts> {
    refuseUnknown("confirm", given, { endpoint: ANY, ...OF_A_CALL });
    const { endpoint, ...options } = given;
    const identities = writeJson(await this.#client.call("GET /node/identities", options));
    const trust = { ...this.#trust, identities };
    let consistency: string | undefined;
    try {
      const saved = anchorOf(proof)?.receipt;
      if (saved === undefined) throw malformed("this is neither a proof nor the last page of an export");
      if (isConsistencyReceipt(saved)) {
        const auditor = new Auditor(this.#client, { ...this.#trust, saved });
        consistency = await auditor.check(options).then(() => auditor.save());
      } else ({ consistency } = await new Auditor(this.#client, this.#trust).confirm(saved, options));
    } catch (error) {
      // Anyone can make up a proof. This throws unless the service has signed it.
      if (error instanceof ContradictionError || errorCode(error) === "malformed") await check(trust);
      throw error;
    }
    const reference = serviceReference(endpoint, {
      proof: (subject, at) => getProof(this.#client, subject, { ...options, ...this.#trust, at }),
      pages: (period) => this.pages({ ...options, ...period }),
    });
    return check({ ...trust, consistency, reference });
  }
}

function periodOf(since: Date, until: Date): PageQuestion["times"] {
  if (timeOf(since) >= timeOf(until)) throw malformed('"since" must be before "until"');
  return { since: since.toISOString(), until: until.toISOString() };
}

/** Asks for `before`. Nodes of 0.3.0 refuse that on their own routes, which need no mark. */
function marksOf(subject: Subject): { readonly migrations?: "true" } {
  return typeof subject === "string" || /^\/(node|records)\//.test(subject.endpoint) ? {} : { migrations: "true" };
}

function readPage(answer: unknown): KeyHistoryPage {
  try {
    return parseKeyHistoryPage(answer);
  } catch (cause) {
    throw cause instanceof WireError ? badAnswer(`a node's answer is invalid: ${cause.message}`, cause) : cause;
  }
}

function unlessRefusal(cause: unknown): undefined {
  if (cause instanceof ReceiptError) return undefined;
  throw cause;
}

function refuse(cause: unknown): never {
  throw cause instanceof ReceiptError ? refusal("a node's proof", cause) : cause;
}
