/** Gets proofs and auditor's files. The page gets them only after they are verified. */
import { Proofs } from "@sealane/client";
import type { VerifiedProof } from "@sealane/client/proofs";
import { nativeSuite } from "@sealane/crypto/native";
import { suiteCrypto } from "@sealane/ledger/receipt";
import { auditFileEnd, auditFilePage, auditFileStart, describeExport, isOwnViewer } from "@sealane/receipt/audit";
import { base64, equalBytes, safeText, utf8 } from "@sealane/wire";
import { userShell } from "@sealane/wire/internal";
import type * as views from "../views.js";
import type { Link } from "./link.js";
import { explainOldNode, explainRefusal, mapPath } from "./maps.js";
import { ConsoleError } from "./problems.js";
import type { Question } from "./server.js";

/** The file waits in memory, here and in the page. The command writes one of any size. */
const FILE_MIB_MAX = 64;
const FIELD_CHARS_MAX = 300;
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
    fields: verdict.fields.map(({ label, text }) => ({
      label,
      text: text.length > FIELD_CHARS_MAX ? `${text.slice(0, FIELD_CHARS_MAX)}…` : text,
    })),
  };
}

export async function auditFile(link: Link, question: Question): Promise<views.Evidence> {
  const { fields, signal } = question;
  const { map, prefix } = fields;
  const proofs = proofsOf(link);
  const endpoint = `${mapPath(question)}/changes`;
  const since = timeOf(fields.since) ?? new Date(0);
  const until = await proofs.endOfPeriod({ until: timeOf(fields.until), signal }).catch(explainOldNode);
  if (since >= until) throw new ConsoleError("bad-question", "the period must begin in the past, and before its end");
  let content = auditFileStart(link.pem);
  try {
    for await (const { page, facts } of proofs.pages({ since, until, prefix, endpoint, signal })) {
      content += auditFilePage(page);
      if (content.length > FILE_MIB_MAX * 1024 * 1024) break;
      if (facts === undefined) continue;
      if (facts.map !== map || !equalBytes(facts.prefix, utf8(prefix ?? "")))
        throw new ConsoleError("wrong-answer", OTHER_QUESTION);
      const fileName = `audit-${until.toISOString().slice(0, 10)}.html`;
      return { ...describeExport(facts, { now: Date.now() }), fileName, content: content + auditFileEnd() };
    }
  } catch (error) {
    explainRefusal(error);
  }
  const command = `sealane proof export --endpoint ${userShell(process).word(endpoint)}`;
  throw new ConsoleError(
    "bad-question",
    `this file would have over ${FILE_MIB_MAX} MiB. Choose a shorter period, or use \`${command}\``,
  );
}

function proofsOf({ client, pem }: Link): Proofs {
  return new Proofs(client, { serviceCertificate: pem, crypto: suiteCrypto(nativeSuite) });
}

function timeOf(text: string | undefined): Date | undefined {
  if (text === undefined) return undefined;
  if (Number.isNaN(Date.parse(text)))
    throw new ConsoleError("bad-question", "expected a time such as 2026-03-01T12:00:00Z");
  return new Date(text);
}
