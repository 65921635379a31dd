/** Entry point `@sealane/client` in Node. `browser.ts` replaces it in browsers. */
import type { Schema } from "@sealane/wire/api";
import type { ApplicationClient, ConnectOptions, ProvingClient } from "./interface.js";
import { NodeClient } from "./node/node-client.js";
import { nodePlatform } from "./node/platform.js";
import type { RecordsClient } from "./records-client.js";

/** Only a program's own `RecordsClient` may lack `log`. */
type WithLogs<Input = unknown, Output = Input> = RecordsClient<Input, Output> &
  Required<Pick<RecordsClient<Input, Output>, "log">>;

/** Connects to a service, and checks and types the values of its records with a schema. */
export function connect<Input, Output>(
  options: ConnectOptions & { readonly schema: Schema<Input, Output> },
): WithLogs<Input, Output>;
/**
 * Connects to a service. It opens the first connection with the first call.
 * @throws {ClientError} `malformed` when an option is invalid.
 * @example
 * const client = connect({ urls: ["https://127.0.0.1:8001"], serviceCertificate });
 * const { txId } = await client.put("ship-1", { name: "Vega" });
 */
export function connect(options: ConnectOptions): WithLogs;
/**
 * Connects to a service whose application has the type `App`. Import only its type, so that no code
 * of the application gets into your program.
 * @example
 * import type { bank } from "./bank.js";
 * const api = connect<typeof bank>({ urls, serviceCertificate });
 * const { balance, txId } = await api.call("POST /transfers", { body: { from, to, amount } });
 */
export function connect<App>(options: ConnectOptions): ApplicationClient<App>;
export function connect(options: ConnectOptions): ProvingClient {
  return new NodeClient(options, nodePlatform(options));
}

export { Decimal, isRecordKey, migrationOf } from "@sealane/wire/api";
export { Auditor, type AuditorOptions, ContradictionError } from "./auditor.js";
export type { CallOptions, NamedCaller } from "./call-options.js";
export { ATTEMPT_TIMEOUT_MS_DEFAULT, TIMEOUT_MS_DEFAULT } from "./calls.js";
export type { Fetch, FetchAnswer, FetchInit } from "./carriers/platform.js";
export type { Clock } from "./clock.js";
export { BACKOFF_MS_MAX, BACKOFF_MS_MIN, type ClientOptions, createClient } from "./deprecated.js";
export { ClientError, type ClientErrorCode, type ClientErrorDetails } from "./errors.js";
export type {
  At,
  ProofRequest,
  ReceiptChecks,
  ReceiptForm,
  Subject,
  TrustOptions,
  VerifiedProof,
  VerifiedReceipt,
} from "./evidence-types.js";
export type { ChangesOptions, RangeOptions, RecordChange, RecordsChange } from "./history.js";
export type {
  ApplicationClient,
  CallRequest,
  Client,
  ClientCertificate,
  ConnectOptions,
  GetOptions,
  ListOptions,
  ProvingClient,
  PutAnswer,
  PutManyOptions,
  PutManyResult,
  PutOptions,
  ReceiptOptions,
  RemoveOptions,
  RequestTo,
} from "./interface.js";
export { URLS_MAX } from "./origins.js";
export { type AtOptions, type ExportOptions, type ExportPage, Proofs, type StateOptions } from "./proofs.js";
export type { AppendedEvent, AppendOptions, BatchRecord, EventsOptions, RecordsClient } from "./records-client.js";
export type { ReportOptions } from "./report/options.js";
