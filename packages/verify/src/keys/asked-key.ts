/** Compares the key or the prefix of a file with the one that its reader has typed. */
import { equalBytes, hex, utf8 } from "@sealane/wire";
import { withLongEscapes } from "@sealane/wire/internal";
import { decoded } from "../proof/decoded.js";
import { quoted, visibleText } from "../visible-text.js";
import { codecsText } from "./key-codec.js";
import { firstCodecOf, type Reading } from "./reading.js";
import { hasNeedlessQuotes, looksSpelled } from "./spelled-key.js";
import { namedBytes, standsFor, typedText } from "./typed-key.js";

/** @returns Why the file is about another one. Undefined if it fits. */
export function keyDifference(reading: Reading, asked: string | Uint8Array): string | undefined {
  const { part, bytes, codecs, doubt } = reading;
  if (doubt === "foreign")
    return `its ${part} is 0x${hex(bytes)}, and the keys of that map had the codec ${codecsText(codecs)} then, which never writes those bytes`;
  if (fits(reading, asked)) return undefined;
  if (typeof asked === "string" && isSpelledOut(reading) && equalBytes(utf8(asked), bytes))
    return `its ${part} takes your quotes, escapes or line end literally. Ask for a file about the text that they stand for. If you mean exactly what you have typed, give the ${part} as {"hex":"${hex(bytes)}"}`;
  if (
    typeof asked === "string" &&
    hasNeedlessQuotes(asked) &&
    codecs.includes("text") &&
    standsFor(asked, "text", part, bytes)
  )
    return `its ${part} does not have the quotes that you have typed. Leave them out. If they are part of the ${part}, ask for a file about ${quoted(asked)}`;
  const wanted = typeof asked === "string" ? quoted(asked) : keyText({ ...reading, bytes: asked });
  const difference = `its ${part} is ${keyText(reading)}, but you asked for ${wanted}`;
  if (asked.length === 0 || bytes.length === 0 || codecs.every((codec) => codec === "plain")) return difference;
  if (!codecs.includes(null)) return `${difference}. The keys of that map had the codec ${codecsText(codecs)} then`;
  return `${difference}. The file does not say which codec the keys of that map had. Check it with --with, or ask for one of the current format`;
}

/** @returns The bytes, if the reader has named them and so needs no codec. */
export function askedBytes({ codecs }: Reading, asked: string | Uint8Array | undefined): Uint8Array | undefined {
  if (typeof asked !== "string") return asked;
  // Under these codecs, that text is a key of its own.
  const isKey = codecs.length > 0 && codecs.every((codec) => codec === "plain" || codec === "text" || codec === "json");
  return isKey ? undefined : namedBytes(asked);
}

/** Names a key or a prefix inside a sentence. Only text has quotes around it. */
export function keyText({ part, bytes, codecs, doubt }: Reading): string {
  const [typed] = codecs.flatMap((codec) => (codec === "text" ? [] : (typedText(bytes, codec, part) ?? [])));
  if (typed !== undefined && bytes.length > 0) {
    // Further quotes would turn JSON into another key.
    if (codecs.every((codec) => firstCodecOf(codec) === "json"))
      return visibleText(codecs.every((codec) => standsFor(`${typed}"`, codec, part, bytes)) ? `${typed}"` : typed);
    if (!equalBytes(utf8(typed), bytes)) return visibleText(typed);
  }
  const { type, text } = decoded(bytes, doubt === "foreign" ? "bytes" : undefined);
  return type === "hex" ? `0x${text}` : withLongEscapes(quoted(text));
}

function fits(reading: Reading, asked: string | Uint8Array): boolean {
  const { part, bytes, codecs, isEmpty } = reading;
  const named = askedBytes(reading, asked);
  if (named !== undefined || typeof asked !== "string") return named !== undefined && equalBytes(named, bytes);
  if (isSpelledOut(reading)) {
    if (asked === `{"hex":"${hex(bytes)}"}`) return true;
    if (isEmpty && equalBytes(utf8(asked), bytes)) return false;
  }
  // A map that never had an entry has no codec, and lacks every key.
  if (codecs.length === 0)
    return (asked !== "" && decoded(bytes).type === "hex") || fits({ ...reading, codecs: ["plain", "json"] }, asked);
  // A key that the file shows may spell a number in its own way.
  if (part === "key" && !isEmpty && codecs.includes("json") && equalBytes(utf8(asked), bytes)) return true;
  const isLiteral = hasNeedlessQuotes(asked);
  return codecs.some((codec) => standsFor(asked, isLiteral && codec === "text" ? "plain" : codec, part, bytes));
}

function isSpelledOut({ bytes, codecs }: Reading): boolean {
  const isText = codecs.length > 0 && codecs.every((codec) => firstCodecOf(codec) === "text");
  return isText && looksSpelled(decoded(bytes, "text").text);
}
