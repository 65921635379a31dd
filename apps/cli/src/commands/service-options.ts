/** The flags of every command that talks to a service. `connection.ts` makes the connection. */
import type { RecordsClient } from "@sealane/client";
import { type Command, Option } from "commander";
import type { Service, ServiceOptions } from "../connection.js";
import { duration } from "../durations.js";
import type { Io } from "../io.js";
import { urlOrSetting } from "../served-log/url-option.js";
import { collect } from "../values.js";
import { addFolderOptions } from "./folder-options.js";

export type { ServiceOptions };

export const URL_DEFAULT = "https://127.0.0.1:8001";
const ATTESTED = "--attested <file>";
const TIMEOUT_MS_DEFAULT = 30_000;
const TIMEOUT_MS_MAX = 3_600_000;

/** Adds the flags of a command that uses the application. */
export function addUserOptions(command: Command): Command {
  command
    .addOption(
      new Option(
        "--url <url>",
        `a setting (sealane://…), or a node's address; repeat it to use several nodes (default: "${URL_DEFAULT}")`,
      )
        .argParser(collect(urlOrSetting(command, { keepsKey: true })))
        .env("SEALANE_URL"),
    )
    .addOption(
      serviceCertOption(
        "the service certificate in PEM, unless --url is a setting; the command trusts only its nodes",
      ).makeOptionMandatory(),
    )
    .addOption(attestedOption());
  return addCredentialOptions(addFolderOptions(command)).addOption(
    timeoutOption("give up on a request after this time, including all retries"),
  );
}

/** Adds the flags with which a user proves who they are. */
export function addCredentialOptions(command: Command): Command {
  return command
    .option("--client-cert <file>", "a certificate that proves who you are")
    .option("--client-key <file>", "the private key of that certificate")
    .option("--user-api-key <file>", "a file with the API key that proves who you are")
    .option("--user-token <file>", "a file with a token of your identity provider");
}

/** Adds the flags of a command that looks into the service, as members may always do. */
export function addServiceOptions(command: Command): Command {
  addMemberOptions(command).option("--member-pass <file>", "a file with a pass from `sealane member pass`");
  return addUserOptions(command);
}

export function addMemberOptions(command: Command): Command {
  return command
    .option("--member-key <file>", "a member's private key")
    .option("--member <file>", "the member's certificate or public key, if the private key is elsewhere")
    .option("--sign-with <command>", "a command that signs: it gets the digest on stdin and prints the signature")
    .hook("preAction", () => preferTypedKey(command));
}

/** A key from the environment gives way to one on the command line. */
function preferTypedKey(command: Command): void {
  const ways = ["memberKey", "signWith"];
  const others = ways.filter((name) => command.getOptionValueSource(name) !== "cli");
  if (others.length < ways.length) for (const name of others) command.setOptionValue(name, undefined);
}

export function serviceCertOption(description: string): Option {
  return new Option("--service-cert <file>", description).env("SEALANE_SERVICE_CERT");
}

export function attestedOption(): Option {
  return new Option(ATTESTED, "send nothing to a node unless its quote meets this policy (JSON)");
}

/** Reads the file of `--attested` into the option `demand`, before the command runs. */
export async function loadDemand(command: Command, io: Io): Promise<void> {
  const path: string | undefined = command.getOptionValue("attested");
  if (path === undefined || !command.options.some(({ flags }) => flags === ATTESTED)) return;
  const { readDemand } = await import("../quote/policy-file.js");
  command.setOptionValue("demand", await readDemand(io, path));
}

export function timeoutOption(description: string): Option {
  return new Option("--timeout <duration>", description)
    .argParser(duration(1, TIMEOUT_MS_MAX))
    .default(TIMEOUT_MS_DEFAULT, "30s");
}

/** Connects as the flags say, runs `work`, and closes the connection. */
export async function withService<T>(
  options: ServiceOptions,
  work: (client: RecordsClient, service: Service) => Promise<T>,
): Promise<T> {
  if (options.dataDir !== undefined) return (await import("../folder.js")).withFolder(options.dataDir, options, work);
  const { withConnection } = await import("../connection.js");
  return withConnection(options.url ?? [URL_DEFAULT], options, work);
}
