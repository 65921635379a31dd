/** Gets proofs and reports. The page gets them only after they are verified. */
import { Proofs, type ReportOptions } from "@sealane/client";
import type { VerifiedProof } from "@sealane/client/proofs";
import { nativeSuite } from "@sealane/crypto/native";
import { suiteCrypto } from "@sealane/ledger/receipt";
import { auditFileEnd, auditFilePage, auditFileStart, describeExport, isOwnViewer } from "@sealane/receipt/audit";
import { TIMESTAMPS_UNCHECKED } from "@sealane/verify/internal";
import type { ExportFacts } from "@sealane/verify/parts";
import { base64, equalBytes, safeText, utf8 } from "@sealane/wire";
import { callerParts, userShell } from "@sealane/wire/internal";
import type * as views from "../views.js";
import type { Link } from "./link.js";
import { explainOldNode, explainRefusal, mapPath } from "./maps.js";
import { periodIn } from "./period.js";
import { ConsoleError } from "./problems.js";
import type { Question } from "./server.js";

/** The file waits in memory, here and in the page. The command writes one of any size. */
const FILE_MIB_MAX = 64;
const FILE_BYTES_MAX = FILE_MIB_MAX * 1024 * 1024;
const FIELD_CHARS_MAX = 600;
const OTHER_QUESTION = "a node sent the proof for another map or key. Tell the operators of the service";

export async function proofFile(link: Link, question: Question): Promise<views.Evidence> {
  const { fields, signal } = question;
  const { map, key = "", at } = fields;
  const endpoint = `${mapPath(question)}/history?key64=${encodeURIComponent(key)}`;
  const { proof, facts, verdict } = await link.client
    .proof({ endpoint }, { at, signal, serviceCertificate: link.pem })
    .catch(explainRefusal);
  if (facts.map !== map || base64(facts.key) !== key) throw new ConsoleError("wrong-answer", OTHER_QUESTION);
  return { ...shown(verdict), fileName: `proof-${at ?? "now"}.json`, content: `${safeText(proof)}\n` };
}

/** Checks a file of any age against the service, with the rights of the console's user. */
export async function keptFile(link: Link, { fields, signal }: Question): Promise<views.Answers["kept"]> {
  const file = Buffer.from(fields.file ?? "", "base64");
  const verdict = await proofsOf(link).verify(file, { signal, isKnownViewer: isOwnViewer });
  if (verdict.error !== undefined) throw new ConsoleError("bad-question", `${verdict.title}: ${verdict.reason}`);
  return shown(verdict);
}

function shown(
  verdict: Pick<VerifiedProof["verdict"], "title" | "result" | "level" | "parts" | "fields">,
): views.Answers["kept"] {
  return {
    title: verdict.title,
    isWhole: verdict.result === "proven",
    level: verdict.level,
    parts: verdict.parts,
    fields: verdict.fields.map(({ label, text }) => ({ label, text: fieldText(label, text) })),
  };
}

function fieldText(label: string, text: string): string {
  const { caller, isProgramsWord, via } = callerParts(text);
  if (label === "Caller" && isProgramsWord) return `${caller} (unverified)${via === undefined ? "" : ` via ${via}`}`;
  return text.length > FIELD_CHARS_MAX ? `${text.slice(0, FIELD_CHARS_MAX)}… (the file has the rest)` : text;
}

export async function auditFile(link: Link, question: Question): Promise<views.Evidence> {
  const { fields, signal } = question;
  const { map, log, prefix } = fields;
  const endpoint = `${mapPath(question)}/changes`;
  const seen: { facts?: ExportFacts | undefined; bytes: number } = { bytes: 0 };
  const onPage: ReportOptions["onPage"] = ({ changes, facts }) => {
    seen.facts = facts;
    // A file with time stamps is whole before its first byte comes, so its pages count here too.
    for (const { key, value } of changes) seen.bytes += key.length + (value?.length ?? 0);
    if (seen.bytes > FILE_BYTES_MAX) throw tooLarge(endpoint);
  };
  const asked = { ...periodIn(fields), signal, onPage };
  const scope = { ...(prefix !== undefined && { prefix }), endpoint };
  const content = await textOf(log === undefined ? report(link, { ...asked, ...scope }) : logReport(link, log, asked))
    .catch(explainRefusal)
    .catch(explainOldNode);
  if (content === undefined) throw tooLarge(endpoint);
  const { facts } = seen;
  if (facts === undefined || facts.map !== map || (log === undefined && !equalBytes(facts.prefix, utf8(prefix ?? ""))))
    throw new ConsoleError("wrong-answer", OTHER_QUESTION);
  const fileName = `audit-${new Date(facts.until).toISOString().slice(0, 10)}.html`;
  const description = describeExport(facts, { now: Date.now() });
  // In a key or a value, these quotes would be escaped.
  const unchecked = content.includes('"timestamps":[{"') ? [TIMESTAMPS_UNCHECKED] : [];
  return { ...description, parts: [...unchecked, ...description.parts], fileName, content };
}

async function* logReport(
  { client, pem }: Link,
  name: string,
  options: Pick<ReportOptions, "from" | "to" | "signal" | "onPage">,
): AsyncGenerator<Uint8Array, void> {
  if (client.log === undefined) throw new ConsoleError("bad-question", "this ledger has no logs");
  yield* await client.log(name).report({ ...options, serviceCertificate: pem, crypto: suiteCrypto(nativeSuite) });
}

async function* report(
  link: Link,
  options: Pick<ReportOptions, "from" | "to" | "prefix" | "endpoint" | "signal" | "onPage">,
): AsyncGenerator<Uint8Array, void> {
  const { client, pem } = link;
  if (client.report !== undefined)
    return yield* await client.report({ ...options, serviceCertificate: pem, crypto: suiteCrypto(nativeSuite) });
  // Any `ProvingClient` can give the pages, though without time stamps.
  const { from: since = new Date(0), to, signal, onPage, ...scope } = options;
  const proofs = proofsOf(link);
  const until = await proofs.endOfPeriod({ until: to, signal });
  yield utf8(auditFileStart(pem));
  for await (const { page, ...read } of proofs.pages({ since, until, ...scope, signal })) {
    onPage?.(read);
    yield utf8(auditFilePage(page));
  }
  yield utf8(auditFileEnd());
}

/** @returns undefined if the file is too large. */
async function textOf(file: AsyncIterable<Uint8Array>): Promise<string | undefined> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of file) {
    bytes += chunk.length;
    if (bytes > FILE_BYTES_MAX) return undefined;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

function tooLarge(endpoint: string): ConsoleError {
  const command = `sealane proof export --endpoint ${userShell(process).word(endpoint)}`;
  return new ConsoleError(
    "bad-question",
    `this file would have over ${FILE_MIB_MAX} MiB. Choose a shorter period, or use \`${command}\``,
  );
}

function proofsOf({ client, pem }: Link): Proofs {
  return new Proofs(client, { serviceCertificate: pem, crypto: suiteCrypto(nativeSuite) });
}
