/**
 * Entry point `@sealane/client/follow`: delivers the changes of a service to a table of PostgreSQL,
 * or to a webhook (docs/spec/following.md). It works in Node, with any client.
 */
export { ContradictionError } from "@sealane/verify/parts";
export type { CursorStore } from "./follow/cursor-file.js";
export type { FollowOptions } from "./follow/follower.js";
export type { FollowedTransaction } from "./follow/source.js";
export { type Database, followToTable, type TableOptions } from "./follow/table.js";
export { DeliveryError, type DeliveryErrorCode } from "./follow/target.js";
export { followToWebhook, type WebhookOptions } from "./follow/webhook.js";
