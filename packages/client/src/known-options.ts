/**
 * Finds the options that a call would ignore. The compiler finds most of them, but not in plain
 * JavaScript. A call that a release has offered only warns, so that its programs keep working.
 */
import { fieldsOf, safeText } from "@sealane/wire";
import { malformed } from "./errors.js";

/** The options of one call, each with its values. The call itself checks those with `ANY`. */
export type Known<Options = Record<string, unknown>> = {
  readonly [Name in keyof Options]-?: readonly unknown[];
};

export const ANY: readonly unknown[] = [];
export const FLAG: readonly unknown[] = [true, false];
const CONSISTENCY = ["linearizable", "serializable"];
/** A program may make the names of its options from data. */
const WARNINGS_MAX = 1_000;
const NAME_CHARS_MAX = 40;

export const OF_A_CALL = { signal: ANY, timeoutMs: ANY, as: ANY };
export const OF_TRUST = { serviceCertificate: ANY, crypto: ANY };
const OF_A_RANGE = {
  ...{ from: ANY, to: ANY, after: ANY, newestFirst: FLAG, watch: FLAG, positions: FLAG, pageSize: ANY },
  ...{ consistency: CONSISTENCY, onRecovery: ANY, ...OF_A_CALL },
};
const OF_CONNECT = {
  ...{ urls: ANY, serviceCertificate: ANY, clientCertificate: ANY, attested: ANY, headers: ANY, schema: ANY },
  ...{ numbers: ["exact"], gather: FLAG, follow: FLAG, timeoutMs: ANY, attemptTimeoutMs: ANY },
  ...{ fetch: ANY, random: ANY, clock: ANY },
};
/** The methods of a client that are missing here have only the options of every call. */
const OF_METHODS: Readonly<Record<string, Known>> = {
  call: { params: ANY, query: ANY, headers: ANY, body: ANY, ...OF_A_CALL },
  put: { if: ANY, commit: ["committed", "async"], ...OF_A_CALL },
  get: { consistency: CONSISTENCY, ...OF_A_CALL },
  remove: { if: ANY, ...OF_A_CALL },
  list: { prefix: ANY, after: ANY, order: ANY, ...OF_A_CALL },
  receipt: { form: ANY, claims: ANY, ...OF_TRUST, ...OF_A_CALL },
  proof: { at: ANY, record: FLAG, callers: FLAG, ...OF_TRUST, ...OF_A_CALL },
  history: OF_A_RANGE,
  entries: OF_A_RANGE,
  changes: { prefix: ANY, ...OF_A_RANGE },
};

/** The warnings that this process has had. */
export const warned: Set<string> = new Set();

/** @throws {ClientError} `malformed`. */
export function refuseUnknown(call: string, options: unknown, known: Known): void {
  const [problem] = problemsIn(call, options, known);
  if (problem !== undefined) throw malformed(problem);
}

export function warnOfUnknown(call: string, options: unknown, known: Known = OF_METHODS[call] ?? OF_A_CALL): void {
  for (const problem of problemsIn(call, options, known)) warnOnce(problem);
}

/** `connect` also takes a whole cluster of `startCluster`, whose other fields are no mistake. */
export function warnOfConnect(call: string, options: object): void {
  const { nodes: _, memberKey: __, stop, ...others } = fieldsOf(options);
  warnOfUnknown(call, typeof stop === "function" ? others : options, OF_CONNECT);
}

export function warnOnce(text: string): void {
  if (warned.has(text)) return;
  if (warned.size >= WARNINGS_MAX) warned.clear();
  warned.add(text);
  if (typeof globalThis.process?.emitWarning === "function") globalThis.process.emitWarning(text, "Sealane");
  // biome-ignore lint/suspicious/noConsole: a browser has no other place for a warning
  else console.warn(`Sealane: ${text}`);
}

/** No message quotes a value, which may be a secret. */
function problemsIn(call: string, options: unknown, known: Known): string[] {
  // A Date, a Map, a signal and URLSearchParams would look empty.
  if (Object.prototype.toString.call(options) !== "[object Object]")
    return [`${call} takes its options as a plain object, with ${Object.keys(known).join(", ")}`];
  const problems: string[] = [];
  const given = fieldsOf(options);
  for (const name in given) {
    const values = Object.hasOwn(known, name) ? known[name] : undefined;
    if (given[name] === undefined || values === ANY || values?.includes(given[name])) continue;
    problems.push(
      values === undefined
        ? `${call} has no option "${safeText(name.slice(0, NAME_CHARS_MAX))}". It has ${Object.keys(known).join(", ")}`
        : `the option "${name}" of ${call} must be ${values.map((each) => JSON.stringify(each)).join(" or ")}`,
    );
  }
  return problems;
}
