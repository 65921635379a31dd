/**
 * Holds a service to the history that it has shown before (docs/auditor.md).
 * It works in Node and in browsers, with any client.
 */
import {
  type ConfirmedReceipt,
  type ConsistencyFacts,
  ContradictionError,
  confirmReceipt,
  isConsistencyReceipt,
  ReceiptError,
  requireBeforeEnd,
  statementOf,
  verifyConsistencyReceipt,
  verifyIdentities,
} from "@sealane/verify/parts";
import { fieldsOf, formatTxId, type TxId } from "@sealane/wire";
import { ANY } from "@sealane/wire/internal";
import type { CallOptions } from "./call-options.js";
import { ClientError, malformed } from "./errors.js";
import { refusal } from "./evidence.js";
import type { TrustOptions } from "./evidence-types.js";
import type { CallRequest, Client } from "./interface.js";
import { OF_A_CALL, OF_TRUST, refuseUnknown } from "./known-options.js";
import { badAnswer, type Trust, trustOf } from "./past.js";
import { txIdText } from "./requests.js";

export {
  type ConfirmedReceipt,
  type ConsistencyFacts,
  type ContradictionCode,
  ContradictionError,
} from "@sealane/verify/parts";

export interface AuditorOptions extends TrustOptions {
  /** What `save` has returned, also under a former certificate. */
  readonly saved?: string | undefined;
}

export interface ConfirmOptions extends CallOptions {
  /** The claims that the application must have attached to the transaction. */
  readonly claims?: Uint8Array | undefined;
}

/** A consistency receipt with a valid signature of the service. */
export interface VerifiedConsistency {
  /** COSE in base64. */
  readonly receipt: string;
  readonly facts: ConsistencyFacts;
}

/**
 * Remembers the newest root of a service. Its methods throw `ClientError` as the client does, and a
 * time limit counts for each request. Only a `ContradictionError` says something against the
 * service. A node that is behind causes none: it catches up first, or the client asks another.
 * @example
 * const auditor = new Auditor(client, { saved });
 * await auditor.check();
 * const root = auditor.save(); // for `saved` of the next run
 */
export class Auditor {
  readonly #client: Pick<Client, "call" | "status">;
  readonly #trust: Trust;
  #kept: string | undefined;
  /** Checks run one after the other, so that each root continues the one before. */
  #lastCheck: Promise<unknown> = Promise.resolve();

  /** @throws {ClientError} `malformed` if `saved` is not what `save` returns. */
  constructor(client: Omit<Client, "call">, options: AuditorOptions = {}) {
    refuseUnknown("Auditor", options, { saved: ANY, ...OF_TRUST });
    const { saved } = options;
    // An empty file must not start anew in silence.
    if (saved !== undefined && !isConsistencyReceipt(saved)) throw malformed("`saved` is not what `save` has returned");
    this.#client = client as Client; // a typed client has `call` too, with narrower types
    this.#trust = trustOf(client, options);
    this.#kept = saved;
  }

  /**
   * The newest root with the service's signature, as one line of text. `sealane ledger verify
   * --contains` takes it too. It is undefined before the first check.
   */
  save(): string | undefined {
    return this.#kept;
  }

  /**
   * Gets the newest root, checks that it continues the kept one, and keeps it. It covers every
   * write that was answered before this call. The first root is taken on trust.
   * @throws {ContradictionError} `forked`, `cut-off` or `after-end`. The kept root stays.
   */
  async check(options: CallOptions = {}): Promise<ConsistencyFacts> {
    refuseUnknown("check", options, OF_A_CALL);
    const check = this.#lastCheck.then(() => asClientError(this.#check(options)));
    this.#lastCheck = check.catch(() => {}); // its caller gets the error
    return check;
  }

  /**
   * Checks that today's ledger contains a receipt's history, whichever key has signed the receipt.
   * @returns What the receipt proves, and the `consistency` receipt that proves it without a node.
   * @throws {ContradictionError} if the service signed the receipt, and the ledger lacks it.
   * @throws {ClientError} `bad-receipt` if the receipt is false.
   */
  async confirm(
    receipt: Uint8Array | string,
    options: ConfirmOptions = {},
  ): Promise<ConfirmedReceipt & { readonly consistency: string }> {
    refuseUnknown("confirm", options, { claims: ANY, ...OF_A_CALL });
    return asClientError(this.#confirm(receipt, options));
  }

  /**
   * Gets the consistency receipt from a committed transaction to the newest one, or to `to`. It
   * checks the signature, and that the proof begins with the root in the transaction's receipt.
   */
  async consistency(
    txId: string,
    options: CallOptions & { readonly to?: string | undefined } = {},
  ): Promise<VerifiedConsistency> {
    refuseUnknown("consistency", options, { to: ANY, ...OF_A_CALL });
    return asClientError(this.#consistency(txIdText(txId), options));
  }

  async #check(options: CallOptions): Promise<ConsistencyFacts> {
    const next = this.#kept === undefined ? await this.#newest(options) : await this.#after(this.#kept, options);
    this.#kept = next.receipt;
    return next.facts;
  }

  async #after(kept: string, options: CallOptions): Promise<VerifiedConsistency> {
    // A damaged file must not look like a fork. Only a former key's signature cannot be checked.
    await verifyConsistencyReceipt(kept, this.#trust).catch((cause: unknown) => {
      if (!(cause instanceof ReceiptError) || cause.code === "bad-service-certificate") throw cause;
      if (cause.code !== "other-service") throw malformed(`\`saved\` is damaged: ${cause.message}`, cause);
    });
    const { root, signed } = await statementOf(kept, this.#trust);
    if (signed === undefined) throw new TypeError("a consistency receipt names its signature");
    const next = await this.#continuation(signed.txId, root, options);
    if (!(next instanceof ContradictionError)) return next;
    const chain = await verifyIdentities(await this.#identities(options), this.#trust);
    const former = chain.find(({ id }) => id === signed.keyId);
    if (former !== undefined) requireBeforeEnd(signed.txId, former);
    throw next;
  }

  async #confirm(receipt: Uint8Array | string, { claims, ...options }: ConfirmOptions) {
    const checks = { ...this.#trust, ...(claims && { claims }) };
    const { root, transactionId } = await statementOf(receipt, checks);
    if (transactionId === undefined)
      throw malformed("this receipt names no transaction, so a node cannot look for it. Check it against a ledger");
    const next = await this.#continuation(transactionId, root, options);
    if (next instanceof ContradictionError) {
      // Anyone can make up a receipt. This throws unless the service has signed it.
      await confirmReceipt(receipt, { ...checks, identities: await this.#identities(options) });
      throw next;
    }
    return { ...(await confirmReceipt(receipt, { ...checks, consistency: next.receipt })), consistency: next.receipt };
  }

  async #consistency(txId: string, { to, ...options }: CallOptions & { readonly to?: string | undefined }) {
    const request = { ...options, params: { txId } };
    const own = JSON.stringify(await this.#client.call("GET /tx/:txId/receipt", request));
    const { root } = await statementOf(own, this.#trust);
    return this.#ask("GET /tx/:txId/consistency", { ...request, query: { to: to && txIdText(to) } }, root);
  }

  /** Asks for the proof that the ledger continues `root`, which covers `from`. */
  async #continuation(
    from: TxId,
    root: Uint8Array,
    options: CallOptions,
  ): Promise<VerifiedConsistency | ContradictionError> {
    const txId = formatTxId(from);
    const forked = new ContradictionError(
      "forked",
      `the ledger is forked: the service has another history up to ${txId}`,
    );
    try {
      return await this.#ask("GET /tx/:txId/consistency", { ...options, params: { txId } }, root);
    } catch (error) {
      if (error instanceof ContradictionError) return forked;
      if (!(error instanceof ClientError && error.code === "not-found")) throw error;
      // A node of an earlier release says `not-found` too, because it lacks the route.
      const { txId: end } = (await this.#newest(options)).facts;
      if (end.seqno < from.seqno)
        return new ContradictionError(
          "cut-off",
          `the ledger is cut off: it ends with ${formatTxId(end)}, before ${txId}`,
        );
      if ((await this.#client.status(txId, options)) === "invalid") return forked;
      throw error;
    }
  }

  #newest(options: CallOptions): Promise<VerifiedConsistency> {
    return this.#ask("GET /node/root", options, undefined);
  }

  async #identities(options: CallOptions): Promise<string> {
    return JSON.stringify(await this.#client.call("GET /node/identities", options));
  }

  async #ask(endpoint: string, request: CallRequest, olderRoot: Uint8Array | undefined): Promise<VerifiedConsistency> {
    const answer = await this.#client.call(endpoint, { ...request, query: { ...request.query, form: "json" } });
    const { receipt } = fieldsOf(answer);
    if (typeof receipt !== "string") throw badAnswer("a node sent no receipt");
    const facts = await verifyConsistencyReceipt(receipt, { ...this.#trust, olderRoot }).catch((cause: unknown) => {
      if (!(cause instanceof ReceiptError) || cause.code === "bad-service-certificate") throw cause;
      const hint = cause.code === "other-service" ? ". Get the current service.pem" : "";
      throw badAnswer(`a node's answer is invalid: ${cause.message}${hint}`, cause);
    });
    return { receipt, facts };
  }
}

function asClientError<T>(work: Promise<T>): Promise<T> {
  return work.catch((cause: unknown) => {
    throw cause instanceof ReceiptError ? refusal("the receipt", cause) : cause;
  });
}
