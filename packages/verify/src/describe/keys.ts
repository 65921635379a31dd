/** Says which map and which keys a file is about, and what its codecs leave open. */

import { withLongEscapes } from "@sealane/wire/internal";
import type { Asked } from "../asked.js";
import { askedBytes, keyText } from "../keys/asked-key.js";
import { codecsText, RECORDS_MAP } from "../keys/key-codec.js";
import { shownLog } from "../keys/log-of-file.js";
import { type Reading, readingOf } from "../keys/reading.js";
import { typedText } from "../keys/typed-key.js";
import type { PagedFacts } from "../level.js";
import { quoted } from "../visible-text.js";
import { bytesField, type Field, holds, limit, type Part } from "./words.js";

const EARLIER_FORM = "If a migration has brought that codec, the changes before it need a file of their own.";

interface KeyWords {
  /** The key or the prefix. A whole map has none. */
  readonly fields: readonly Field[];
  readonly name: string;
  /** It continues a headline, and is empty for records. */
  readonly inMap: string;
  /** It ends a headline. A file that has it is `limited`. */
  readonly doubt: string;
  readonly parts: readonly Part[];
}

export function keyWords(facts: PagedFacts, asked: Asked = {}): KeyWords {
  const reading = readingOf(facts);
  const { part, bytes, codecs, isEmpty } = reading;
  const isWholeMap = part === "prefix" && bytes.length === 0;
  const words = {
    fields: isWholeMap || ("prefix" in facts && shownLog(facts) !== undefined) ? [] : [spelled(keyField(reading))],
    name: keyText(reading),
    inMap: facts.map === RECORDS_MAP ? "" : ` in the map ${quoted(facts.map)}`,
    doubt: "",
  };
  const had = `The keys of this map had the codec ${codecsText(codecs)} then`;
  if (codecs.length === 0) {
    const inMap = ` in the map ${quoted(facts.map)}, which never had an entry`;
    return { ...words, inMap, parts: [limit("Nothing had ever been written to this map. Check its name.")] };
  }
  if (reading.doubt === "foreign") {
    const parts = [limit(`${had}, which never writes these bytes. Ask for a file that is made with --map.`)];
    return { ...words, doubt: ", but the keys of that map had another form", parts };
  }
  if (reading.doubt === undefined || askedBytes(reading, asked[part]) !== undefined) {
    const isTelling = isEmpty && !isWholeMap && facts.keyCodecs !== undefined && !codecs.includes(null);
    if (!isTelling) return { ...words, parts: [] };
    // An absent key may have existed under an earlier codec.
    const inMap = `${words.inMap}${part === "key" ? `, for as long as the keys had the codec ${codecsText(codecs)}` : ""}`;
    return { ...words, inMap, parts: [holds(`${had}. ${EARLIER_FORM}`)] };
  }
  const advice =
    reading.doubt === "mixed"
      ? `The keys of this map have had the codecs ${codecsText(codecs)}. Ask for the whole map, or for a time with one codec and the ${part} as it was then. A migration can end later than its last change.`
      : `The file does not name the codec of this map's keys. A new file or a check against the service can name a built-in one. If you know the bytes of your ${part}, ask for them as {"hex":"…"}.`;
  return { ...words, doubt: `, but this ${part} may have had another form`, parts: [limit(advice)] };
}

function spelled(shown: Field): Field {
  return shown.label.endsWith("(JSON string)") ? { ...shown, text: withLongEscapes(shown.text) } : shown;
}

function keyField(reading: Reading): Field {
  const { part, bytes, codecs, doubt } = reading;
  const label = part === "key" ? "Key" : "Key prefix";
  if (doubt === "foreign") return bytesField(label, bytes, "bytes");
  const codec = codecs.find((each) => typedText(bytes, each, part) !== undefined) ?? "plain";
  if (part === "key" || codec === "bytes") return bytesField(label, bytes, codec === "plain" ? undefined : codec);
  const text = keyText(reading);
  return /^("|0x)/.test(text) ? bytesField(label, bytes) : { label: `${label} (${codecsText([codec])})`, text };
}
