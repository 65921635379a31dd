/** The published log in a store. */
import type { FileStore } from "@sealane/ledger/backup";
import { type LogPlace, type LogSource, NOTE_BYTES_MAX } from "@sealane/ledger/witness";
import { OperateError } from "../errors.js";
import { openStore, type StoreLocation } from "./open-store.js";

const CHECKPOINT = { contentType: "text/plain; charset=utf-8", cacheControl: "no-cache" };
/** The name of a tile includes its width, so its content never changes. */
const TILE = { contentType: "application/octet-stream", cacheControl: "max-age=31536000, immutable" };

/** Opens a published log for readers such as `buildWitnessProof`. */
export async function openLogSource(location: StoreLocation): Promise<LogSource> {
  return logPlace(await openStore(location));
}

export function logPlace(store: FileStore): LogPlace {
  return {
    async read(name, bytesMax = 0) {
      const limit = Math.max(bytesMax, NOTE_BYTES_MAX + 1);
      const bytes = await store.read(name, limit);
      if (bytes === undefined || bytes.length < limit) return bytes;
      throw new OperateError("bad-log", `"${name}" in "${store.location}" is too long to be a file of a log`);
    },
    write: (name, bytes) => store.write(name, bytes, /^checkpoint$|\/index$/.test(name) ? CHECKPOINT : TILE),
  };
}
