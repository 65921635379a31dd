/** The published log in a store. */
import type { FileStore } from "@sealane/ledger/backup";
import { type LogPlace, NOTE_BYTES_MAX } from "@sealane/ledger/witness";
import { OperateError } from "../errors.js";

const CHECKPOINT = { contentType: "text/plain; charset=utf-8", cacheControl: "no-cache" };
/** The name of a tile includes its width, so its content never changes. */
const TILE = { contentType: "application/octet-stream", cacheControl: "max-age=31536000, immutable" };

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
