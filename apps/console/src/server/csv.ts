/** Writes the keys of a map as CSV, with a column for each member of its values. */
import type { Client } from "@sealane/client";
import { cellText, columnsOf, decoded } from "@sealane/verify/parts";
import { base64, type CodecForm, CsvCells, codecRecordOf } from "@sealane/wire";
import { endsInName, NEEDS_SEPARATOR } from "@sealane/wire/internal";
import type * as views from "../views.js";
import { ask, type HistoryPage, keysPage } from "./maps.js";
import { ConsoleError } from "./problems.js";
import type { Question } from "./server.js";
import { bytesOf, type Content } from "./shown.js";

/** The file waits in memory, here and in the page. */
const FILE_MIB_MAX = 64;
const PAGE_KEYS = 1_000;
/** Further members stay in the column of the whole value. */
const COLUMNS_MAX = 200;
/** Excel reads a file as UTF-8 only after this mark. */
const BYTE_ORDER_MARK = "\ufeff";

export async function csvFile(client: Client, question: Question): Promise<views.Download> {
  const rows: { key: string; txId: string; value: string; members: ReadonlyMap<string, string> | undefined }[] = [];
  const names = new Set<string>();
  const { prefix = "", index } = question.fields;
  const isAmbiguous = index === undefined && endsInName(prefix);
  let chars = 0;
  let after: string | undefined;
  do {
    const { entries, next } = await keysPage(client, question, after, PAGE_KEYS);
    for (const { key, value: begin, txId, isCut, codecs } of entries) {
      const forms = codecRecordOf(codecs);
      if (isAmbiguous && (forms.key ?? "text") === "text") throw new ConsoleError("bad-question", NEEDS_SEPARATOR);
      const value = textOf(isCut ? await wholeValue(client, question, key, txId) : begin, forms.value);
      let members = (forms.value ?? "json") === "json" ? columnsOf(value) : undefined;
      if (new Set([...names, ...(members?.keys() ?? [])]).size > COLUMNS_MAX) members = undefined;
      for (const name of members?.keys() ?? []) names.add(name);
      rows.push({ key: textOf(key, forms.key), txId, value: members === undefined ? value : "", members });
      chars += value.length + (rows.at(-1)?.key.length ?? 0) + names.size;
      if (chars > FILE_MIB_MAX * 1024 * 1024) throw tooLarge();
    }
    after = next === null ? undefined : base64(bytesOf(next));
  } while (after !== undefined);
  const cells = new CsvCells();
  const lineOf = (texts: readonly string[]) => `${texts.map((text) => cells.text(text)).join()}\r\n`;
  const hasWhole = names.size === 0 || rows.some(({ members }) => members === undefined);
  const head = lineOf(["key", ...[...names].map((name) => `value.${name}`), ...(hasWhole ? ["value"] : []), "txId"]);
  const lines = rows.map(({ key, txId, value, members }) =>
    lineOf([key, ...[...names].map((name) => members?.get(name) ?? ""), ...(hasWhole ? [value] : []), txId]),
  );
  const fileName = `${question.fields.map?.replace(/[^\w-]+/g, "-")}.csv`;
  return { fileName, content: BYTE_ORDER_MARK + head + lines.join("") };
}

function textOf(content: Content, form: CodecForm | undefined): string {
  const { type, text } = decoded(bytesOf(content), form);
  if (type === "hex") return `{"hex":"${text}"}`;
  return form === "text" ? cellText(text) : text;
}

/** A page cuts long values. The history of the key has them whole. */
async function wholeValue(client: Client, question: Question, key: Content, at: string): Promise<Content> {
  const query = { key64: base64(bytesOf(key)), at };
  const { change } = await ask<{ change: HistoryPage["changes"][number] }>(client, "/history", question, query);
  return change.value ?? "";
}

function tooLarge(): ConsoleError {
  const advice = "Search for fewer keys, or use `sealane list --map NAME --format csv`";
  return new ConsoleError("bad-question", `this file would have over ${FILE_MIB_MAX} MiB. ${advice}`);
}
