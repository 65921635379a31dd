/** What `@sealane/channel` exported in 0.1.0, and keeps for programs of that release. */

/** @deprecated Use `Channel["version"]`. */
export type ChannelVersionNumber = 1 | 2;
