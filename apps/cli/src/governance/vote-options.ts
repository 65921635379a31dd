/** The flags of every command with which a member votes. */
import type { Client } from "@sealane/client";
import type { GovernanceAction } from "@sealane/wire/api";
import { type Command, InvalidArgumentError } from "commander";
import { usageError } from "../cli-error.js";
import { addServiceOptions, type ServiceOptions } from "../commands/service-options.js";
import type { Service } from "../connection.js";
import type { SignerOptions } from "./signer.js";

/** The flags of a member in the examples of the help. */
export const EXAMPLE_FLAGS = "--service-cert service.pem --member-key alice.pem";

export interface VoteOptions extends ServiceOptions, SignerOptions {
  readonly digest?: boolean;
  readonly preview?: boolean;
  readonly withdraw?: boolean;
}

export interface Vote {
  /** Returns the action of the ballot, which may depend on the state of the service. */
  action(client: Client, service: Service): Promise<GovernanceAction>;
  /** Says what has changed once enough members have voted. */
  outcome(action: GovernanceAction): string;
}

export function addSignerOptions(command: Command): Command {
  return addSigningOptions(addServiceOptions(command)).option("--json", "print the answer as one JSON line");
}

/** Adds the flags for a key on another machine, and demands one way to sign. */
export function addSigningOptions(command: Command): Command {
  return command
    .option("--digest", "print the digest that the member signs, and send nothing")
    .option("--signature <file>", "the signature of such a digest")
    .option("--signed-at <time>", "the time that came with the digest", time)
    .hook("preAction", () => checkSigner(command));
}

/** @throws {CliError} unless the options say in exactly one way how to sign. */
function checkSigner(command: Command): void {
  const { digest, preview, signature, signedAt } = command.opts<VoteOptions>();
  if (digest === true || preview === true) return;
  const given = ["memberKey", "signWith", "signature"].filter((name) => command.getOptionValue(name) !== undefined);
  const typed = given.filter((name) => command.getOptionValueSource(name) === "cli");
  if ((typed.length > 0 ? typed : given).length !== 1) {
    throw usageError("give one of --member-key, --sign-with and --signature, so that the member can sign");
  }
  if (signature !== undefined && signedAt === undefined) {
    throw usageError("--signed-at is missing. Give the time that was printed with the digest");
  }
}

/** With `--signature`, a key from the environment only proves who asks. It does not sign. */
export function signerIn<Options extends SignerOptions>(options: Options): Omit<Options, "memberKey" | "signWith"> {
  const { memberKey, signWith, ...others } = options;
  return options.signature === undefined ? options : others;
}

/** A time as `Date.toISOString` writes it. @returns ms since 1970. */
function time(text: string): number {
  const ms = Date.parse(text);
  if (Number.isNaN(ms) || ms < 0) throw new InvalidArgumentError("Expected a time, such as 2026-12-24T10:00:00.000Z.");
  return ms;
}
