/** Formats the entries of a ledger: as lines for people, or as one JSON object. */
import { type DecodedEntry, type PlacedEntry, type Shown, type ShownMap, shownMaps } from "@sealane/ledger";
import { formatTxId, hex, type WriteSet } from "@sealane/wire";

/** Lines for people show only the start of longer keys and values. JSON has them in full. */
const SHOWN_CHARS_MAX = 160;

export function entryJson({ file, offset }: PlacedEntry, entry: DecodedEntry): object {
  const { view, seqno, flags, entryType, bytes, signature, publicMaps, privateMaps } = entry;
  const signed = signature ?? entry.coseOnly;
  return {
    txId: formatTxId({ view, seqno }),
    view,
    seqno,
    file,
    offset,
    bytes: bytes.length,
    type: entryType,
    flags,
    signature: signed === undefined ? null : { node: signature?.node ?? null, root: hex(signed.root) },
    public: shownMaps(publicMaps),
    private: privateMaps === undefined ? null : shownMaps(privateMaps),
  };
}

export function entryLines({ file, offset }: PlacedEntry, entry: DecodedEntry): string[] {
  const { isSignature, signature, bytes, publicMaps, privateMaps } = entry;
  const kind = isSignature ? `, signed by ${signature?.node ?? "the service"}` : "";
  return [
    `${formatTxId(entry)}  ${bytes.length} bytes at ${offset} of ${file}${kind}`,
    ...mapLines(publicMaps),
    ...(privateMaps === undefined ? ["  private maps are encrypted"] : mapLines(privateMaps)),
  ];
}

export function mapLines(maps: WriteSet): string[] {
  return shownMaps(maps).flatMap(linesOf);
}

function linesOf({ name, writes, removes }: ShownMap): string[] {
  return [
    `  ${name}`,
    ...writes.map(({ key, value }) => `    ${short(key)} = ${short(value)}`),
    ...removes.map((key) => `    ${short(key)} removed`),
  ];
}

function short(value: Shown): string {
  const text = typeof value === "string" ? value.replace(/\s+/g, " ") : `0x${value.hex}`;
  return text.length > SHOWN_CHARS_MAX ? `${text.slice(0, SHOWN_CHARS_MAX)}… (${text.length} characters)` : text;
}
