/**
 * Checks the quotes of nodes that ask to join. Anyone can send one, and verifying it takes four
 * signature checks. So strangers have a budget, and a joiner that asks again costs nothing.
 */
import { AttestationError, type Claims, Quote, type QuoteVerifier } from "@sealane/attestation/policy";
import type { Reader } from "@sealane/kv";
import { type NodeId, remoteNetwork } from "@sealane/wire";
import type { JoinRequest } from "@sealane/wire/api";
import { conflict, overloaded, RequestError } from "../../../base/errors.js";
import type { NodeInfo } from "../../state/tables.js";
import { modeIn, policyIn, refusalOf } from "./rules.js";

/** A node verifies at most this many quotes of strangers in a second, and this many of a sender. */
export const QUOTES_MAX = 16;
export const QUOTES_OF_SENDER_MAX = 4;
/** As many quotes are remembered as there can be waiting joiners. */
const KNOWN_MAX = 256;

/** Who sends a quote. */
export interface QuoteSender {
  readonly remoteAddress: string | undefined;
  /** A member has signed for this node. A flood from other addresses does not hold it up. */
  readonly isExpected: boolean;
}

export class JoinerQuotes {
  readonly #verify: QuoteVerifier | undefined;
  /** The oldest comes first. */
  readonly #known = new Map<NodeId, { readonly text: string; readonly claims: Claims }>();
  #second = Number.NaN;
  #spent = 0;
  readonly #spentBy = new Map<string, number>();

  constructor(verify: QuoteVerifier | undefined) {
    this.#verify = verify;
  }

  /**
   * Checks that the service allows a joiner now.
   * @param now - The time of day, in ms since 1970.
   * @throws RequestError `forbidden`, `conflict`, `malformed`, and `overloaded` beyond the budget.
   */
  check(latest: Reader, id: NodeId, request: JoinRequest, sender: QuoteSender, now: number): void {
    const quote = quoteIn(latest, request);
    if (quote === undefined) return;
    const text = JSON.stringify(quote);
    const known = this.#known.get(id);
    const isKnown = known?.text === text;
    if (!isKnown) this.#spend(sender, now);
    const claims = isKnown ? known.claims : verified(this.#verify, quote, now);
    assertAllowed(latest, id, claims);
    this.#known.set(id, { text, claims });
    const [oldest] = this.#known.keys();
    if (this.#known.size > KNOWN_MAX && oldest !== undefined) this.#known.delete(oldest);
  }

  /** What a joiner's quote said when it last passed. */
  claimsOf(id: NodeId): Claims | undefined {
    return this.#known.get(id)?.claims;
  }

  #spend({ remoteAddress, isExpected }: QuoteSender, now: number): void {
    const second = Math.floor(now / 1_000);
    if (second !== this.#second) {
      [this.#second, this.#spent] = [second, 0];
      this.#spentBy.clear();
    }
    const sender = remoteNetwork(remoteAddress ?? "");
    const own = this.#spentBy.get(sender) ?? 0;
    if (own >= QUOTES_OF_SENDER_MAX || (this.#spent >= QUOTES_MAX && !isExpected)) {
      throw overloaded("This node has checked too many quotes in this second.");
    }
    this.#spent += 1;
    this.#spentBy.set(sender, own + 1);
  }
}

/** What a node's record says about its attestation. */
export type Evidence = Pick<NodeInfo, "quote_info" | "claims">;

/**
 * Verifies a quote anew, because the rules or the time may have changed since the node asked.
 * @returns nothing in a service that is not attested.
 * @throws RequestError as `JoinerQuotes.check`.
 */
export function evidenceOf(
  reader: Reader,
  id: NodeId,
  request: Pick<JoinRequest, "quoteInfo">,
  { verifyQuote, nowMs }: { readonly verifyQuote?: QuoteVerifier | undefined; readonly nowMs: number },
): Evidence {
  const quote = quoteIn(reader, request);
  if (quote === undefined) return {};
  const claims = verified(verifyQuote, quote, nowMs);
  assertAllowed(reader, id, claims);
  return asEvidence({ quote, claims });
}

export function asEvidence({ quote, claims }: { readonly quote: Quote; readonly claims: Claims }): Evidence {
  const { measurement, hostData } = claims;
  const chip = claims.format === "AMD_SEV_SNP_v1" && { cpuid: claims.cpuid, tcb: claims.tcb, chipId: claims.chipId };
  return { quote_info: quote, claims: { measurement, hostData, ...chip } };
}

/** @returns undefined if neither the service nor the joiner is attested. */
function quoteIn(reader: Reader, { quoteInfo }: Pick<JoinRequest, "quoteInfo">): Quote | undefined {
  const mode = modeIn(reader);
  if (mode === undefined) {
    if (quoteInfo === undefined) return undefined;
    throw conflict("This service is not attested, so its nodes keep their keys in files. Join without attestation.");
  }
  const quote = quoteInfo === undefined ? undefined : Quote.safeParse(quoteInfo);
  if (quote?.success === false) throw new RequestError("malformed", '"quoteInfo" is not a quote.');
  if (quote?.data.format === mode.format) return quote.data;
  const flag = `--attestation ${mode.format === "Insecure_Virtual" ? "virtual" : "snp"}`;
  throw new RequestError("forbidden", `This service takes only quotes of the form ${mode.format}. Join with ${flag}.`);
}

function verified(verify: QuoteVerifier | undefined, quote: Quote, now: number): Claims {
  if (verify === undefined) throw conflict("This node cannot verify quotes. Ask another node.");
  try {
    return verify(quote, now);
  } catch (error) {
    throw error instanceof AttestationError ? invalidQuote(error) : error;
  }
}

function assertAllowed(reader: Reader, id: NodeId, claims: Claims): void {
  const refusal = refusalOf(claims, policyIn(reader, claims.format), id);
  if (refusal !== undefined) throw invalidQuote(refusal);
}

function invalidQuote({ code, message }: AttestationError): RequestError {
  return new RequestError("forbidden", `The quote of this node is refused (${code}): ${message}`);
}
