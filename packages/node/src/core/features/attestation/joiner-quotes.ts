/**
 * Checks the quotes of nodes that ask to join. Anyone can send one, and verifying it takes four
 * signature checks. So strangers have a budget, and a joiner that asks again costs nothing.
 */

import { AttestationError, type Claims, parseQuote, type Quote } from "@sealane/attestation/policy";
import type { Reader, Transaction } from "@sealane/kv";
import { type NodeId, remoteNetwork } from "@sealane/wire";
import type { JoinRequest } from "@sealane/wire/api";
import { BoundedMap } from "../../../base/bounded-map.js";
import { conflict, FaultError, overloaded, RequestError } from "../../../base/errors.js";
import type { Evidence, JoinerCheck, JoinSender } from "../../feature.js";
import type { LogConfig } from "../../state/config.js";
import { assertJoinerKnows } from "./earlier-releases.js";
import { allowRecoverer, modeIn, policyIn, refusalOf, writeFirstRules } from "./rules.js";

/** A node verifies at most this many quotes of strangers in a second, and this many of a sender. */
export const QUOTES_MAX = 16;
export const QUOTES_OF_SENDER_MAX = 4;
/** As many quotes are remembered as there can be waiting joiners. */
const KNOWN_MAX = 256;

type Config = Pick<LogConfig, "id" | "start" | "attested">;

export class JoinerQuotes implements JoinerCheck {
  readonly #config: Config;
  /** The oldest comes first. */
  readonly #known = new BoundedMap<NodeId, { readonly text: string; readonly claims: Claims }>(KNOWN_MAX);
  #second = Number.NaN;
  #spent = 0;
  readonly #spentBy = new Map<string, number>();

  constructor(config: Config) {
    this.#config = config;
  }

  /** @throws RequestError `forbidden`, `conflict`, `malformed`; `overloaded` beyond the budget. */
  checkRequest(latest: Reader, id: NodeId, request: JoinRequest, sender: JoinSender, now: number): void {
    const quote = quoteIn(latest, request);
    if (quote === undefined) return;
    const text = JSON.stringify(quote);
    const known = this.#known.get(id);
    const isKnown = known?.text === text;
    if (!isKnown) this.#spend(sender, now);
    const claims = isKnown ? known.claims : verified(this.#config, quote, now);
    assertAllowed(latest, id, claims);
    assertJoinerKnows(policyIn(latest, claims.format), sender.release);
    this.#known.set(id, { text, claims });
  }

  /** Verifies a quote anew, because the rules or the time may have changed since the node asked. */
  checkBallot(reader: Reader, id: NodeId, request: Pick<JoinRequest, "quoteInfo">, now: number): Evidence {
    const quote = quoteIn(reader, request);
    if (quote === undefined) return {};
    const claims = verified(this.#config, quote, now);
    assertAllowed(reader, id, claims);
    return asEvidence({ quote, claims });
  }

  /** Writes rules that allow what this node runs. @throws FaultError `nothing-to-recover`. */
  checkFirst(tx: Transaction): Evidence {
    const { id, start, attested } = this.#config;
    const format = modeIn(tx)?.format;
    if (start.type === "recover" && format !== attested?.quote.format) {
      const how = format === undefined ? "without attestation" : `with quotes of the form ${format}`;
      throw new FaultError("nothing-to-recover", `This service was founded ${how}. Recover it in the same way.`);
    }
    if (attested === undefined) return {};
    if (start.type === "recover") allowRecoverer(tx, id, attested.claims);
    else writeFirstRules(tx, attested.claims);
    return asEvidence(attested);
  }

  /** An attested node comes back with a new id, at the addresses that it had. */
  allowsReturn(reader: Reader): boolean {
    return modeIn(reader) !== undefined;
  }

  /** What a joiner's quote said when it last passed. */
  claimsOf(id: NodeId): Claims | undefined {
    return this.#known.get(id)?.claims;
  }

  #spend({ remoteAddress, isExpected }: JoinSender, now: number): void {
    const second = Math.floor(now / 1_000);
    if (second !== this.#second) {
      this.#second = second;
      this.#spent = 0;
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

function asEvidence({ quote, claims }: { readonly quote: Quote; readonly claims: Claims }): Evidence {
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
  const quote = quoteInfo === undefined ? undefined : readQuote(quoteInfo);
  if (quote?.format === mode.format) return quote;
  const flag = `--attestation ${mode.format === "Insecure_Virtual" ? "virtual" : "snp"}`;
  throw new RequestError("forbidden", `This service takes only quotes of the form ${mode.format}. Join with ${flag}.`);
}

function readQuote(json: unknown): Quote {
  try {
    return parseQuote(json);
  } catch {
    throw new RequestError("malformed", '"quoteInfo" is not a quote.');
  }
}

function verified({ attested }: Config, quote: Quote, now: number): Claims {
  if (attested === undefined) throw conflict("This node cannot verify quotes. Ask another node.");
  try {
    return attested.verifyQuote(quote, now);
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
