/** Prints the rows of a report. */
import { type AuditRow, type VerifyOptions, verify } from "@sealane/verify";
import { visibleText } from "@sealane/verify/parts";
import type { Io } from "../io.js";
import { changeJson, changeLine } from "../proof/render.js";
import type { EvidenceFile } from "./evidence-file.js";

/**
 * No row is proven before the last page, so this reads the file once more.
 * @param options - Those with which the file has passed.
 */
export async function listRows(io: Io, file: EvidenceFile, options: VerifyOptions, isJson: boolean): Promise<void> {
  const lineOf = isJson ? (row: AuditRow) => visibleText(JSON.stringify(changeJson(row))) : changeLine;
  const closed = new Error("nobody reads the list any longer");
  async function onRows(rows: readonly AuditRow[]): Promise<void> {
    if (rows.length > 0 && !(await io.printLine(rows.map(lineOf).join("\n")))) throw closed;
  }
  await verify(file.content(), {
    ...options,
    witnesses: undefined,
    reference: undefined,
    onProgress: undefined,
    onRows,
  }).catch((error: unknown) => {
    if (error !== closed) throw error;
  });
}
