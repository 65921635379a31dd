/** Makes sure that neither a typo nor the kind of a file lets a demand go unchecked. */
import { fieldsOf } from "@sealane/wire";
import { ANY, checkOptions, isRecoveryName, type Known } from "@sealane/wire/internal";
import { KIND_NAMES, type Kind, kindName } from "./kinds.js";
import { LEVELS } from "./level.js";
import { ReceiptError } from "./receipt/errors.js";
import type { VerifyOptions } from "./verdict.js";

/** A Unix time in seconds stays below this until the year 5138, and one in ms is far above it. */
const SECONDS_MAX = 1e11;
const WITH_ROOT: readonly Kind[] = ["receipt", "proof", "audit-file", "state-file"];

type Rule = readonly [expected: string, fits: (value: unknown) => boolean, kinds?: readonly Kind[]];

/** For each option: its form, and the kinds of file for which it means something. */
const RULES: Readonly<Record<keyof VerifyOptions, Rule>> = {
  serviceCertificate: ["text or bytes", isContent],
  kinds: ["a list of kinds", (list) => Array.isArray(list) && list.every((kind) => Object.hasOwn(KIND_NAMES, kind))],
  asked: ["{ map?, key?, row?, prefix?, log?, table?, since?, until?, at? }, with times in ms", isAsked],
  details: ["true or false", (value) => typeof value === "boolean", ["audit-file"]],
  level: [`one of ${LEVELS.join(", ")}`, (value) => LEVELS.some((level) => level === value)],
  acceptedRecoveries: [
    'a list of transactions with their times, such as ["4.7@2026-03-01T11:05:12.480Z"]',
    (list) => Array.isArray(list) && list.every(isRecoveryName),
  ],
  isKnownViewer: ["a function", isFunction],
  claims: ["bytes", ArrayBuffer.isView, ["receipt", "witness-proof"]],
  record: ["bytes or a function", (value) => ArrayBuffer.isView(value) || isFunction(value), ["receipt", "proof"]],
  witnesses: [
    "{ policy: parsePolicy(text), log?: { read }, recent?: { now, ageMax } }, with times in seconds",
    isWitnesses,
    [...WITH_ROOT, "witness-proof", "checkpoint"],
  ],
  timestamps: [
    "{ authority: timestampAuthority(pem), delayMsMax?, pauseMsMax? }",
    isTimestamps,
    ["proof", "audit-file", "state-file"],
  ],
  consistency: ["text or bytes", isContent, WITH_ROOT],
  identities: ["text or bytes", isContent, WITH_ROOT],
  ledger: ["{ root, serviceIds }", isLedger, WITH_ROOT],
  reference: [
    "what `Proofs.confirm` or `confirmWithLedger` passes",
    isReference,
    ["proof", "audit-file", "state-file"],
  ],
  now: ["a time in ms since 1970", (value) => Number.isFinite(value) && Number(value) >= SECONDS_MAX],
  onRows: ["a function", isFunction],
  onProgress: ["a function", isFunction],
  crypto: ["the result of suiteCrypto", (value) => isFunction(fieldsOf(value).sha256)],
};

/** @throws {TypeError} for an option that is missing, unknown, or has another form. */
export function requireValid(options: VerifyOptions): void {
  checkOptions("verify", options, anyOf(...Object.keys(RULES)));
  const { asked, witnesses, timestamps, ledger } = options ?? {};
  checkOptions('"asked"', asked, anyOf("map", "key", "row", "prefix", "log", "table", "since", "until", "at"));
  checkOptions('"witnesses"', witnesses, anyOf("policy", "log", "recent"));
  checkOptions('"recent" of "witnesses"', witnesses?.recent, anyOf("now", "ageMax"));
  checkOptions('"timestamps"', timestamps, anyOf("authority", "delayMsMax", "pauseMsMax"));
  checkOptions('"ledger"', ledger, anyOf("root", "serviceIds"));
  for (const [name, [expected, fits]] of Object.entries(RULES)) {
    const value = fieldsOf(options)[name];
    if (value === undefined ? name === "serviceCertificate" && options.witnesses === undefined : !fits(value))
      throw new TypeError(`the option "${name}" must be ${expected}`);
  }
}

function anyOf(...names: readonly string[]): Known {
  return Object.fromEntries(names.map((name) => [name, ANY]));
}

/** @throws {ReceiptError} `cannot-check`. */
export function requireFit(kind: Kind, options: VerifyOptions): void {
  const { kinds = [kind] } = options;
  const what = `this is ${kindName(kind)}`;
  if (!kinds.includes(kind)) throw cannotCheck(`${what}, not ${kinds.map(kindName).join(" or ")}`);
  for (const [name, [, , fitting = [kind]]] of Object.entries(RULES)) {
    if (fieldsOf(options)[name] !== undefined && !fitting.includes(kind))
      throw cannotCheck(`${what}, which cannot be checked with the option "${name}"`);
  }
}

export function cannotCheck(why: string): ReceiptError {
  return new ReceiptError("cannot-check", why);
}

export function isContent(value: unknown): value is Uint8Array | string {
  return typeof value === "string" || ArrayBuffer.isView(value);
}

function isFunction(value: unknown): boolean {
  return typeof value === "function";
}

function isAsked(value: unknown): boolean {
  const {
    map = "",
    key = "",
    row = [""],
    prefix = "",
    log = "",
    table = "",
    since = 0,
    until = 0,
    at = 0,
  } = fieldsOf(value);
  return (
    Array.isArray(row) &&
    row.length > 0 &&
    [map, log, table, ...row].every((text) => typeof text === "string") &&
    [key, prefix].every(isContent) &&
    [since, until].every(Number.isFinite) &&
    (typeof at === "string" || Number.isFinite(at))
  );
}

function isLedger(value: unknown): boolean {
  const { root, serviceIds } = fieldsOf(value);
  return ArrayBuffer.isView(root) && Array.isArray(serviceIds);
}

function isReference(value: unknown): boolean {
  const { type, key, period } = fieldsOf(value);
  return (type === "service" || type === "ledger") && isFunction(key) && isFunction(period);
}

function isTimestamps(value: unknown): boolean {
  const { authority, delayMsMax = 0, pauseMsMax = 0 } = fieldsOf(value);
  const hasBounds = [delayMsMax, pauseMsMax].every((ms) => typeof ms === "number" && ms >= 0);
  return isFunction(authority) && hasBounds;
}

function isWitnesses(value: unknown): boolean {
  const { policy, log, recent } = fieldsOf(value);
  const { now, ageMax } = fieldsOf(recent);
  return (
    Array.isArray(fieldsOf(policy).logs) &&
    (log === undefined || isFunction(fieldsOf(log).read)) &&
    (recent === undefined || (typeof now === "number" && now < SECONDS_MAX && typeof ageMax === "number"))
  );
}
