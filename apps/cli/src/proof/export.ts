/** Writes the changes of a period to one file for an auditor. */

import { decodeTextStream } from "@sealane/crypto/input";
import { suiteCrypto } from "@sealane/verify";
import { describeExport } from "@sealane/verify/parts";
import { errorCode } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { logIn } from "../commands/log-option.js";
import { changesEndpointOf, withProofs } from "../commands/subject.js";
import { nativeSuite, readServicePem } from "../inputs.js";
import type { Io } from "../io.js";
import { prefixIn } from "../values.js";
import { type AuditFileFlags, writeAuditFile } from "./audit-file.js";
import { explainCallers } from "./callers.js";
import type { LedgerFlags } from "./ledger-options.js";
import type { RecordFlags } from "./record-options.js";
import { exportJson } from "./render.js";

export interface ExportFlags extends AuditFileFlags {
  readonly log?: string;
  readonly from: Date;
  readonly to?: Date;
}

/** @throws {CliError} also if the file is written, but does not show that it is complete. */
export function exportPeriod(io: Io, flags: ExportFlags, more: RecordFlags, ledger?: LedgerFlags): Promise<void> {
  const { from: since, to, title, issuer, timeZone } = flags;
  const endpoint = changesEndpointOf(flags);
  const { record, callers } = more;
  const prefix = prefixIn(flags);
  return writeAuditFile(io, flags, more, {
    describe: describeExport,
    json: exportJson,
    async make(write, signal) {
      if (ledger !== undefined) {
        const pem = await readServicePem(flags.serviceCert);
        const { logFromLedger, pagesFromLedger } = await import("./from-ledger.js");
        const period = { since, until: to, ...prefix, signal };
        const pages =
          flags.log === undefined ? pagesFromLedger(io, ledger, period) : logFromLedger(io, ledger, period, flags.log);
        return write({ pem, version: 1, pages });
      }
      return withProofs(flags, async (proofs, client, { pem }) => {
        const until = await proofs.endOfPeriod({ until: to, signal }).catch(explainOldNode);
        if (since >= until) throw new CliError(`--from is in the future. The service's time is ${until.toISOString()}`);
        if (to !== undefined && until < to)
          io.warnLine(`sealane: --to is in the future, so the period ends now, before ${until.toISOString()}.`);
        const asked = { from: since, to: until, ...prefix, endpoint, record, callers, title, issuer, timeZone, signal };
        const trust = { serviceCertificate: pem, crypto: suiteCrypto(nativeSuite) };
        await write(async function* (onPage) {
          // The command adds the checkpoint afterwards, so a file is left if witnesses fail.
          const made = logIn(client, flags.log).report({ ...asked, ...trust, checkpoints: false, onPage });
          yield* decodeTextStream(await made.catch(callers ? explainCallers : undefined));
        });
      });
    },
  });
}

/** For `catch` after `endOfPeriod`, which asks for something that older nodes do not have. */
export function explainOldNode(cause: unknown): never {
  if (errorCode(cause) !== "not-found") throw cause;
  throw new CliError("this node has no proofs. Upgrade the service", { cause });
}
