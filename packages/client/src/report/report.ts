/** Makes the report of a period. A program loads this module only when it needs it. */

import { describeExport } from "@sealane/receipt/audit";
import { isTimeZone, isUnusedLog } from "@sealane/verify/internal";
import { errorCode } from "@sealane/wire";
import { isKeyOfLog, NO_EVENTS, narrowPrefix, parseEventsPage } from "@sealane/wire/internal";
import { type CallOptions, callOptionsOf } from "../call-options.js";
import { ClientError, malformed } from "../errors.js";
import { explainNoEvents, requirePeriod, textsIn } from "../events.js";
import type { Client } from "../interface.js";
import { OF_REPORT, refuseUnknown } from "../known-options.js";
import { realClock } from "../node/real-clock.js";
import { sharedPrefix } from "../page-subject.js";
import { trustOf } from "../past.js";
import { endOfPeriod } from "../period-end.js";
import { prefixIn } from "../prefix.js";
import { type ExportPage, Proofs } from "../proofs.js";
import { type Anchoring, anchored, publishedLog } from "./anchors.js";
import { DetailLines } from "./details.js";
import { fileParts } from "./file-parts.js";
import { LogNotices } from "./log-notices.js";
import { OF_LOG, type ReportOptions, type ReportStream } from "./options.js";
import { servedAnchoring } from "./served-log.js";

const TEXT_CHARS_MAX = 200;

/** @param ownLog - Finds the log that the ledger publishes itself. @throws {ClientError} */
export async function makeReport(
  client: Client,
  options: ReportOptions,
  ownLog: (client: Client, call: CallOptions) => Promise<Anchoring | undefined> = servedAnchoring,
): Promise<ReportStream> {
  refuseUnknown("report", options, OF_REPORT);
  const { from: since = new Date(0), to, title, issuer, timeZone, endpoint, checkpoints, signal } = options;
  const prefix = prefixIn("a report", options);
  requirePeriod(since, to);
  textsIn({ title, issuer, endpoint });
  if ([title, issuer].some((text) => text !== undefined && (text.trim() === "" || text.length > TEXT_CHARS_MAX)))
    throw malformed(`"title" and "issuer" have 1 to ${TEXT_CHARS_MAX} characters`);
  if (timeZone !== undefined && !isTimeZone(timeZone))
    throw malformed('"timeZone" must be the name of a time zone, such as "Europe/Berlin"');
  const { callers = false, details, onPage = warnOfLimits } = options;
  if (typeof onPage !== "function") throw malformed('"onPage" must be a function');
  if (details !== undefined && typeof details !== "function")
    throw malformed('"details" must be a function that returns the rows for some digests');
  const call = callOptionsOf(options);
  if (endpoint === undefined && call.as !== undefined)
    throw malformed('a report has the changes of all callers. Leave out "as"');

  const log = options[OF_LOG];
  const covered = log === undefined ? prefix : await prefixForLog(client, log, call);

  let anchoring = checkpoints === undefined ? await ownLog(client, call) : undefined;
  if (checkpoints !== undefined && checkpoints !== false) anchoring = publishedLog(checkpoints, options);
  // Time stamps and witnesses cover "complete" only through an entry that says so.
  const isAnchoredNow = anchoring !== undefined && (anchoring.policy !== undefined || anchoring.advice === undefined);
  const { record = isAnchoredNow } = options;
  if (!record && anchoring?.policy !== undefined)
    throw malformed('witnesses sign only what the ledger records. Leave out "record"');

  const trust = trustOf(client, options);
  const proofs = new Proofs(client, trust);
  const until = await endOfPeriod(client, trust, { ...call, until: to }, realClock);
  if (since >= until) throw malformed(`"from" is in the future. The ledger's time is ${until.toISOString()}`);

  const begin = (asked: string | undefined): Promise<ReportStream> => {
    const pages = proofs.pages({ ...call, since, until, endpoint, record, ...(asked && { prefix: asked }) });
    const source = {
      ...{ pem: trust.serviceCertificate, title, issuer, timeZone },
      callers: callers ? proofs.callers({ ...call, until, record }) : undefined,
      details: details && new DetailLines(client, trust, call, details, new LogNotices(client, call, since, asked)),
      pages: asked === undefined ? pages : within(pages, asked, log),
    };
    const plain = encoded(fileParts({ ...source, version: 1 }, onPage));
    return streamOf(anchoring === undefined ? plain : anchored(plain, anchoring, trust, signal));
  };
  return begin(covered).catch((error: unknown) => {
    // Only the history shows a record that had the log's prefix, and was removed.
    if (log === undefined || covered !== log || errorCode(error) !== "conflict") throw error;
    return begin(narrowPrefix(log));
  });
}

/** @throws {ClientError} `not-found`. */
async function prefixForLog(client: Client, log: string, call: CallOptions): Promise<string> {
  const asking = client.call("GET /events", { ...call, query: { prefix: log, limit: "1" } });
  const { isUnknownLog, sharesPrefix } = parseEventsPage(await asking.catch(explainNoEvents));
  if (isUnknownLog) throw notFound(`this ${NO_EVENTS}. Check its name`);
  return sharesPrefix ? narrowPrefix(log) : log;
}

/** @param log - Given if the report must show nothing but the events of this log. */
async function* within(pages: AsyncIterable<ExportPage>, prefix: string, log?: string): AsyncGenerator<ExportPage> {
  for await (const page of pages) {
    if (log !== undefined && !page.changes.every(({ key }) => isKeyOfLog(key, log))) throw sharedPrefix(prefix);
    // The file would be true, and would look as if nothing had happened.
    if (page.facts !== undefined && isUnusedLog(page.facts))
      throw notFound("no key has the prefix of this report. Check its spelling, or give the name of a log with `log`");
    yield page;
  }
}

function notFound(message: string): ClientError {
  return new ClientError("not-found", message, { retryable: false });
}

function warnOfLimits({ facts }: Parameters<NonNullable<ReportOptions["onPage"]>>[0]): void {
  const description = facts && describeExport(facts, { now: Date.now() });
  if (description?.isWhole === false)
    process.emitWarning(`a report cannot show that it is complete. It says: ${description.title}`, "Sealane");
}

async function* encoded(texts: AsyncIterable<string>): AsyncGenerator<Uint8Array, void> {
  for await (const text of texts) yield new TextEncoder().encode(text);
}

/** It waits for the first part, and asks for each later one only when the reader needs it. */
async function streamOf(parts: AsyncGenerator<Uint8Array, void>): Promise<ReportStream> {
  let first: IteratorResult<Uint8Array, void> | undefined = await parts.next();
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = first ?? (await parts.next());
      first = undefined;
      if (done) controller.close();
      else controller.enqueue(value);
    },
    cancel: async () => void (await parts.return()),
  });
}
