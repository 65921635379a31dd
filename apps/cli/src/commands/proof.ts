/** `sealane proof`: proves what was written, by whom and when. */

import type { Command } from "commander";
import { usageError } from "../cli-error.js";
import { acceptRecoveryOption } from "../evidence/accepted-recoveries.js";
import type { Io } from "../io.js";
import type { ExportFlags } from "../proof/export.js";
import type { FileFlags } from "../proof/file.js";
import type { GetProofFlags } from "../proof/get.js";
import { addLedgerOptions, ledgerFlagsOf } from "../proof/ledger-options.js";
import { addRecordOptions, addReportOptions } from "../proof/record-options.js";
import type { StateFlags } from "../proof/state.js";
import { withRecordFlags } from "../served-log/with-own-log.js";
import { instant, since, until } from "../times.js";
import { recordKey, scopeText } from "../values.js";
import { addCommand } from "./command.js";
import { logOption } from "./log-option.js";
import { addUserOptions } from "./service-options.js";
import { addSubject, atOption, endpointPath, mapOption, subjectOf } from "./subject.js";

const PREFIX = "only keys that begin with this text, which ends with a separator such as /";
const FORCE = "replace the file of --out if it exists, once the new one has passed its checks";
const LIMITS = "If the proof has a limit, the command writes it, and exits with 1.";
const example = (...lines: readonly string[]) => lines.map((line) => `proof ${line} --service-cert service.pem`);
const verifying = (line: string): string => `verify ${line} --service-cert service.pem`;

export function addProof(program: Command, io: Io): void {
  const proof = addCommand(program, "proof", {
    summary: "prove what was written, by whom and when",
    description:
      "Prove a value, all changes of a period, all values at a date, or a file. `sealane verify` checks each of them.",
    example: [...example("get ship-1 --out proof.json"), verifying("proof.json")],
  });

  const get = addCommand(proof, "get", {
    summary: "get the proof of a value",
    description: `Get and check the proof of what a key said, who wrote it and when. It shows no other key. Prints one line of JSON. ${LIMITS}`,
    example: example(
      "get ship-1 --at 2025-12-31 --out proof.json",
      "get ship-1 --ledger ./backup --secrets secrets.json",
    ),
  });
  addSubject(get)
    .addOption(atOption("prove the value that it had then (default: now)"))
    .option("--out <file>", "write the proof to this new file, and print what it shows")
    .option("--force", FORCE);
  addLedgerOptions(addUserOptions(addRecordOptions(get.addOption(acceptRecoveryOption())))).action(
    async (key: string | undefined, flags: GetProofFlags) => {
      const ledger = ledgerFlagsOf(get);
      const subject = subjectOf(key, flags);
      if (flags.force === true && flags.out === undefined) throw usageError("--force needs --out");
      const { getProof } = await import("../proof/get.js");
      await withRecordFlags(get, io, (more) => getProof(io, subject, { ...flags, key }, more, ledger));
    },
  );

  const exported = addCommand(proof, "export", {
    summary: "write a report of all changes in a period",
    description:
      "Write all changes of a period, with their proofs, to one file. It opens in a browser without a network, and checks itself. " +
      "A date means that whole day in UTC, unless it has a zone, as in 2025-12-31+09:00. A time needs its zone.",
    example: example("export --from 2025-01-01 --to 2025-12-31 --out audit.html"),
  })
    .requiredOption("--from <time>", "the first day, such as 2025-01-01, or the time at which the period begins", since)
    .option("--to <time>", "the last day, or the time before which the period ends (default: now)", until)
    .addOption(logOption())
    .option("--prefix <text>", PREFIX, scopeText)
    .option("--endpoint <path>", "a changes endpoint of your application, such as /consents/changes", endpointPath)
    .requiredOption("--out <file>", "a new file, such as audit.html")
    .option("--force", FORCE)
    .option("--json", "print the result as one JSON line");
  addLedgerOptions(
    addUserOptions(addRecordOptions(addReportOptions(exported).addOption(acceptRecoveryOption()))),
  ).action(async (flags: ExportFlags) => {
    const ledger = ledgerFlagsOf(exported);
    if (flags.to !== undefined && flags.to <= flags.from) throw usageError("--from must be before --to");
    const { exportPeriod } = await import("../proof/export.js");
    await withRecordFlags(exported, io, (more) => exportPeriod(io, flags, more, ledger));
  });

  const state = addCommand(proof, "state", {
    summary: "write a report of all values at a date",
    description:
      "Write all values at a date, with their proofs, to one file. The service records in its ledger that none is missing. " +
      "The file opens in a browser without a network, and checks itself.",
    example: example("state --at 2025-12-31 --prefix balance/ --out balances.html"),
  })
    .option(
      "--at <time>",
      "a time with its zone, or the end of a day in UTC, such as 2025-12-31 (default: now)",
      instant,
    )
    .option("--prefix <text>", PREFIX, scopeText)
    .option("--endpoint <path>", "a changes endpoint of your application, such as /consents/changes", endpointPath)
    .addOption(mapOption())
    .requiredOption("--out <file>", "a new file, such as balances.html")
    .option("--force", FORCE)
    .option("--json", "print the result as one JSON line");
  addUserOptions(
    addRecordOptions(
      addReportOptions(state).addOption(acceptRecoveryOption()),
      "changes nothing, because a state is always recorded",
    ),
  ).action(async (flags: StateFlags) => {
    const { exportState } = await import("../proof/state.js");
    await withRecordFlags(state, io, (more) => exportState(io, flags, more));
  });

  const file = addCommand(proof, "file", {
    summary: "record the digest of a file, and get its proof",
    description:
      "Write the salted digest (HMAC-SHA-256) of a file of any size to a record, and save its proof. Only that proof has the salt, " +
      `so keep it with the file. If the command fails, run it again. ${LIMITS}`,
    example: [...example("file contract.pdf"), verifying("contract.pdf.proof.json --file contract.pdf")],
  })
    .argument("<file>", "the file; it stays on this machine")
    .option("--key <key>", 'the record to write (default: "file/" and the digest)', recordKey)
    .option("--out <file>", 'a new file for the proof (default: the name of the file and ".proof.json")');
  addUserOptions(addRecordOptions(file)).action(async (path: string, flags: FileFlags) => {
    const { proveFile } = await import("../proof/file.js");
    await withRecordFlags(file, io, (more) => proveFile(io, path, flags, more));
  });
}
