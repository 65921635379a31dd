/** Writes the changes of a period to one file for an auditor, and checks each page on its way. */
import type { ExportFacts, ExportPage } from "@sealane/client/proofs";
import { auditFileEnd, auditFilePage, auditFileStart, describeExport } from "@sealane/receipt/audit";
import { errorCode, safeText } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { type SubjectFlags, withProofs } from "../commands/subject.js";
import { nativeSuite, readCertificate } from "../inputs.js";
import { type Io, signalExitCode } from "../io.js";
import type { LedgerFlags } from "./ledger-options.js";
import { requireFree, writeNewFile } from "./new-file.js";
import { progress } from "./progress.js";
import { descriptionLines, exportJson, whyNotComplete } from "./render.js";

export interface ExportFlags extends SubjectFlags {
  readonly from: Date;
  readonly to?: Date;
  readonly prefix?: string;
  readonly out: string;
  readonly force?: boolean;
  readonly json?: boolean;
}

/** @throws {CliError} also if the file is written, but does not show that it is complete. */
export async function exportPeriod(io: Io, flags: ExportFlags, ledger?: LedgerFlags): Promise<void> {
  const { from: since, to, prefix, endpoint, out, force = false } = flags;
  await requireFree({ out, force });
  const stop = new AbortController();
  const { signal } = stop;
  const restoreSignals = io.onStopSignal((name) =>
    stop.abort(new CliError("the export was stopped, and has written no file", { exitCode: signalExitCode(name) })),
  );
  let facts: ExportFacts | undefined;
  async function* parts(pem: string, pages: AsyncIterable<ExportPage>): AsyncGenerator<string> {
    const shown = progress(io);
    try {
      yield auditFileStart(pem);
      for await (const each of pages) {
        yield auditFilePage(each.page);
        shown.advance(each.changes.length, each.time);
        facts = each.facts;
      }
      yield auditFileEnd();
    } finally {
      shown.stop();
    }
  }
  try {
    if (ledger !== undefined) {
      const { pem } = await readCertificate(nativeSuite, flags.serviceCert, "the service certificate");
      const { pagesFromLedger } = await import("./from-ledger.js");
      await writeNewFile({ out, force }, parts(pem, pagesFromLedger(io, ledger, { since, until: to, prefix, signal })));
    } else {
      await withProofs(flags, async (proofs, _, { pem }) => {
        const until = await proofs.endOfPeriod({ until: to, signal }).catch(explainOldNode);
        if (since >= until) throw new CliError(`--from is in the future. The service's time is ${until.toISOString()}`);
        if (to !== undefined && until < to)
          io.warnLine(`sealane: --to is in the future, so the period ends now, before ${until.toISOString()}.`);
        await writeNewFile({ out, force }, parts(pem, proofs.pages({ since, until, prefix, endpoint, signal })));
      });
    }
  } catch (error) {
    throw signal.aborted ? signal.reason : error;
  } finally {
    restoreSignals();
  }
  if (facts === undefined) throw new TypeError("the last page of an export has its facts");
  const description = describeExport(facts);
  const json = JSON.stringify({ ok: description.isWhole, ...exportJson(facts), out });
  const lines = flags.json === true ? [json] : [...descriptionLines(description), `written to ${out}`];
  await io.printLine(lines.map(safeText).join("\n"));
  if (!description.isWhole)
    throw new CliError(
      `the file is written, but ${whyNotComplete(facts, "it cannot show that the period is complete")}`,
    );
}

/** For `catch` after `endOfPeriod`, which asks for something that older nodes do not have. */
export function explainOldNode(cause: unknown): never {
  if (errorCode(cause) !== "not-found") throw cause;
  throw new CliError("this node has no proofs. Upgrade the service", { cause });
}
