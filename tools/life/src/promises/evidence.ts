/** Gets proofs and reports from a node, and says what the model expects them to show. */
import { deepStrictEqual } from "node:assert";
import { Proofs, type RecordsClient } from "@sealane/client";
import type { ProvenChange, ReceiptCrypto } from "@sealane/verify";
import { auditFileEnd, auditFilePage, DATA_START, type ExportFacts, firstLine } from "@sealane/verify/parts";
import { formatTxId, fromUtf8 } from "@sealane/wire";
import type { Change, Event } from "../model.js";

export interface Period {
  readonly since: Date;
  readonly until: Date;
}

export interface Exported {
  /** A report. Its page is empty, because no browser opens it. */
  readonly file: string;
  readonly lastPage: string;
  readonly changes: readonly ProvenChange[];
  readonly facts: ExportFacts;
}

export async function exportOf(
  client: RecordsClient,
  crypto: ReceiptCrypto,
  { since, until }: Period,
): Promise<Exported> {
  let file = `<!doctype html>\n${DATA_START}\n${firstLine(client.serviceCertificate ?? "")}`;
  const changes: ProvenChange[] = [];
  for await (const each of new Proofs(client, { crypto }).pages({ since, until, endpoint: "/changes" })) {
    const { page, facts } = each;
    file += auditFilePage(page);
    changes.push(...each.changes);
    if (facts !== undefined) return { file: file + auditFileEnd(), lastPage: page, changes, facts };
  }
  throw new Error("the export has no last page");
}

export function fileOf(certificate: string, lines: readonly string[]): string {
  const head = `<!doctype html>\n${DATA_START}\n${firstLine(certificate, { version: 2 })}`;
  return head + lines.map(auditFilePage).join("") + auditFileEnd();
}

export async function linesOf(pages: AsyncIterable<{ readonly page: string }>): Promise<string[]> {
  const lines: string[] = [];
  for await (const { page } of pages) lines.push(page);
  return lines;
}

/** What the model says about one key of a change. */
export function rowOf({ txId, time, caller, values }: Change, key: string): object {
  return { txId, time, caller, key, value: values.get(key) };
}

/** What a proof says about one key of a change, in the form of `rowOf`. */
export function provenRow({ txId, time, caller, key, value }: ProvenChange): object {
  return { txId: formatTxId(txId), time, caller, key: fromUtf8(key), value: value && JSON.parse(fromUtf8(value)) };
}

/** A file must name these operations, each with a time that covers the writes that it has lost. */
export function requireNamed(about: string, recoveries: ExportFacts["recoveries"], events: readonly Event[]): void {
  same(`the number of recoveries in ${about}`, recoveries?.length, events.length);
  for (const [at, { from = Number.NaN, to = Number.NaN }] of (recoveries ?? []).entries()) {
    const outside = events[at]?.lost.filter(({ time = Number.NaN }) => !(from <= time && time <= to));
    same(`the lost writes outside the time that ${about} names`, outside, []);
  }
}

/** Compares values, and says in a failure what they are about. */
export function same(about: string, found: unknown, expected: unknown): void {
  deepStrictEqual({ [about]: found }, { [about]: expected });
}
