/** What a release has said about its own data. Today's code must say the same. */
import type { Report as AuditCheck } from "@sealane/audit";
import { fieldsOf } from "@sealane/wire";
import { type Answer, ask, contentAt, type Server, seqnoOf } from "./ask.js";
import type { Verdict } from "./programs.js";

/** The file `report.json`, beside the directories that it describes. */
export interface Report {
  readonly release: string;
  readonly commit: string;
  /** The time of day when the data was complete. */
  readonly madeAtMs: number;
  readonly records: RecordsReport;
  readonly notes: NotesReport;
  /** Only a release that has proofs has these two. */
  readonly evidence?: EvidenceReport;
  readonly audit?: AuditLogReport;
  /** Only a release for which `hasEmbedded` holds has this one. */
  readonly embedded?: EmbeddedReport;
  /** Only a release for which `hasLogs` holds has this one. */
  readonly logs?: LogsReport;
}

export interface ServiceReport {
  /** `contentAt` each path, with `headers`. */
  readonly contents: Readonly<Record<string, unknown>>;
  readonly headers: Readonly<Record<string, string>>;
  readonly receipts: readonly StoredReceipt[];
}

export interface StoredReceipt {
  readonly txId: string;
  /** PEM: what the service had when it gave the receipt. */
  readonly serviceCertificate: string;
  readonly json: unknown;
  /** Base64. */
  readonly cose: string;
  readonly claims?: string;
}

export interface RecordsReport extends ServiceReport {
  /** The transaction of each key whose write was confirmed shortly before the nodes were killed. */
  readonly confirmed: Readonly<Record<string, string>>;
  /** What the command printed for these arguments, without `--json`. Paths are relative. */
  readonly printed: readonly { readonly args: readonly string[]; readonly lines: readonly unknown[] }[];
}

export interface NotesReport extends ServiceReport {
  /** The answer to `POST /sessions` with `IDEMPOTENT`. */
  readonly firstAnswer?: Answer;
}

export interface EvidenceReport {
  readonly logKey: string;
  /** Their paths are relative to the folder `evidence`. */
  readonly verdicts: readonly Verdict[];
}

export interface AuditLogReport {
  /** What `check` found before the last event, which never reached the ledger. */
  readonly checked: AuditCheck;
  /** Their paths are relative to the folder `audit`. */
  readonly verdicts: readonly Verdict[];
}

export interface EmbeddedReport {
  /** What `history` gave for each key. */
  readonly histories: Readonly<Record<string, readonly unknown[]>>;
  /** What `events` gave. Only a release for which `hasEvents` holds has any. */
  readonly events?: readonly unknown[];
  /** Their paths are relative to the folder `embedded`. */
  readonly verdicts: readonly Verdict[];
}

export interface LogsReport {
  /** What `events` gave for all logs. */
  readonly events: readonly unknown[];
  /** Their paths are relative to the folder `logs`. */
  readonly verdicts: readonly Verdict[];
}

export const IDEMPOTENT = { "idempotency-key": "only-once" };

/** Asks for each of these paths, for their histories, and for all entries through `lastTxId`. */
export async function contentsOf(
  server: Server,
  paths: readonly string[],
  lastTxId: string,
  headers: ServiceReport["headers"] = {},
): Promise<Record<string, unknown>> {
  const range = `?to=${seqnoOf(lastTxId)}`;
  const contents: Record<string, unknown> = {};
  for (const path of [...paths, ...paths.map((each) => `${each}/history${range}`), `/tx${range}`]) {
    const content = await contentAt(server, path, headers);
    if (fieldsOf(content).error !== undefined) throw new Error(`GET ${path} failed: ${JSON.stringify(content)}`);
    contents[path] = content;
  }
  return contents;
}

export async function receiptOf(server: Server, txId: string): Promise<StoredReceipt> {
  const json = await ask(server, "GET", `/tx/${txId}/receipt`);
  const cose = await ask(server, "GET", `/tx/${txId}/receipt?form=cose`);
  if (json.status !== 200 || cose.status !== 200) throw new Error(`there is no receipt for ${txId}`);
  return { txId, serviceCertificate: server.serviceCertificate ?? "", json: json.body, cose: String(cose.body) };
}
