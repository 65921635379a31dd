/** Makes the auditor's file of a period. A program loads this with its first report. */

import { auditFileEnd, auditFilePage, auditFileStart, describeExport } from "@sealane/receipt/audit";
import { RECORDS_MAP } from "@sealane/verify/internal";
import { CALLERS_LINE, type ProvenChange, quoted } from "@sealane/verify/parts";
import { fieldsOf } from "@sealane/wire";
import { type CallOptions, callOptionsOf } from "../call-options.js";
import { ClientError, malformed } from "../errors.js";
import { requirePeriod, textsIn } from "../events.js";
import type { Client } from "../interface.js";
import { ANY, FLAG, type Known, OF_A_CALL, OF_TRUST, refuseUnknown } from "../known-options.js";
import { realClock } from "../node/real-clock.js";
import { trustOf } from "../past.js";
import { endOfPeriod } from "../period-end.js";
import { Proofs } from "../proofs.js";
import { type Anchoring, anchored, publishedLog } from "./anchors.js";
import type { ReportOptions, ReportStream } from "./options.js";

const TEXT_CHARS_MAX = 200;
/** The first billion events of a log have keys of this form. */
const EVENT_KEY = /^(.*\/)0\d{9}$/;
const OPTIONS: Known<ReportOptions> = {
  ...{ from: ANY, to: ANY, prefix: ANY, title: ANY, issuer: ANY, record: FLAG, callers: FLAG },
  ...{ endpoint: ANY, checkpoints: ANY, onPage: ANY, ...OF_TRUST, ...OF_A_CALL },
};

/** @param own - The log of an embedded ledger. @throws {ClientError} */
export async function makeReport(client: Client, options: ReportOptions, own?: Anchoring): Promise<ReportStream> {
  refuseUnknown("report", options, OPTIONS);
  const { from: since = new Date(0), to, prefix, title, issuer, endpoint, checkpoints, signal } = options;
  requirePeriod(since, to);
  textsIn({ prefix, title, issuer, endpoint });
  if ([title, issuer].some((text) => text !== undefined && (text.trim() === "" || text.length > TEXT_CHARS_MAX)))
    throw malformed(`"title" and "issuer" have 1 to ${TEXT_CHARS_MAX} characters`);
  let anchoring = checkpoints === false ? undefined : own;
  if (checkpoints !== undefined && checkpoints !== false) anchoring = publishedLog(checkpoints, options);
  // Time stamps and witnesses cover "complete" only through an entry that says so.
  const isAnchoredNow = anchoring !== undefined && (anchoring.policy !== undefined || anchoring.advice === undefined);
  const { record = isAnchoredNow, callers = false, onPage = warnOfLimits } = options;
  if (typeof onPage !== "function") throw malformed('"onPage" must be a function');
  if (!record && anchoring?.policy !== undefined)
    throw malformed('witnesses sign only what the ledger records. Leave out "record"');

  const call = callOptionsOf(options);
  if (endpoint === undefined && call.as !== undefined)
    throw malformed('a report has the changes of all callers. Leave out "as"');
  const trust = trustOf(client, options);
  const proofs = new Proofs(client, trust);
  const until = await endOfPeriod(client, trust, { ...call, until: to }, realClock);
  if (since >= until) throw malformed(`"from" is in the future. The ledger's time is ${until.toISOString()}`);

  async function* parts(): AsyncGenerator<string, void> {
    // The start waits for the first page, so that a refusal comes before a web server says 200.
    let start = auditFileStart(trust.serviceCertificate, { version: callers ? 2 : 1, title, issuer });
    if (callers) {
      start += auditFilePage(CALLERS_LINE);
      for await (const { page } of proofs.callers({ ...call, until, record })) {
        yield start + auditFilePage(page);
        start = "";
      }
    }
    for await (const { page, ...read } of proofs.pages({ ...call, since, until, prefix, endpoint, record })) {
      await refuseOtherLogs(client, prefix, read.changes, call);
      onPage(read);
      yield start + auditFilePage(page);
      start = "";
    }
    yield auditFileEnd();
  }
  const plain = encoded(parts());
  return streamOf(anchoring === undefined ? plain : anchored(plain, anchoring, trust, signal));
}

/** A report goes to outsiders. The prefix `shop-1` would show them the events of `shop-10/`. */
async function refuseOtherLogs(
  client: Client,
  prefix: string | undefined,
  changes: readonly ProvenChange[],
  call: CallOptions,
): Promise<void> {
  if (!prefix || prefix.endsWith("/")) return;
  const decoder = new TextDecoder(); // The keys of an application need not be text.
  for (const log of new Set(changes.flatMap(({ key }) => EVENT_KEY.exec(decoder.decode(key))?.[1] ?? []))) {
    if (!log.startsWith(prefix)) continue;
    // An ordinary record can have such a key too.
    const page = await client
      .call("GET /events", { ...call, query: { prefix: log, limit: "1" } })
      .catch((error: unknown) => {
        // After such a refusal there is no log of that name.
        if (!(error instanceof ClientError && error.status !== undefined && error.status < 500)) throw error;
      });
    const { key } = fieldsOf(fieldsOf(fieldsOf(page).events)[0]);
    if (typeof key === "string" && key.startsWith(log))
      throw malformed(`this prefix would show every log whose name begins so. For one log, give "${prefix}/"`);
  }
}

function warnOfLimits({ facts }: Parameters<NonNullable<ReportOptions["onPage"]>>[0]): void {
  if (facts?.keyCodecs?.length === 0 && facts.map !== RECORDS_MAP)
    process.emitWarning(`a report is about the map ${quoted(facts.map)}, which never had an entry`, "Sealane");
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
