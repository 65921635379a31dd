/** The flags of every command that talks to a service, and the connection to it. */
import type { Client } from "@sealane/client";
import { type Command, Option } from "commander";
import type { CertificateFile } from "../inputs.js";
import { collect, nodeUrl, wholeNumber } from "../values.js";

export interface ServiceOptions {
  readonly url?: readonly string[];
  readonly serviceCert: string;
  readonly timeout: number;
  readonly clientCert?: string;
  readonly clientKey?: string;
}

const URL_DEFAULT = "https://127.0.0.1:8001";
const TIMEOUT_MS_DEFAULT = 30_000;
const TIMEOUT_MS_MAX = 3_600_000;

export function addServiceOptions(command: Command): Command {
  return command
    .addOption(
      new Option("--url <url>", `a node's address; repeat it to use several nodes (default: "${URL_DEFAULT}")`)
        .argParser(collect(nodeUrl))
        .env("SEALANE_URL"),
    )
    .addOption(
      serviceCertOption("the service certificate in PEM; the command trusts only its nodes").makeOptionMandatory(),
    )
    .option("--client-cert <file>", "a certificate in PEM that proves who you are, such as a member's")
    .option("--client-key <file>", "the private key of that certificate, in PEM")
    .addOption(timeoutOption("give up on a request after this time, including all retries"));
}

export function serviceCertOption(description: string): Option {
  return new Option("--service-cert <file>", description).env("SEALANE_SERVICE_CERT");
}

export function timeoutOption(description: string): Option {
  return new Option("--timeout <ms>", description)
    .argParser(wholeNumber(1, TIMEOUT_MS_MAX))
    .default(TIMEOUT_MS_DEFAULT);
}

/** Connects as the flags say, runs `work`, and closes the connection. */
export async function withService<T>(
  options: ServiceOptions,
  work: (client: Client, service: CertificateFile) => Promise<T>,
): Promise<T> {
  const { nativeSuite, readCertificate } = await import("../inputs.js");
  const service = await readCertificate(nativeSuite, options.serviceCert, "the service certificate");
  const { connect } = await import("@sealane/client");
  const { url: urls = [URL_DEFAULT], timeout: timeoutMs } = options;
  const clientCertificate = await clientCertificateOf(options);
  const client = connect({ urls, serviceCertificate: service.pem, timeoutMs, clientCertificate, numbers: "exact" });
  try {
    return await work(client, service);
  } finally {
    client.close();
  }
}

async function clientCertificateOf({ clientCert, clientKey }: ServiceOptions) {
  if (clientCert === undefined && clientKey === undefined) return undefined;
  const { CliError, EXIT_USAGE } = await import("../cli-error.js");
  if (clientCert === undefined || clientKey === undefined) {
    throw new CliError("--client-cert and --client-key belong together: give both", { exitCode: EXIT_USAGE });
  }
  const { readText } = await import("../inputs.js");
  return {
    certificate: await readText(clientCert, "your certificate"),
    privateKey: await readText(clientKey, "your private key"),
  };
}
