/**
 * Decodes text as editors and shells save it: UTF-8 or UTF-16, with or without a byte order mark.
 * It never guesses a code page such as Windows-1252, because a wrong guess would change letters
 * without a warning. Line ends stay as they are, since they can be data, as in a cell of a CSV
 * file.
 */
import { concat } from "../bytes.js";
import { InputError } from "./errors.js";

type Encoding = "utf-8" | "utf-16le" | "utf-16be";

/** The first four bytes tell the encoding. */
const HEAD_BYTES = 4;

/**
 * Decodes a whole file, and drops its byte order mark.
 * @throws {InputError} `not-text`. The message names the line.
 * @example
 * const settings = decodeText(await readFile("node0.yaml"));
 */
export function decodeText(input: Uint8Array | string): string {
  const text = typeof input === "string" ? input : [...decodePiece(input, encodingOf(input), 1)].join("");
  return text.replace(/^\uFEFF+/, "");
}

/**
 * Decodes a file of any size, piece by piece. The pieces together are what `decodeText` returns.
 * @throws {InputError} `not-text`, after it has yielded all text before the invalid byte.
 */
export async function* decodeTextStream(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string, void> {
  let encoding: Encoding | undefined;
  let rest: Uint8Array = new Uint8Array();
  let line = 1;
  let isStart = true;
  function* decode(bytes: Uint8Array): Generator<string> {
    for (const piece of decodePiece(bytes, encoding ?? encodingOf(bytes), line)) {
      const text = isStart ? decodeText(piece) : piece;
      if (text === "") continue;
      isStart = false;
      line += countLineEnds(text);
      yield text;
    }
  }
  for await (const chunk of chunks) {
    rest = concat([rest, chunk]);
    // A short line from a pipe must not wait for more. More bytes are needed only after a byte
    // order mark or a zero.
    const isPlain = rest.length >= 2 && rest.subarray(0, 2).every((byte) => byte > 0 && byte < 0xfe);
    if (encoding === undefined && rest.length < HEAD_BYTES && !isPlain) continue;
    encoding ??= encodingOf(rest);
    const whole = wholeCharacters(rest, encoding);
    yield* decode(rest.subarray(0, whole));
    rest = rest.subarray(whole);
  }
  yield* decode(rest);
}

/** Without a mark, a zero in the first character shows UTF-16, because UTF-8 text has no zeros. */
function encodingOf([first, second, third, fourth]: Uint8Array): Encoding {
  if ((first === 0 && second === 0) || (third === 0 && fourth === 0)) {
    throw new InputError("not-text", "it is binary data or UTF-32. Save it as UTF-8");
  }
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  if (second === 0) return "utf-16le";
  return first === 0 ? "utf-16be" : "utf-8";
}

/** The length of `bytes` without a last character that is cut. */
function wholeCharacters(bytes: Uint8Array, encoding: Encoding): number {
  if (encoding !== "utf-8") {
    const even = bytes.length - (bytes.length % 2);
    const highByte = bytes[encoding === "utf-16le" ? even - 1 : even - 2] ?? 0;
    return (highByte & 0xfc) === 0xd8 ? even - 2 : even; // the first half of a surrogate pair
  }
  // RFC 3629 §3: the leading ones of a character's first byte count its bytes.
  for (let back = 1; back <= 3; back++) {
    const ones = Math.clz32(~((bytes.at(-back) ?? 0) << 24));
    if (ones !== 1) return ones > back ? bytes.length - back : bytes.length;
  }
  return bytes.length;
}

/** Yields the valid text at the start of `bytes`, and then throws if more follows. */
function* decodePiece(bytes: Uint8Array, encoding: Encoding, firstLine: number): Generator<string> {
  const attempt = (length: number, stream: boolean): string | undefined => {
    try {
      return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes.subarray(0, length), { stream });
    } catch {
      return undefined;
    }
  };
  const text = attempt(bytes.length, false);
  if (text !== undefined) return yield text;
  let valid = 0;
  let invalid = bytes.length;
  while (invalid - valid > 1) {
    const middle = (valid + invalid) >>> 1;
    if (attempt(middle, true) === undefined) invalid = middle;
    else valid = middle;
  }
  const before = attempt(valid, true) ?? "";
  yield before;
  const name = encoding === "utf-8" ? "UTF-8" : "UTF-16";
  throw new InputError("not-text", `line ${firstLine + countLineEnds(before)} is not ${name} text. Save it as UTF-8`);
}

function countLineEnds(text: string): number {
  let count = 0;
  for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) count += 1;
  return count;
}
