/**
 * Entry point `@sealane/operate/in-folder/internal`: the log of an embedded ledger. It is always in
 * a directory, so no import leads from here to the S3 client, which a bundler could not find.
 */
import { directoryStore } from "@sealane/ledger/files";
import type { LogSource } from "@sealane/ledger/witness";
import { logPlace } from "../store/log-place.js";
import { type Hints, openPublisherWith, type Publisher, type PublisherOptionsWith } from "./publisher.js";

export { type AskNode, bringLogBack, isLogKept, keepLog, pageAfter, quietSizes } from "../folder/kept-log.js";
export { followLog, newLogKey, originOf, publicKeyOf } from "../folder/served-log.js";
export { forgetSettings, notedSettings, noteSettings } from "../folder/settings-notes.js";
export { readAuthorities } from "./authorities.js";

export function openLocalPublisher(options: PublisherOptionsWith<string>, hints?: Hints): Promise<Publisher> {
  return openPublisherWith((path) => directoryStore(path), options, hints);
}

export function localLog(path: string): LogSource {
  return logPlace(directoryStore(path));
}
