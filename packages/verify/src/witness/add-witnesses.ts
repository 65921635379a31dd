/** Puts a checkpoint into a file, with the path to it from each page. It verifies nothing. */
import { decodeText } from "@sealane/crypto/input";
import { fieldsOf } from "@sealane/wire";
import { auditFileEnd, auditFilePage, DATA_START, firstLine, readAuditLines } from "../audit-file/lines.js";
import { readTxId } from "../cose/tx-id-text.js";
import { type Evidence, evidenceIn, type FileContent } from "../kinds.js";
import { bundleText } from "../proof/bundle.js";
import { membersIn } from "../proof/document.js";
import { malformed } from "../proof/errors.js";
import type { FileTimestamp } from "../timestamp/stamps.js";
import { parseCheckpoint } from "./checkpoint.js";
import { WitnessError } from "./errors.js";
import { pathIn, pathText } from "./page-paths.js";
import { type LogSource, TileReader } from "./tiles.js";

/**
 * Yields the new text of a proof or a report, and holds only one page at a time.
 * @param note - The checkpoint with its cosignatures.
 * @param stamps - From `timestampsFor`. With one, the checkpoint may end before the file does.
 * @throws {WitnessError} `not-published`, `bad-tile`, `malformed`.
 * @throws {ReceiptError} `malformed`, `too-large`.
 */
export async function* addWitnesses(
  file: FileContent,
  log: LogSource,
  note: string,
  stamps: readonly FileTimestamp[] = [],
): AsyncGenerator<string, void> {
  const timestamps = stamps.length === 0 ? undefined : stamps;
  const checkpoint = parseCheckpoint(note);
  const pathOf = (seqnos: readonly number[]): Promise<Uint8Array[]> => {
    const last = seqnos.at(-1) ?? 0;
    if (last < checkpoint.size || timestamps !== undefined)
      return new TileReader(log, checkpoint).hashesAround(seqnos.filter((seqno) => seqno < checkpoint.size));
    const what = `the checkpoint ends with entry ${checkpoint.size - 1}, before entry ${last}`;
    throw new WitnessError("not-published", `${what}. Try again when the next one is published`);
  };
  const evidence = await pagedEvidence(file);
  if (evidence.kind === "proof") {
    const { content, salt, callers } = evidence;
    const proof = decodeText(content);
    const paths: Uint8Array[][] = [];
    for (const page of callers === undefined ? [proof] : [proof, callers])
      paths.push(await pathOf(seqnosIn(page) ?? []));
    yield `${bundleText({ proof, salt, callers, checkpoint: note, paths, timestamps })}\n`;
    return;
  }
  let start = "";
  const lines = readAuditLines(
    evidence.content,
    ({ viewer, serviceCertificate, title, issuer, timeZone, hasDetails }) => {
      start = `${viewer}\n${DATA_START}\n${firstLine(serviceCertificate, { version: 2, checkpoint: note, timestamps, title, issuer, timeZone, hasDetails })}`;
    },
  );
  for await (const line of lines) {
    if (pathIn(line) !== undefined) continue;
    const seqnos = seqnosIn(line);
    yield start + (seqnos === undefined ? "" : auditFilePage(pathText(await pathOf(seqnos)))) + auditFilePage(line);
    start = "";
  }
  yield auditFileEnd();
}

/** The last entry that a file shows, or 0. A checkpoint for it must have a greater size. */
export async function lastSeqnoOf(file: FileContent): Promise<number> {
  let last = 0;
  for await (const seqnos of seqnosOf(file)) last = Math.max(last, seqnos.at(-1) ?? 0);
  return last;
}

async function* seqnosOf(file: FileContent): AsyncGenerator<readonly number[], void> {
  const evidence = await pagedEvidence(file);
  const pages =
    evidence.kind === "proof" ? [evidence.content, evidence.callers ?? ""] : readAuditLines(evidence.content);
  for await (const page of pages) yield seqnosIn(page) ?? [];
}

export async function pagedEvidence(file: FileContent): Promise<Extract<Evidence, { kind: "proof" | "audit-file" }>> {
  const evidence = await evidenceIn(file);
  if (evidence?.kind === "proof" || evidence?.kind === "audit-file") return evidence;
  throw malformed("it is neither a proof nor a report");
}

/** @returns The seqnos of the leaves of a page, ascending. Undefined for any other line. */
function seqnosIn(page: Uint8Array | string): number[] | undefined {
  const { transactions, after, statement, recoveries } = membersIn(page);
  if (!Array.isArray(transactions)) return undefined;
  const { shown } = fieldsOf(recoveries);
  const ofRecoveries = Array.isArray(shown) ? shown.map(fieldsOf).flatMap(({ before, entry }) => [before, entry]) : [];
  const seqnos = [...transactions, after, statement, ...ofRecoveries].flatMap(
    (entry) => readTxId(String(fieldsOf(entry).txId))?.seqno ?? [],
  );
  return [...new Set(seqnos)].sort((a, b) => a - b);
}
