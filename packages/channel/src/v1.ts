/** Entry point `@sealane/channel/v1`: the channel protocol of existing CCF nodes. */
export { ChannelV1 } from "./channel.js";
