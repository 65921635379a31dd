/** Decides all that the auditor's page says about a file. It needs no browser. */

import { nobleVerifier } from "@sealane/crypto/verifier";
import {
  type FileContent,
  type Level,
  ReceiptError,
  suiteCrypto,
  type Valid,
  type Verdict,
  verify,
} from "@sealane/verify";
import { isBroken, RECORDS_MAP, readServices, shownLog, TIMESTAMPS_UNCHECKED } from "@sealane/verify/internal";
import { isOtherSigner, quoted, visibleText } from "@sealane/verify/parts";
import { hex } from "@sealane/wire";
import { type Headline, headlineOf } from "../../headline.js";
import { reasonOf, sentenceOf, witnessesOf } from "../../reader.js";
import { type Advice, adviceOf, REFUSED } from "./advice.js";
import { ChangeRows } from "./changes.js";
import { LOG_LABELS, LOG_VALUES, logRowOf, type Row, type Table } from "./rows.js";
import { Zone } from "./time.js";

/** Web Crypto needs a promise for each hash, which takes longer than the hash. */
const crypto = suiteCrypto(nobleVerifier);
const KINDS = ["audit-file", "state-file"] as const;
const OTHER_KEY =
  ". A restore gives a ledger a new certificate, so choose all that you have got from the issuer. If members have changed the key of a service, check the file with `sealane verify --with`";
const NOT_CHECKED = "Not yet checked";
export const NO_SIGNER = "Anybody can start a service and make such a file.";

/** A file that the reader has chosen. */
export interface Chosen {
  readonly name: string;
  readonly content: Uint8Array | string;
}

export interface Trusted {
  /** The certificate that the file has brought. It counts only if the reader has chosen none. */
  readonly carried: string;
  readonly certificate?: Chosen | undefined;
  readonly policy?: Chosen | undefined;
  readonly hasCheckpoint?: boolean;
  readonly timeZone?: string | undefined;
}

export interface Decision extends Headline, Advice {
  readonly result: Verdict["result"];
  readonly fields: Valid["fields"];
  readonly parts: readonly { readonly sign: "✓" | "!" | "✗"; readonly text: string }[];
  /** Says whose certificate was used. */
  readonly signer: string;
  /** Only a genuine file has these. */
  readonly level?: Level;
  readonly serviceId?: string;
  /** Another certificate of the reader may fit. */
  readonly needsOtherCertificate?: boolean;
  readonly table?: Table;
  /** The title of a report whose maker has given it none. */
  readonly subject?: string;
  /** The period of the changes, or the moment of a state. */
  readonly period?: string;
  readonly began?: string;
  /** What the file says of itself, unless the title says it. */
  readonly claim?: string;
  /** A sentence for each witness of the reader's policy that has signed. */
  readonly witnesses?: readonly string[];
}

/** What a pass through the file has found. It takes long, and the words for it do not. */
export interface Pass {
  readonly verdict: Verdict<(typeof KINDS)[number]> | ReceiptError;
  readonly rows: { readonly ofLog: readonly Row[]; readonly ofMap: ChangeRows };
}

export async function decide(file: FileContent, trusted: Trusted): Promise<Decision> {
  return decisionOf(await passThrough(file, trusted), trusted);
}

export async function passThrough(file: FileContent, trusted: Trusted): Promise<Pass> {
  const { carried, certificate, policy, timeZone } = trusted;
  const rows = { ofLog: [] as Row[], ofMap: new ChangeRows(new Zone(timeZone)) };
  try {
    const verdict = await verify(file, {
      crypto,
      serviceCertificate: certificate?.content ?? carried,
      witnesses: witnessesOf(policy?.content),
      kinds: KINDS,
      now: Date.now(),
      isKnownViewer: () => true, // no script can vouch for itself, and the page says so
      onRows: (changes) => {
        for (const change of changes) {
          if (change.type === "event" || change.type === "row") rows.ofLog.push(logRowOf(change));
          else rows.ofMap.add(change);
        }
      },
    });
    return { verdict, rows };
  } catch (error) {
    if (error instanceof ReceiptError) return { verdict: error, rows };
    throw error;
  }
}

/** Whether the reader's certificate has each key that the file carries. */
export function hasCarriedKeys({ carried, certificate }: Trusted): boolean {
  const keysOf = (given: Uint8Array | string): string[] => readServices(given).map(({ key }) => hex(key.spki));
  try {
    const own = keysOf(certificate?.content ?? carried);
    return keysOf(carried).every((key) => own.includes(key));
  } catch (error) {
    if (error instanceof ReceiptError) return false;
    throw error;
  }
}

/**
 * Whether a pass with the carried certificate stands for one that has its keys. The verdict on a
 * file without a signature does not say which key vouches for it.
 */
export function isFinal({ verdict }: Pass): boolean {
  if (verdict instanceof ReceiptError) return true;
  return verdict.error === undefined ? !verdict.facts.isUnsigned : !isOtherSigner(verdict.error);
}

export async function decisionOf({ verdict, rows }: Pass, trusted: Trusted): Promise<Decision> {
  const { certificate, policy } = trusted;
  if (verdict instanceof ReceiptError) return failure(verdict.message, "unchecked");
  if (verdict.error === undefined) return accepted(verdict, rows, trusted, await placeOf(verdict, certificate));
  const { result, error, title } = verdict;
  // A damaged certificate in the file is the file's fault.
  if (error.code === "bad-service-certificate" && certificate === undefined) return failure(error.message);
  const why = reasonOf(verdict, KINDS, policy !== undefined);
  if (certificate !== undefined && isOtherSigner(error))
    return { ...failure(why + OTHER_KEY, result), needsOtherCertificate: true };
  const refusal = failure(why, result);
  return error.code === "below-level" || error.name === "WitnessError" ? { ...refusal, title } : refusal;
}

export function failure(reason: string, result: "refused" | "unchecked" = "refused"): Decision {
  const title = result === "refused" ? "This file proves nothing" : "The file was not checked";
  const parts = [{ sign: "✗", text: sentenceOf(reason) }] as const;
  return { ...REFUSED, result, tone: "bad", title, fields: [], parts, signer: NO_SIGNER };
}

function accepted(
  verdict: Valid<(typeof KINDS)[number]>,
  rows: Pass["rows"],
  { certificate: own, hasCheckpoint = false, timeZone }: Trusted,
  place: string,
): Decision {
  const { result, level, fields, facts } = verdict;
  const parts = verdict.parts.map(({ isLimit, text }) => ({ sign: isLimit ? "!" : "✓", text }) as const);
  const signer =
    own === undefined
      ? "The file brought its own certificate, and anybody can make one. Choose your own, or compare the fingerprint of the service's key:"
      : `The service of your certificate ${place}${visibleText(own.name)} ${facts.isUnsigned ? "vouches for its root" : "signed it"}. This is the fingerprint of the service's key:`;
  const events = "events" in facts ? facts.events : undefined;
  const ofLog = events?.isState ? "Rows" : "Events";
  const { numbering } = facts;
  const isMarked = numbering?.isMarked === true;
  const isOfEvents =
    isMarked && !facts.isUnsigned && numbering.events === ("keys" in facts ? facts.keys : facts.changes);
  const ofMap = verdict.kind === "state-file" ? "Values" : "Changes";
  const table: Table =
    events === undefined
      ? { name: isOfEvents ? "Events" : ofMap, ...rows.ofMap.end(isOfEvents ? "Event" : "Key", isMarked) }
      : { name: ofLog, labels: LOG_LABELS[ofLog], rows: rows.ofLog, values: LOG_VALUES };
  const part = events?.row === undefined ? "" : "one row of ";
  const name = events === undefined ? shownLog(facts) : undefined;
  const logs = facts.prefix.length === 0 ? "all logs" : quoted(name ?? new TextDecoder().decode(facts.prefix));
  // A quiet month of a log has no event that would show what it is about.
  const isOfLog =
    isOfEvents || name !== undefined || (events === undefined && facts.map === RECORDS_MAP && logs.endsWith('/"'));
  const subject = `${table.name} of ${isOfLog ? logs : part + quoted(events?.table ?? events?.log ?? facts.map)}`;
  const zone = new Zone(timeZone);
  const hasOwnCertificate = own !== undefined;
  const headline = headlineOf(verdict, hasOwnCertificate);
  const advice = adviceOf({
    isProven: result === "proven",
    isBroken: headline.tone === "bad",
    hasBrokenLog: isBroken(facts),
    lacksDetails: "details" in facts && facts.details.missing > 0,
    level,
    hasOwnCertificate,
    hasCheckpoint,
  });
  // The details are folded, so this stands beside the headline too.
  const hasTimestamps = parts.some(({ text }) => text === TIMESTAMPS_UNCHECKED.text);
  const summary = advice.summary + (hasTimestamps ? " This page cannot check the file's time stamps." : "");
  const witnesses = (verdict.witnessed?.cosignatures ?? []).map(
    ({ witness, time }) => `The witness ${quoted(witness)} signed at ${zone.moment(1_000 * time)}.`,
  );
  const began = facts.began === undefined ? "" : `The ledger began ${zone.moment(facts.began)}`;
  const about = { serviceId: facts.serviceId, subject, period: periodOf(verdict, zone), began, witnesses };
  const words = hasOwnCertificate ? {} : withoutCertificate(verdict, headline);
  return { ...headline, ...words, ...advice, ...about, summary, result, level, fields, parts, signer, table };
}

/** Says which certificate has signed, if the reader's file has several. */
async function placeOf({ facts }: Valid<(typeof KINDS)[number]>, own: Chosen | undefined): Promise<string> {
  const all = own === undefined ? [] : readServices(own.content);
  const ids = await Promise.all(all.map(async ({ key }) => hex(await crypto.sha256(key.spki))));
  return ids.length > 1 ? `number ${ids.indexOf(facts.serviceId) + 1} of ${ids.length} in ` : "";
}

/** Good news must wait for the reader's certificate. Bad news is in the title at once. */
function withoutCertificate({ result, title }: Valid, { tone }: Headline): Pick<Decision, "title" | "claim"> {
  if (tone === "bad") return { title };
  const claim = `The file says: ${title}`;
  return result === "proven" ? { title: NOT_CHECKED, claim: `${claim}.` } : { title: `${NOT_CHECKED}. ${claim}` };
}

function periodOf({ kind, facts }: Valid<(typeof KINDS)[number]>, zone: Zone): string {
  if (kind === "state-file") return `As of ${zone.moment(facts.at)}`;
  return facts.events?.isState ? `As of ${zone.moment(facts.until - 1)}` : zone.period(facts.since, facts.until);
}
