/** `sealane checkpoint`: shows a ledger to witnesses, and proves that they have seen it. */
import { type Command, InvalidArgumentError } from "commander";
import type { Io } from "../io.js";
import { everyOption } from "../repeats.js";
import { collect, listenAddress } from "../values.js";
import type { AuthorityFlags, ByAuthority } from "../witness/authorities.js";
import { addCommand, onDemand } from "./command.js";
import { serviceCertOption } from "./service-options.js";

const PUBLISH_EXAMPLE = "checkpoint publish ./log --ledger ./node0 --state-dir ./publisher --origin example.com/deeds";

/** The rules are in docs/spec/witnesses.md §5 and §11. */
const PUBLISH_DESCRIPTION = [
  "Write a log with one hash for each committed entry, sign its checkpoint, and have witnesses cosign it. Later " +
    "runs add what is new. The node may run meanwhile, and never waits for this. The files show no keys or " +
    "values, so the place may be public. Never keep a ledger or a backup below it.",
  "The exit code is 1 if a witness refuses, the quorum is missed, or a time-stamp authority fails. With " +
    "--every, the command warns and continues.",
  "Requests follow HTTPS_PROXY, HTTP_PROXY, NO_PROXY and NODE_EXTRA_CA_CERTS. Those to localhost, 127.0.0.1 and " +
    "[::1] never use a proxy.",
].join("\n\n");

export function addCheckpoint(program: Command, io: Io): void {
  const checkpoint = addCommand(program, "checkpoint", {
    summary: "have witnesses sign the ledger's history, and prove it",
    description:
      "Publish checkpoints of a ledger and have witnesses cosign them. Then its operators cannot rewrite it unnoticed.",
    example: PUBLISH_EXAMPLE,
  });
  const serviceCert = () => serviceCertOption("the certificate of the service that committed the transaction (PEM)");

  const publish = addCommand(checkpoint, "publish", {
    summary: "publish a checkpoint, and ask the witnesses",
    description: PUBLISH_DESCRIPTION,
    example: PUBLISH_EXAMPLE,
  });
  publish
    .argument("<place>", "a directory, which is made if it does not exist, or s3://BUCKET/PREFIX")
    .requiredOption("--ledger <place>", "the directory of a node, or a backup")
    .requiredOption("--state-dir <dir>", "where it keeps the log's private key and what it has signed")
    .option("--origin <name>", "the first time: the log's name for ever, such as example.com/deeds")
    .option(
      "--former-log <place>",
      "once after a restore: the log before it, whose time stamps this one takes; after several restores, run it once with each",
    )
    .option("--policy <file>", "the witnesses to ask, with their addresses (default: none)")
    .option(
      "--timestamp <url>",
      "a time-stamp authority (RFC 3161) to ask whenever the log has grown, or else hourly; repeat it for several (default: none)",
      collect(String),
    )
    .option(
      "--timestamp-policy <oid>",
      "after a --timestamp: the policy to ask that authority for",
      ofLastAuthority(publish),
    )
    .option(
      "--timestamp-client-cert <file>",
      "after a --timestamp: your certificate, if that authority demands one",
      ofLastAuthority(publish),
    )
    .option("--timestamp-client-key <file>", "the private key of that certificate", ofLastAuthority(publish))
    .addOption(serviceCertOption("the certificate of the service in PEM (default: service.pem of the node)"))
    .addOption(everyOption())
    .option("--monitor <host:port>", "with --every: where to answer /live and /metrics, over plain HTTP", listenAddress)
    .option("--json", "print each result as one JSON line")
    .action(onDemand(io, async () => (await import("../witness/publish.js")).publish));

  addCommand(checkpoint, "prove", {
    summary: "prove that witnesses have seen a receipt's transaction",
    description:
      "Print an inclusion proof, which shows that the newest checkpoint contains the transaction of a receipt. The proof includes the receipt.",
    example: "checkpoint prove ./log receipt.json --service-cert service.pem > receipt.tlog-proof",
  })
    .argument("<place>", "the published files: a directory, s3://BUCKET/PREFIX, or an http or https address")
    .argument("<receipt>", "the file with the receipt")
    .addOption(serviceCert().makeOptionMandatory())
    .action(onDemand(io, async () => (await import("../witness/proofs.js")).prove));
}

/** Parses a flag that belongs to the last `--timestamp` before it, or else to the first one. */
function ofLastAuthority(command: Command): (value: string, earlier: ByAuthority | undefined) => ByAuthority {
  return (value, earlier) => {
    const index = (command.opts<AuthorityFlags>().timestamp?.length ?? 1) - 1;
    if (earlier?.[index] !== undefined)
      throw new InvalidArgumentError("Give it once, after the --timestamp that it belongs to.");
    const values = earlier?.slice() ?? [];
    values[index] = value;
    return values;
  };
}
