/** Writes all values at a date to one file for an auditor. */

import { describeState } from "@sealane/verify/parts";
import { CliError } from "../cli-error.js";
import { changesEndpointOf, withProofs } from "../commands/subject.js";
import type { Io } from "../io.js";
import { futureText } from "../times.js";
import { prefixIn } from "../values.js";
import { type AuditFileFlags, writeAuditFile } from "./audit-file.js";
import { callerPages } from "./callers.js";
import { explainOldNode } from "./export.js";
import type { RecordFlags } from "./record-options.js";
import { stateJson } from "./render.js";

export interface StateFlags extends AuditFileFlags {
  readonly at?: Date;
}

/** @throws {CliError} also if the file is written, but does not show that it is complete. */
export function exportState(io: Io, flags: StateFlags, more: RecordFlags): Promise<void> {
  const endpoint = changesEndpointOf(flags);
  const asked = flags.at && new Date(flags.at.getTime() + 1);
  return writeAuditFile(io, flags, more, {
    describe: describeState,
    json: stateJson,
    make: (write, signal) =>
      withProofs(flags, async (proofs, _, { pem }) => {
        const until = await proofs.endOfPeriod({ until: asked, signal }).catch(explainOldNode);
        if (flags.at !== undefined && until <= flags.at) throw new CliError(futureText(flags.at));
        const callers = more.callers ? callerPages(proofs, { until, record: true, signal }) : undefined;
        const pages = proofs.state({ at: new Date(until.getTime() - 1), ...prefixIn(flags), endpoint, signal });
        await write({ pem, version: 2, callers, pages });
      }),
  });
}
