/**
 * Entry point `@sealane/channel/internal`: a channel that does not load the library for ML-KEM. A
 * node needs it, because an embedded ledger runs the same code and has no peers. It may change in
 * any release.
 */
export { ChannelEnd, type ChannelOptions, type FrameVerdict } from "./channel-end.js";
export type { ChannelSelf } from "./party.js";
