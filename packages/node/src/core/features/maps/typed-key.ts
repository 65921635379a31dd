/**
 * Turns a key as people see it into its bytes, for a history or an index (docs/spec/node.md §5.8).
 * These routes take any spelling of a number, which the stricter rules of a proof refuse.
 */
import { type Codec, integer, json, rawBytes, tuple, u64, utf8Text } from "@sealane/kv";
import { encodeTyped } from "@sealane/ledger/internal";
import { type CodecForm, fieldsOf, fromHex, utf8 } from "@sealane/wire";
import { exactNumber, parseJsonNumbers } from "@sealane/wire/api";
import { malformed } from "../../../base/errors.js";

const HEX: Codec<unknown> = {
  encode: (value) => rawBytes.encode(fromHex(String(fieldsOf(value).hex))),
  decode: rawBytes.decode,
};
const CODECS = { text: utf8Text, json: json((value) => value, { numbers: "exact" }), u64, integer, bytes: HEX };

/**
 * @param isPrefix - The first parts of a tuple are enough then, and so is the first part alone.
 * @throws RequestError `malformed`.
 */
export function typedKey(text: string, form: CodecForm | undefined, isPrefix = false): Uint8Array {
  // Lists put a text in quotes if it looks like another value.
  const isQuoted = form === "text" && !isPrefix && /^".*"$/s.test(text);
  if (form === undefined || (form === "text" && !isQuoted)) return utf8(text);
  if (isPrefix && typeof form !== "string" && !text.startsWith("["))
    return escaped(typedKey(text, form[0] ?? "text", true));
  const asInProof = form === "bytes" ? encodeTyped(text, [form], "key") : undefined;
  if (asInProof instanceof Uint8Array) return asInProof;
  try {
    const [codec, value] = [codecOf(form), parseJsonNumbers(text, exactNumber)];
    return (isPrefix ? codec.encodePrefix?.(value as never) : undefined) ?? codec.encode(value); // it throws for another type
  } catch {
    throw malformed(`Expected a key of the form ${JSON.stringify(form)}, written as \`sealane list\` shows it.`);
  }
}

/** The bytes with which a tuple begins if its first part begins with these. */
export function escaped(part: Uint8Array): Uint8Array {
  return tuple(rawBytes).encode([part]).subarray(0, -2);
}

function codecOf(form: CodecForm | null): Codec<unknown> {
  if (form === null) return utf8Text;
  return typeof form === "string" ? CODECS[form] : tuple(...form.map(codecOf));
}
