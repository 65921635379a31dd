/** The options of the client's calls, for the check that each call makes first. */
import { fieldsOf } from "@sealane/wire";
import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import { malformed } from "./errors.js";
import type { ConnectOptions } from "./interface.js";
import type { ReportOptions } from "./report/options.js";

const CONSISTENCY = ["linearizable", "serializable"];

export const OF_A_CALL = { signal: ANY, timeoutMs: ANY, as: ANY };
export const OF_TRUST = { serviceCertificate: ANY, crypto: ANY };
export const OF_A_RANGE = {
  ...{ from: ANY, to: ANY, after: ANY, newestFirst: FLAG, watch: FLAG, positions: FLAG, pageSize: ANY },
  ...{ consistency: CONSISTENCY, onRecovery: ANY, ...OF_A_CALL },
};
export const OF_CALL = { params: ANY, query: ANY, headers: ANY, body: ANY, ...OF_A_CALL };
export const OF_GET = { consistency: CONSISTENCY, ...OF_A_CALL };
export const OF_LIST = { prefix: ANY, after: ANY, order: ["ascending", "descending"], ...OF_A_CALL };
export const OF_RECEIPT = { form: ["json", "cose"], claims: ANY, ...OF_TRUST, ...OF_A_CALL };
export const OF_PROOF = { at: ANY, record: FLAG, callers: FLAG, ...OF_TRUST, ...OF_A_CALL };
export const OF_REPORT: Known<Omit<ReportOptions, symbol>> = {
  ...{ from: ANY, to: ANY, prefix: ANY, title: ANY, issuer: ANY, timeZone: ANY, record: FLAG, callers: FLAG },
  ...{ details: ANY, endpoint: ANY, checkpoints: ANY, onPage: ANY, ...OF_TRUST, ...OF_A_CALL },
};
const OF_CONNECT: Known<ConnectOptions> = {
  ...{ urls: ANY, serviceCertificate: ANY, clientCertificate: ANY, attested: ANY, headers: ANY, schema: ANY },
  ...{ numbers: ["exact"], gather: FLAG, follow: FLAG, timeoutMs: ANY, attemptTimeoutMs: ANY },
  ...{ fetch: ANY, random: ANY, clock: ANY },
};

export const NO_NAMES =
  "`as` needs an embedded ledger or `connect(setting)`. With `urls`, a service needs the credentials of a user";

/** The shared check, with the client's class of errors. @throws {ClientError} `malformed`. */
export function refuseUnknown(call: string, options: unknown, known: Known): void {
  checkOptions(call, options, known, malformed);
}

/** `connect` also takes a whole cluster of `startCluster`, whose other fields are no mistake. */
export function checkConnect(options: ConnectOptions): void {
  if (fieldsOf(options).as !== undefined) throw malformed(NO_NAMES);
  const { nodes: _, memberKey: __, stop, ...others } = fieldsOf(options);
  refuseUnknown("connect", typeof stop === "function" ? others : options, OF_CONNECT);
  refuseUnknown('"clientCertificate"', options.clientCertificate, {
    certificate: ANY,
    privateKey: ANY,
    passphrase: ANY,
  });
  if (options.headers !== undefined && typeof options.headers !== "function")
    throw malformed('"headers" must be a function that returns the headers');
}
