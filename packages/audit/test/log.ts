/** What the tests with both kinds of database share. */
import { webCrypto } from "@sealane/ledger/receipt";
import { AuditFileCheck, type AuditRow, readAuditFile } from "@sealane/receipt/audit";
import { fromUtf8, utf8 } from "@sealane/wire";
import type { Audit, Watched } from "../src/index.js";

export const apiKey = "the key of the relay";
export const users = {
  relay: { apiKey, roles: ["recorder"] },
  auditor: { apiKey: "the key of the auditor", roles: ["auditor"] },
};

/** A table logs all its columns, unless a test says otherwise. */
export function decided(tables: Readonly<Record<string, Watched>>): Record<string, Watched> {
  return Object.fromEntries(Object.entries(tables).map(([table, watched]) => [table, { omit: [], ...watched }]));
}

export async function fileOf(audit: Audit, period?: Parameters<Audit["export"]>[0]): Promise<string> {
  let html = "";
  for await (const text of audit.export(period)) html += text;
  return html;
}

/** Checks a report. An absent event is the word that says why. */
export async function readFile(html: string, serviceCertificate: string) {
  const check = new AuditFileCheck({ crypto: webCrypto(crypto.subtle), serviceCertificate });
  const rows: AuditRow[] = [];
  async function* chunks() {
    yield utf8(html);
  }
  for await (const line of readAuditFile(chunks())) rows.push(...(await check.add(line)));
  const facts = await check.end();
  rows.push(...check.lastRows);
  return { facts, rows, events: rows.map(({ value, absent }) => (value ? JSON.parse(fromUtf8(value)) : absent)) };
}
