/** Entry point `@sealane/verify`: says what a file proves. It runs in Node.js and in browsers. */

export { anchoredPart } from "./anchored-part.js";
export type { Asked } from "./asked.js";
export type { AuditFacts, AuditRow } from "./audit-file/events.js";
export type { KeyCodec } from "./keys/key-codec.js";
export type { FileContent, Kind } from "./kinds.js";
export { LEVEL_TEXTS, LEVELS, type Level } from "./level.js";
export type { ProofFacts, ProvenChange, Recovery, Reference, StateFacts, UserRecord } from "./proof/facts.js";
export { ContradictionError } from "./receipt/contradiction.js";
export { ReceiptError } from "./receipt/errors.js";
export { type ReceiptCrypto, suiteCrypto } from "./receipt/receipt-crypto.js";
export type { KeyHistory, Standing } from "./standing.js";
export type { Dated, TimestampOptions } from "./timestamp/dating.js";
export type { Invalid, Valid, Verdict, VerifyOptions } from "./verdict.js";
export { verify } from "./verify.js";
export { WitnessError } from "./witness/errors.js";
export { parsePolicy } from "./witness/policy.js";
export type { LogSource } from "./witness/tiles.js";
