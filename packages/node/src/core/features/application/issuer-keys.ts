/**
 * Records the keys of the issuers of tokens, which the primary's host fetches. A token with an
 * unknown key causes a fetch, because the key may be new. Meanwhile the caller hears to come again.
 * Only a key that is still unknown after a fetch makes a token invalid.
 *
 * Anyone can send such tokens. So they cause at most one fetch in `FETCH_EVERY_MS`, and a backup
 * has at most one question about an issuer under way.
 */

import type { Store } from "@sealane/kv";
import type { WriteSet } from "@sealane/wire";
import { applySchema, type IssuerKeys, parseJson } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { keysNamed, keysOfIssuers } from "../../../app/jwt.js";
import { BoundedMap } from "../../../base/bounded-map.js";
import { RequestError } from "../../../base/errors.js";
import type { Answering } from "../../../base/request.js";
import type { Duty } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";

export const FETCH_EVERY_MS = 5_000;
/** A node remembers this many unknown keys of an issuer, and this many characters of each name. */
const UNKNOWN_MAX = 32;
const KID_CHARS_MAX = 257;
const PROBLEM_CHARS_MAX = 500;

const Question = shape.knownFields({ issuer: shape.anyText });
const FetchState = shape.knownFields({
  checkedAgoMs: shape.optional(shape.number),
  problem: shape.optional(shape.anyText),
});
type FetchState = shape.TypeOf<typeof FetchState>;

/** Fetch the keys of this issuer now. Then hand in `issuer-keys` and `issuer-fetched`. */
export type FetchKeysOutput = { readonly type: "fetch-keys"; readonly issuer: string };

type Parts = Pick<NodeParts<FetchKeysOutput>, "config" | "outputs" | "log" | "forwarder">;

class Issuer {
  /** When each unknown key was first seen. The oldest comes first. */
  readonly unknown = new BoundedMap<string, number>(UNKNOWN_MAX);
  isAsking = false;
  askedMs = Number.NEGATIVE_INFINITY;
  /** The record has all keys that the issuer published at this time. */
  checkedMs: number | undefined;
  /** Why the last fetch failed. */
  problem: string | undefined;
}

export class Issuers implements Duty {
  readonly #parts: Parts;
  /** Those whose keys the host fetches when asked. */
  readonly #issuers: ReadonlyMap<string, Issuer>;
  /** Holds the fetches for a host that does not know the output `fetch-keys`. */
  readonly wanted: string[] = [];
  /** What the host has brought in this turn. It does so again and again. */
  readonly #given = new Map<string, IssuerKeys>();

  constructor(parts: Parts) {
    const { app, fetchesKeys } = parts.config;
    this.#parts = parts;
    this.#issuers = new Map(fetchesKeys === true ? app.issuers.map((url) => [url, new Issuer()]) : []);
  }

  handleKeys(issuer: string, keys: IssuerKeys): void {
    if (this.#parts.log.acceptsWrites) this.#given.set(issuer, keys);
  }

  take(store: Store): WriteSet {
    if (this.#given.size === 0) return [];
    const tx = store.begin();
    const recorded = tx.map(keysOfIssuers);
    for (const [issuer, keys] of this.#given) {
      if (JSON.stringify(recorded.get(issuer)) !== JSON.stringify(keys)) recorded.put(issuer, keys);
    }
    this.#given.clear();
    return tx.writeSet();
  }

  /** @returns the refusal for a caller who should come again; undefined if the token is invalid. */
  handleUnknownKey(url: string, kid: string | undefined, nowMs: number): RequestError | undefined {
    const issuer = this.#issuers.get(url);
    if (issuer === undefined) return undefined;
    const isRecorded = keysNamed(this.#parts.log.store.read("latest"), url, kid).length > 0;
    if (isRecorded || this.#given.has(url)) return comeAgain(url); // The key may be about to commit.
    const name = kid?.slice(0, KID_CHARS_MAX) ?? "";
    const seenMs = issuer.unknown.get(name) ?? nowMs;
    issuer.unknown.set(name, seenMs);
    this.#ask(url, issuer, nowMs);
    if (issuer.problem !== undefined) {
      const why = `This service cannot check this token, because it cannot get the keys of its issuer. ${issuer.problem}`;
      return new RequestError("overloaded", `${why} Tell its operator.`);
    }
    return issuer.checkedMs !== undefined && issuer.checkedMs >= seenMs ? undefined : comeAgain(url);
  }

  /** Answers `PUT /node/issuer`: a backup has met an unknown key. */
  handleQuestion(body: Uint8Array, nowMs: number): FetchState {
    const { issuer: url } = applySchema(shape.asSchema(Question), parseJson(body), "body");
    const issuer = this.#issuers.get(url);
    if (issuer === undefined || this.#parts.log.standing.role !== "primary") return {};
    this.#ask(url, issuer, nowMs);
    const { checkedMs, problem } = issuer;
    return {
      ...(checkedMs !== undefined && { checkedAgoMs: nowMs - checkedMs }),
      ...(problem !== undefined && { problem }),
    };
  }

  /** The host has tried to fetch the keys, because it was asked to or because it was time. */
  handleFetched(url: string, problem: string | undefined): void {
    const issuer = this.#issuers.get(url);
    if (issuer === undefined) return;
    issuer.problem = problem?.slice(0, PROBLEM_CHARS_MAX);
    if (issuer.isAsking && problem === undefined) issuer.checkedMs = issuer.askedMs;
    issuer.isAsking = false;
  }

  /** The host of a former primary no longer fetches. */
  handleRole(): void {
    this.#given.clear();
    for (const issuer of this.#issuers.values()) [issuer.isAsking, issuer.problem] = [false, undefined];
  }

  #ask(url: string, issuer: Issuer, nowMs: number): void {
    const { config, outputs, log } = this.#parts;
    const leads = log.standing.role === "primary";
    if (issuer.isAsking || (leads && nowMs < issuer.askedMs + FETCH_EVERY_MS)) return;
    issuer.isAsking = true;
    issuer.askedMs = nowMs;
    if (leads) {
      if (config.tellsHost === true) outputs.push({ type: "fetch-keys", issuer: url });
      else this.wanted.push(url);
      return;
    }
    const handleAnswer: Answering = ({ status, body }) => {
      issuer.isAsking = false;
      // A primary of 0.2.0 fetches only by its clock, so the caller would wait in vain.
      const { checkedAgoMs, problem }: FetchState = status === 404 ? { checkedAgoMs: 0 } : fetchStateIn(status, body);
      if (checkedAgoMs !== undefined) issuer.checkedMs = nowMs - checkedAgoMs;
      issuer.problem = problem?.slice(0, PROBLEM_CHARS_MAX);
    };
    this.#parts.forwarder.ask("PUT /node/issuer", { issuer: url }, nowMs, handleAnswer);
  }
}

function fetchStateIn(status: number, body: Uint8Array): FetchState {
  try {
    if (status === 200) return FetchState(parseJson(body));
  } catch {
    // An invalid answer says as little as a refusal.
  }
  return { problem: "Only the primary fetches them, and this node got no answer from it." };
}

function comeAgain(issuer: string): RequestError {
  const why = `This token names a key that the service does not know yet. It asks ${issuer} for its keys.`;
  return new RequestError("overloaded", `${why} Send this request again in a moment.`);
}
