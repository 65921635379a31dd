/** Writes pages to one file for an auditor, as they arrive and pass their check. */
import type { ExportPage } from "@sealane/client/proofs";
import { type FileSource, fileParts } from "@sealane/client/report/internal";
import type { AuditFacts, StateFacts, Valid } from "@sealane/verify";
import { isUnusedLog, RECORDS_MAP } from "@sealane/verify/internal";
import { type Description, visibleText } from "@sealane/verify/parts";
import { CliError } from "../cli-error.js";
import type { SubjectFlags } from "../commands/subject.js";
import { lackOfRows, lostInRecovery } from "../evidence/limits.js";
import { type Io, signalExitCode } from "../io.js";
import { type NewFile, requireFree, writeNewFile } from "./new-file.js";
import { progress } from "./progress.js";
import type { RecordFlags } from "./record-options.js";
import { askedAsBytes, descriptionLines, descriptionOf, type MakersFlags, otherKeyOf } from "./render.js";
import { writeVerifiedFile } from "./verified-file.js";
import { firstTarget, openWitnessing, witnessFile } from "./witnessing.js";

export interface AuditFileFlags extends SubjectFlags {
  readonly prefix?: string;
  readonly out: string;
  readonly force?: boolean;
  readonly json?: boolean;
  readonly title?: string;
  readonly issuer?: string;
  readonly timeZone?: string;
}

/** For a state, and for a period from the files of a ledger. `report` of a client makes neither. */
type Content<Facts> = Omit<FileSource<Facts>, "title" | "issuer" | "timeZone">;

/** A file that the library makes. It calls `onPage` for each page. */
type Report<Facts> = (onPage: (page: Omit<ExportPage<Facts>, "page">) => void) => AsyncIterable<string>;

/** How one kind of file is made and shown. */
export interface Maker<Facts> {
  /** Calls `write` once, while its source is open. */
  make(write: (content: Content<Facts> | Report<Facts>) => Promise<void>, signal: AbortSignal): Promise<void>;
  describe(facts: Facts, checked: { readonly now: number } & MakersFlags): Description;
  json(facts: Facts): object;
}

/** @throws {CliError} also if the file is written, but does not show that it is complete. */
export async function writeAuditFile<Facts extends AuditFacts | StateFacts>(
  io: Io,
  flags: AuditFileFlags,
  { callers, witnesses, acceptedRecoveries }: RecordFlags,
  maker: Maker<Facts>,
): Promise<void> {
  const { out, force = false } = flags;
  await requireFree({ out, force });
  const witnessing = await openWitnessing(witnesses);
  const plain = firstTarget({ out, force }, witnessing);
  // Only the whole file shows whether its callers fit it. `witnessFile` checks that anyway.
  const checksWhole = Boolean(callers) && witnessing === undefined;
  const { facts, verdict: alone } = await save(io, plain, maker, { ...flags, checksWhole });
  const verdict = witnessing === undefined ? alone : await witnessFile(io, plain, { out, force }, witnessing);
  const typed = { acceptedRecoveries, asked: askedAsBytes("prefix", flags.prefix, facts.prefix) };
  const description =
    verdict === undefined ? maker.describe(facts, { ...typed, now: Date.now() }) : descriptionOf(verdict, typed);
  const otherKey = flags.endpoint === undefined ? otherKeyOf(facts, flags.prefix) : undefined;
  const [isWhole, level] = [description.isWhole && otherKey === undefined, description.level];
  const json = JSON.stringify({ ok: isWhole, level, ...maker.json(facts), out });
  const lines = flags.json === true ? [json] : [...descriptionLines(description), `written to ${out}`];
  await io.printLine(lines.map(visibleText).join("\n"));
  const why =
    otherKey ?? lackOfRows(facts) ?? lostInRecovery(facts, acceptedRecoveries) ?? "it cannot show that it is complete";
  if (!isWhole) throw new CliError(`the file is written, but ${why}`);
}

async function save<Facts extends AuditFacts | StateFacts>(
  io: Io,
  target: NewFile,
  maker: Maker<Facts>,
  {
    title,
    issuer,
    timeZone,
    serviceCert,
    checksWhole,
    map,
    prefix,
  }: AuditFileFlags & { readonly checksWhole: boolean },
): Promise<{ readonly facts: Facts; readonly verdict: Valid | undefined }> {
  const stop = new AbortController();
  const { signal } = stop;
  const restoreSignals = io.onStopSignal((name) =>
    stop.abort(new CliError("the export was stopped, and has written no file", { exitCode: signalExitCode(name) })),
  );
  let facts: Facts | undefined;
  let verdict: Valid | undefined;
  async function* parts(content: Content<Facts> | Report<Facts>): AsyncGenerator<string> {
    const shown = progress(io);
    const report: Report<Facts> =
      typeof content === "function" ? content : (onPage) => fileParts({ ...content, title, issuer, timeZone }, onPage);
    try {
      yield* report((page) => {
        shown.advance(page.changes.length, page.time);
        facts = page.facts;
        // After a typo, the file would be true, and would look as if nothing had happened.
        if (map !== undefined && map !== RECORDS_MAP && facts?.keyCodecs?.length === 0)
          throw new CliError(`the map ${JSON.stringify(map)} has never had an entry. Check its name`);
        if (prefix !== undefined && facts !== undefined && isUnusedLog(facts))
          throw new CliError("no key has this prefix. Check its spelling, or give the name of a log with --log");
      });
    } finally {
      shown.stop();
    }
  }
  try {
    await maker.make(async (content) => {
      if (checksWhole) verdict = await writeVerifiedFile(target, parts(content), { serviceCert, signal });
      else await writeNewFile(target, parts(content));
    }, signal);
  } catch (error) {
    throw signal.aborted ? signal.reason : error;
  } finally {
    restoreSignals();
  }
  if (facts === undefined) throw new TypeError("the last page of a file has its facts");
  return { facts, verdict };
}
