/** Prints an entry that a node returned: as lines for people, or as one JSON object. */
import { shownMaps } from "@sealane/ledger";
import { safeText } from "@sealane/wire";
import type { HistoricalEntry } from "@sealane/wire/api";
import type { Io } from "../io.js";
import { mapLines } from "../ledger/render.js";

/** @returns false when nobody reads the output any more. */
export async function printEntry(io: Io, entry: HistoricalEntry, asJson: boolean): Promise<boolean> {
  const lines = asJson ? [JSON.stringify(entryJson(entry))] : entryLines(entry);
  for (const line of lines) if (!(await io.printLine(safeText(line)))) return false;
  return true;
}

function entryJson({ publicMaps, privateMaps, ...rest }: HistoricalEntry): object {
  return { ...rest, public: shownMaps(publicMaps), private: shownMaps(privateMaps) };
}

function entryLines(entry: HistoricalEntry): string[] {
  const { txId, position = txId, bytes, signature, publicMaps, privateMaps, privateBytes } = entry;
  const kind = signature === null ? "" : `, signed by ${signature.node}`;
  const isSealed = privateBytes > 0 && privateMaps.length === 0;
  const sealed = isSealed ? [`  ${privateBytes} private bytes that the application does not show to clients`] : [];
  return [`${position}  ${bytes} bytes${kind}`, ...mapLines(publicMaps), ...mapLines(privateMaps), ...sealed];
}
