/** Today's library, in the form in which tools/release-data keeps those of earlier releases. */
export * as kv from "@sealane/kv";
export * as node from "@sealane/node";
