/** Reads what `/node/maps` sends as it is stored. */
import type { RecordChange } from "@sealane/client";
import { storedValue } from "@sealane/operate";
import { codecRecordOf, fromBase64, utf8 } from "@sealane/wire";

/** Bytes of a map: a text if they are printable (docs/spec/node.md §5.8). */
export type Content = string | { readonly base64: string };

export function bytesOf(content: Content): Uint8Array {
  return typeof content === "string" ? utf8(content) : fromBase64(content.base64);
}

/** Gives the change the value that its codec reads. */
export function decodedChange<Change extends RecordChange>(change: Change): Change {
  if (!("value" in change)) return { ...change, codecs: undefined };
  const bytes = bytesOf(change.value as Content); // that route sends nothing else
  // An entry with text keys and JSON values names no codecs.
  const form = change.codecs === undefined ? "json" : codecRecordOf(change.codecs).value;
  return { ...change, ...storedValue(bytes, form), codecs: undefined };
}
