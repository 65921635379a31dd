/** Entry point `@sealane/channel`: an authenticated, encrypted channel between two nodes. */
export { Channel } from "./channel.js";
export type { ChannelOptions, ChannelStateName, FrameVerdict, OpenedRecord } from "./channel-end.js";
export * from "./deprecated/exports.js";
export type { ChannelErrorCode, HandshakeErrorCode, RecordErrorCode, TimeoutCode } from "./errors.js";
export { type ChannelLimits, DEFAULT_LIMITS, FAILED_OPENS_MAX, RECORDS_MAX } from "./limits.js";
export type { ChannelOutput, ExchangeStep } from "./output.js";
export type { ChannelSelf, ChannelTrust } from "./party.js";
