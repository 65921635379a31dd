/** `sealane proof`: proves what was written, by whom and when. */
import { existsSync, statSync } from "node:fs";
import { type Command, Option } from "commander";
import { usageError } from "../cli-error.js";
import { duration } from "../durations.js";
import type { Io } from "../io.js";
import type { ExportFlags } from "../proof/export.js";
import type { GetProofFlags } from "../proof/get.js";
import { addLedgerOptions, ledgerFlagsOf } from "../proof/ledger-options.js";
import type { VerifyProofFlags } from "../proof/verify.js";
import { since, until } from "../times.js";
import { recordKey } from "../values.js";
import { AGE_S_MAX } from "./checkpoint.js";
import { addCommand, onDemand } from "./command.js";
import { addressIn } from "./receipt.js";
import {
  addCredentialOptions,
  addUserOptions,
  attestedOption,
  serviceCertOption,
  timeoutOption,
} from "./service-options.js";
import { addSubject, atOption, endpointPath, subjectOf } from "./subject.js";

const FORCE = "replace the file of --out if it exists";
const example = (...lines: readonly string[]) => lines.map((line) => `proof ${line} --service-cert service.pem`);

export function addProof(program: Command, io: Io): void {
  const proof = addCommand(program, "proof", {
    summary: "prove what was written, by whom and when",
    description:
      "Prove a value, all changes of a period, or a file. To verify a proof, you need only the service certificate.",
    example: example("get ship-1 --out proof.json", "verify proof.json"),
  });

  const get = addCommand(proof, "get", {
    summary: "get the proof of a value",
    description:
      "Get and check the proof of what a key said, who wrote it and when. It shows no other key. Prints one line of JSON.",
    example: example(
      "get ship-1 --at 2025-12-31 --out proof.json",
      "get ship-1 --ledger ./backup --secrets secrets.json",
    ),
  });
  addSubject(get)
    .addOption(atOption("prove the value that it had then (default: now)"))
    .option("--out <file>", "write the proof to this new file, and print what it shows")
    .option("--force", FORCE);
  addLedgerOptions(addUserOptions(get)).action(async (key: string | undefined, flags: GetProofFlags) => {
    const ledger = ledgerFlagsOf(get);
    const subject = subjectOf(key, flags);
    if (flags.force === true && flags.out === undefined) throw usageError("--force needs --out");
    const { getProof } = await import("../proof/get.js");
    await getProof(io, subject, flags, ledger);
  });

  const exported = addCommand(proof, "export", {
    summary: "write all changes of a period to one file for an auditor",
    description:
      "Write all changes of a period, with their proofs, to one file. It opens in a browser without a network, and checks itself. " +
      "A date means that whole day in UTC. A time needs its zone.",
    example: example("export --from 2025-01-01 --to 2025-12-31 --out audit.html"),
  })
    .requiredOption("--from <time>", "the first day, such as 2025-01-01, or the time at which the period begins", since)
    .option("--to <time>", "the last day, or the time before which the period ends (default: now)", until)
    .option("--prefix <text>", "only keys that begin with this text")
    .option("--endpoint <path>", "a changes endpoint of your application, such as /consents/changes", endpointPath)
    .requiredOption("--out <file>", "a new file, such as audit.html")
    .option("--force", FORCE)
    .option("--json", "print the result as one JSON line");
  addLedgerOptions(addUserOptions(exported)).action(async (flags: ExportFlags) => {
    const ledger = ledgerFlagsOf(exported);
    if (flags.to !== undefined && flags.to <= flags.from) throw usageError("--from must be before --to");
    const { exportPeriod } = await import("../proof/export.js");
    await exportPeriod(io, flags, ledger);
  });

  const file = addCommand(proof, "file", {
    summary: "record the digest of a file, and get its proof",
    description:
      "Write the salted digest of a file of any size to a record, and save its proof. Only that proof has the salt, so keep it with " +
      "the file. If the command fails, run it again.",
    example: example("file contract.pdf", "verify contract.pdf.proof.json --file contract.pdf"),
  })
    .argument("<file>", "the file; it stays on this machine")
    .option("--key <key>", 'the record to write (default: "file/" and the digest)', recordKey)
    .option("--out <file>", 'a new file for the proof (default: the name of the file and ".proof.json")');
  addUserOptions(file).action(onDemand(io, async () => (await import("../proof/file.js")).proveFile));

  const verify = addCommand(proof, "verify", {
    summary: "verify a proof or an auditor's file",
    description:
      "Verify a proof or an auditor's file without a node, and print what it shows. The exit code is 0 only if the current key of " +
      "the service has signed or confirmed it, and if a period is complete.",
    example: example("verify proof.json", "verify audit.html --list"),
  })
    .argument("<proof>", "the proof, or the file of `sealane proof export`")
    .addOption(serviceCertOption("the current certificate of the service (PEM)").makeOptionMandatory())
    .option("--file <file>", "check that this is the file that `sealane proof file` has recorded")
    .option("--list", "also print each change in an auditor's file")
    .option(
      "--with <source>",
      "check a proof of any age with the current certificate, using a node's https address, a ledger directory, a consistency receipt or a chain of identities",
    )
    .option("--secrets <file>", "with a ledger: its secrets, to confirm that no change is missing")
    .option("--endpoint <path>", "with a node: the endpoint of your application that gave the file", endpointPath);
  addCredentialOptions(verify)
    .addOption(attestedOption())
    .addOption(timeoutOption("with a node: give up after this time"))
    .option("--policy <file>", "demand that a quorum of these witnesses has seen the history")
    .option("--checkpoints <place>", "with --policy: what `sealane checkpoint publish` has written, or its web address")
    .addOption(
      new Option("--max-age <duration>", "with --policy: the quorum must have signed within this time").argParser(
        duration(1, AGE_S_MAX, "s"),
      ),
    )
    .option("--json", "print the result as one JSON line, and one more for each change with --list")
    .action(async (path: string, flags: VerifyProofFlags) => {
      if ((flags.policy === undefined) !== (flags.checkpoints === undefined))
        throw usageError("--policy and --checkpoints need each other");
      if (flags.maxAge !== undefined && flags.policy === undefined) throw usageError("--max-age needs --policy");
      const url = flags.with === undefined ? undefined : addressIn(flags.with);
      const isTyped = (name: string): boolean => verify.getOptionValueSource(name) === "cli";
      const isFile = (name: string): boolean => existsSync(name) && statSync(name).isFile();
      if (isTyped("secrets") && (flags.with === undefined || url !== undefined || isFile(flags.with)))
        throw usageError("--secrets needs --with and a ledger");
      if (url === undefined && ["endpoint", "clientCert", "clientKey", "userApiKey", "userToken"].some(isTyped))
        throw usageError("--endpoint and the credentials of a user need --with and a node's address");
      const { verifyProofFile } = await import("../proof/verify.js");
      await verifyProofFile(io, path, flags.with === undefined ? flags : { ...flags, url });
    });
}
