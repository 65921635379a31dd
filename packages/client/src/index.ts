/** Entry point `@sealane/client` in Node. `browser.ts` replaces it in browsers. */
export { Decimal, isRecordKey, migrationOf } from "@sealane/wire/api";
export { Auditor, type AuditorOptions, ContradictionError } from "./auditor.js";
export type { CallOptions, NamedCaller } from "./call-options.js";
export { ATTEMPT_TIMEOUT_MS_DEFAULT, TIMEOUT_MS_DEFAULT } from "./calls.js";
export type { Fetch, FetchAnswer, FetchInit } from "./carriers/platform.js";
export type { Clock } from "./clock.js";
export { connect } from "./connect.js";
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
