/** `sealane ledger`: works with a ledger directory, without a node. Only `archive` changes one. */
import type { Command } from "commander";
import type { Io } from "../io.js";
import { paths, wholeNumber } from "../values.js";
import { addCommand, onDemand } from "./command.js";

const DIRECTORY = "a ledger directory, or a node's data directory";
const SECRETS_FORMAT = '[{"from_seqno": 1, "key": "<64 hex digits>"}]';
const seqno = wholeNumber(1, Number.MAX_SAFE_INTEGER);

export function addLedger(program: Command, io: Io): void {
  const ledger = addCommand(program, "ledger", {
    summary: "verify, show, archive or decrypt a ledger directory",
    description: "Verify, show, archive or decrypt a ledger directory. This needs no running node.",
    example: "ledger verify ./node0",
  });

  addCommand(ledger, "verify", {
    summary: "check every entry and signature",
    description:
      "Check every entry, the Merkle tree, every signature and every snapshot of a ledger. If something is wrong, the command names the " +
      "first bad entry. It reads the archives of a node too, and fails if an entry is missing. In an attested service, it also checks the quote of each node.",
    example: "ledger verify ./node0 --service-cert service.pem",
  })
    .argument("<dir>", DIRECTORY)
    .option("--secrets <file>", `check the encryption too, with these ledger secrets: ${SECRETS_FORMAT}`)
    .option("--service-cert <file>", "check that the ledger belongs to the service with this certificate (PEM)")
    .option(
      "--contains <receipt>",
      "fail if the ledger is forked or cut off before this receipt, proof or report; repeat it for several",
      paths,
    )
    .option("--starts-at <seqno>", "accept a ledger that lacks the entries before this one", seqno)
    .option("--json", "print the result as one JSON line")
    .action(onDemand(io, async () => (await import("../ledger/verify.js")).verify));

  addCommand(ledger, "show", {
    summary: "print entries",
    description: "Print the entries of a ledger. This checks each entry alone; `verify` checks the whole ledger.",
    example: "ledger show ./node0 --from 10 --to 12",
  })
    .argument("<dir>", DIRECTORY)
    .option("--from <seqno>", "the first entry", seqno, 1)
    .option("--to <seqno>", "the last entry (default: all)", seqno)
    .option("--secrets <file>", `decrypt private maps with these ledger secrets: ${SECRETS_FORMAT}`)
    .option("--json", "print each entry as one JSON line")
    .action(onDemand(io, async () => (await import("../ledger/show.js")).show));

  addCommand(ledger, "archive", {
    summary: "move old entries to another directory",
    description:
      "Move the files with entries before the oldest snapshot to another directory. The node may run meanwhile. Its file archives.json " +
      "names that directory, so histories, proofs and backups still find the entries. Keep the moved files, and change the path in " +
      "archives.json if you move them again. An attested node needs the directory as --archive instead.\n\n" +
      "The command reads each file after the move, and fails if one is damaged. If you have interrupted it, run it again, and then run " +
      "`sealane ledger verify`.",
    example: "ledger archive ./node0 /mnt/archive/node0",
  })
    .argument("<dir>", DIRECTORY)
    .argument("<target>", "where to move the files; created if it does not exist")
    .option("--dry-run", "say which files would move, and change nothing")
    .option("--below <seqno>", "move only files that end before this entry", seqno)
    .option("--secrets <file>", `check the snapshot's encryption too, with these ledger secrets: ${SECRETS_FORMAT}`)
    .option("--service-cert <file>", "check that the snapshot belongs to the service with this certificate (PEM)")
    .action(onDemand(io, async () => (await import("../ledger/archive.js")).archive));

  addCommand(ledger, "repair", {
    summary: "check all files now, and repair them from a backup",
    description:
      "Check every file of a node or a folder, and repair what is damaged or missing. Good entries come from the backup, and from the " +
      "other nodes. A backup that is damaged in other places still helps. The node may run meanwhile. The exit code is 1 unless all " +
      "files are whole afterwards, and the command then names the entries of which no copy is left.",
    example: "ledger repair ./node0 --from /mnt/backup",
  })
    .argument("<dir>", "the directory of a node, or the folder of an embedded ledger")
    .option(
      "--from <dir>",
      "a backup, a folder of old ledger files, or s3://BUCKET/PREFIX; repeat it for each place",
      paths,
    )
    .action(onDemand(io, async () => (await import("../ledger/repair.js")).repair));

  addCommand(ledger, "recover-secrets", {
    summary: "recover the ledger secrets with members' keys",
    description:
      "Recover the secrets that encrypt a ledger, with the private encryption keys of enough members. This works even if all nodes are lost. " +
      "Anyone who has the resulting file can read the ledger.",
    example: "ledger recover-secrets ./node0 --encryption-key member0.encryption.private.pem --out secrets.json",
  })
    .argument("<dir>", DIRECTORY)
    .requiredOption(
      "--encryption-key <file>",
      "a member's private encryption key in PEM; repeat it for each member",
      paths,
    )
    .requiredOption("--out <file>", "a new file for the secrets; other commands take it with --secrets")
    .action(onDemand(io, async () => (await import("../ledger/recover-secrets.js")).recover));
}
