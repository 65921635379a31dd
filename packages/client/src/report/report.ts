/** Makes the report of a period. A program loads this module only when it needs it. */

import { describeExport } from "@sealane/receipt/audit";
import { isTimeZone, isUnusedPrefix, RECORDS_MAP } from "@sealane/verify/internal";
import { quoted } from "@sealane/verify/parts";
import { type CallOptions, callOptionsOf } from "../call-options.js";
import { malformed } from "../errors.js";
import { requirePeriod, textsIn } from "../events.js";
import type { Client } from "../interface.js";
import { OF_REPORT, refuseUnknown } from "../known-options.js";
import { realClock } from "../node/real-clock.js";
import { trustOf } from "../past.js";
import { endOfPeriod } from "../period-end.js";
import { spellingAdvice } from "../prefix.js";
import { Proofs } from "../proofs.js";
import { type Anchoring, anchored, publishedLog } from "./anchors.js";
import { DetailLines } from "./details.js";
import { fileParts } from "./file-parts.js";
import { LogNotices } from "./log-notices.js";
import type { ReportOptions, ReportStream } from "./options.js";
import { servedAnchoring } from "./served-log.js";

const TEXT_CHARS_MAX = 200;
const NO_CALLERS =
  'a report with a prefix has no roles, because "callers" would show all users. `proof` with "callers" shows one';

/** @param ownLog - Finds the log that the ledger publishes itself. @throws {ClientError} */
export async function makeReport(
  client: Client,
  options: ReportOptions,
  ownLog: (client: Client, call: CallOptions) => Promise<Anchoring | undefined> = servedAnchoring,
): Promise<ReportStream> {
  refuseUnknown("report", options, OF_REPORT);
  const { from: since = new Date(0), to, prefix, title, issuer, timeZone, endpoint, checkpoints, signal } = options;
  requirePeriod(since, to);
  textsIn({ prefix, title, issuer, endpoint });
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

  const source = {
    ...{ pem: trust.serviceCertificate, title, issuer, timeZone },
    callers: callers ? proofs.callers({ ...call, until, record }) : undefined,
    details: details && new DetailLines(client, trust, call, details, new LogNotices(client, call, since, prefix)),
    pages: proofs.pages({ ...call, since, until, endpoint, record, ...("prefix" in options && { prefix }) }),
  };
  const parts = fileParts({ ...source, version: 1 }, (read) => {
    if (callers && read.facts !== undefined && read.facts.prefix.length > 0) process.emitWarning(NO_CALLERS, "Sealane");
    onPage(read);
  });
  const plain = encoded(parts);
  return streamOf(anchoring === undefined ? plain : anchored(plain, anchoring, trust, signal));
}

function warnOfLimits({ facts }: Parameters<NonNullable<ReportOptions["onPage"]>>[0]): void {
  if (facts?.keyCodecs?.length === 0 && facts.map !== RECORDS_MAP)
    process.emitWarning(`a report is about the map ${quoted(facts.map)}, which never had an entry`, "Sealane");
  if (facts !== undefined && isUnusedPrefix(facts)) {
    const prefix = new TextDecoder().decode(facts.prefix);
    const text = `a report is about the prefix ${quoted(prefix)}, which no key has. ${spellingAdvice(prefix)}`;
    process.emitWarning(text, "Sealane");
  }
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
