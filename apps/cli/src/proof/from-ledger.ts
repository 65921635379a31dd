/** Gets a proof, or the pages of an export, from the ledger in `--ledger`. */
import {
  exportFromLedger,
  type LedgerEnd,
  type LedgerExportOptions,
  type LedgerExportPage,
  proveFromLedger,
} from "@sealane/operate";
import { isUnusedLog } from "@sealane/verify/internal";
import type { ProofFacts } from "@sealane/verify/parts";
import { errorCode, errorMessage } from "@sealane/wire";
import { isKeyOfLog, NO_EVENTS, narrowPrefix, prefixOfLog, sharedPrefixText } from "@sealane/wire/internal";
import { CliError } from "../cli-error.js";
import { nativeSuite, readCertificate } from "../inputs.js";
import type { Io } from "../io.js";
import { readLedgerSecrets } from "../ledger/secrets.js";
import type { LedgerFlags } from "./ledger-options.js";

const HINTS: Readonly<Record<string, string>> = {
  gap: "Name a backup, or put the chunks of the archive and the later ones into one folder",
  "not-committed": "If every signed entry counts, add --committed",
  "no-secret": "Make --secrets again from this ledger, with `sealane ledger recover-secrets`",
  "bad-tag": "The entry was changed, or --secrets is from another ledger or from before a new secret",
  "other-service": "Give the certificate that the service had at the ledger's end",
};

export async function proofFromLedger(
  io: Io,
  flags: LedgerFlags,
  question: { readonly key: string; readonly at: Date | string | undefined },
): Promise<{ readonly proof: string; readonly facts: ProofFacts }> {
  const { proof, facts, end } = await proveFromLedger({ ...(await optionsOf(flags)), ...question }).catch(
    explainLedger,
  );
  warnOfEnd(io, end, question.at instanceof Date && question.at > end.time);
  return { proof, facts };
}

export async function* pagesFromLedger(
  io: Io,
  flags: LedgerFlags,
  period: Pick<LedgerExportOptions, "since" | "until" | "prefix" | "signal">,
): AsyncGenerator<LedgerExportPage, void> {
  try {
    for await (const page of exportFromLedger({ ...(await optionsOf(flags)), ...period })) {
      if (page.facts !== undefined) warnOfEnd(io, page.end, period.until !== undefined && !page.facts.isOver);
      yield page;
    }
  } catch (error) {
    explainLedger(error);
  }
}

/** Like `pagesFromLedger`, for the events of one log and nothing else. */
export async function* logFromLedger(
  io: Io,
  flags: LedgerFlags,
  period: Pick<LedgerExportOptions, "since" | "until" | "signal">,
  name: string,
): AsyncGenerator<LedgerExportPage, void> {
  const log = prefixOfLog(name);
  if (log === undefined) throw new CliError("the name of a log is a text that is not empty");
  // Only a node knows beforehand whether other keys begin with the wide prefix.
  const prefix = narrowPrefix(log);
  for await (const page of pagesFromLedger(io, flags, { ...period, prefix })) {
    if (!page.changes.every(({ key }) => isKeyOfLog(key, log))) throw new CliError(sharedPrefixText(prefix));
    if (page.facts !== undefined && isUnusedLog(page.facts)) throw new CliError(`this ${NO_EVENTS}. Check its name`);
    yield page;
  }
}

async function optionsOf({ ledger, secrets: path, map, committed, serviceCert }: LedgerFlags) {
  const { pem } = await readCertificate(nativeSuite, serviceCert, "the service certificate");
  const secrets = await readLedgerSecrets(path);
  if (secrets === undefined) throw new TypeError("a path gives secrets");
  return { ledger, secrets, map, isCommitted: committed, serviceCertificate: pem };
}

function warnOfEnd(io: Io, { txId, time, undecided }: LedgerEnd, isBeyond: boolean): void {
  if (isBeyond) io.warnLine(`sealane: the ledger ends with ${txId} at ${time.toISOString()}, so the file does too.`);
  if (undecided === 0) return;
  const what = `transactions after ${txId} are left out, because the files do not show that they are committed`;
  io.warnLine(`sealane: ${what}. There are ${undecided}. To count them, add --committed.`);
}

/** For `catch`. It adds what the user can do about an error of a ledger. */
export function explainLedger(cause: unknown): never {
  const hint = HINTS[errorCode(cause) ?? ""];
  if (hint === undefined) throw cause;
  throw new CliError(`${errorMessage(cause).replace(/\.$/, "")}. ${hint}`, { cause });
}
