/** Sends the query of a kept file to a service again (docs/spec/proofs.md §5.5). */
import {
  contentOf,
  membersIn,
  type NoAnswer,
  type PeriodAnswer,
  type ProvenChange,
  type Reference,
  USERS_MAP,
} from "@sealane/verify/parts";
import { equalBytes, errorCode, formatTxId } from "@sealane/wire";
import { ClientError, type ClientErrorCode } from "./errors.js";
import type { At, Subject, VerifiedProof } from "./evidence-types.js";
import { mapPath } from "./past.js";

/** The role `auditor` of an audit log may ask these, and is no inspector. */
const AUDIT_ENDPOINTS = new Map([
  ["audit", "/audit/batches"],
  ["audit.erased", "/audit/erasures"],
  ["audit.index", "/audit/index"],
  ["audit.notices", "/audit/notices"],
]);
/** With these the service does not answer this query. Any other error ends the check. */
const REFUSALS: readonly ClientErrorCode[] = ["not-found", "malformed", "not-held", "too-large"];
const NO_RIGHT: NoAnswer = {
  reason:
    "the service does not let this caller read the history of that map. Check the file as a user who may get such a " +
    "proof, and name the endpoint that gives it. A user whom `browse` allows needs no endpoint",
};

interface Asking {
  proof(subject: Subject, at: At | undefined): Promise<VerifiedProof>;
  pages(period: { since: Date; until: Date; endpoint: string; prefix?: string | undefined }): AsyncIterable<Page>;
}

interface Page {
  readonly page: string;
  readonly changes: readonly ProvenChange[];
  readonly facts: PeriodAnswer | undefined;
}

/** @param named - The endpoint that the user has named. It is not for the callers in a file. */
export function serviceReference(named: string | undefined, asking: Asking): Reference {
  const endpointFor = (map: string): string | undefined => (map === USERS_MAP ? undefined : named);
  const otherQuestion = { reason: `the endpoint ${named} is about another map or key than the file` };
  return {
    type: "service",

    async key({ map, key, at }) {
      const subject = { endpoint: endpointFor(map) ?? mapPath(map, "history?key64", key) };
      try {
        const { facts } = await asking
          .proof(subject, "time" in at ? new Date(at.time) : formatTxId(at.txId))
          .catch(async (error: unknown) => {
            if (errorCode(error) !== "malformed" || !("time" in at)) throw error;
            const now = await asking.proof(subject, undefined);
            if (now.facts.issuedAt < at.time) return now;
            throw error;
          });
        return facts.map === map && equalBytes(facts.key, key) ? facts : otherQuestion;
      } catch (error) {
        return noAnswer(error);
      }
    },

    async period({ map, prefix, since, until }, onChanges) {
      const period = { since: new Date(since), until: new Date(until) };
      const given = endpointFor(map);
      const ofAudit = prefix.length === 0 || map === "audit.index" ? AUDIT_ENDPOINTS.get(map) : undefined;
      const shown = contentOf(prefix);
      const text = typeof shown === "string" && shown !== "" ? { prefix: shown } : {};
      const ways = [
        ...(given === undefined ? [] : [{ endpoint: given, ...text }]),
        ...(ofAudit === undefined ? [] : [{ endpoint: ofAudit, ...text }]),
        ...(given === undefined ? [{ endpoint: mapPath(map, "changes?prefix64", prefix) }] : []),
      ];
      let refusal = otherQuestion;
      for (const way of ways) {
        let hasBegun = false;
        try {
          for await (const { page, changes, facts } of asking.pages({ ...period, ...way })) {
            // All pages of an export have the map and the prefix of the first.
            const own = hasBegun ? undefined : membersIn(page);
            if (own && (own.map !== map || JSON.stringify(own.prefix) !== JSON.stringify(shown))) break;
            hasBegun = true;
            onChanges(changes);
            if (facts !== undefined) return facts;
          }
        } catch (error) {
          refusal = noAnswer(error);
          if (hasBegun) break;
        }
      }
      return refusal;
    },
  };
}

function noAnswer(error: unknown): NoAnswer {
  if (!(error instanceof ClientError)) throw error;
  if (error.code === "unauthenticated" || error.code === "forbidden") return NO_RIGHT;
  if (REFUSALS.includes(error.code)) return { reason: `the service answers "${error.message}"` };
  throw error;
}
