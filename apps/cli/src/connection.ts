/** Connects a command to a service, with the proof of who asks that its flags name. */
import { ClientError, type ConnectOptions, connect, type RecordsClient } from "@sealane/client";
import { shownPath } from "@sealane/crypto/files";
import { isSetting, parseSetting } from "@sealane/wire/internal";
import { CliError, usageError } from "./cli-error.js";
import type { FolderFlags } from "./commands/folder-options.js";
import { durationText } from "./durations.js";
import {
  type CertificateFile,
  type Input,
  nameOf,
  nativeSuite,
  readCertificate,
  readClientCertificate,
  readText,
} from "./inputs.js";
import { sentenceOf } from "./sentence.js";
import { DIAGNOSIS_MS, diagnosisOf, explainingWaits } from "./waiting.js";

export interface ServiceOptions extends FolderFlags {
  readonly url?: readonly string[];
  readonly serviceCert: Input;
  readonly timeout: number;
  /** What `--attested` asks of each node. */
  readonly demand?: ConnectOptions["attested"];
  readonly clientCert?: string;
  readonly clientKey?: string;
  readonly userApiKey?: Input;
  readonly userToken?: string;
  readonly memberKey?: string;
  readonly member?: string;
  readonly signWith?: string;
  readonly memberPass?: string;
  /** Most commands can print JSON. */
  readonly json?: boolean;
  /** The command waits for news until it is stopped. */
  readonly watch?: boolean;
}

export interface Service extends CertificateFile {
  /**
   * Asks the primary at its published address, with the same proof.
   * @returns undefined if it gives no answer. That address may be unreachable from here.
   */
  askPrimary<T>(address: string, ask: (client: RecordsClient) => Promise<T>): Promise<T | undefined>;
}

const PRIMARY_TIMEOUT_MS = 5_000;
/** The pass of a command stays in its memory. A day outlasts a wrong clock and a long watch. */
const PASS_MS = 86_400_000;
const NO_PROOF =
  "this service answers only those who prove who they are. A member adds --member-key, --sign-with and --member, " +
  "or --member-pass with a file from `sealane member pass`. A user adds --user-api-key, --user-token, or --client-cert and --client-key. " +
  "Only a service that its owner has started with --public needs no proof";

/** @throws {CliError} for wrong flags or files, and what `work` throws. */
export async function withConnection<T>(
  urls: readonly string[],
  options: ServiceOptions,
  work: (client: RecordsClient, service: Service) => Promise<T>,
): Promise<T> {
  const file = await readCertificate(nativeSuite, options.serviceCert, "the service certificate");
  const headers = await headersOf(options);
  const clientCertificate = await clientCertificateOf(options);
  const common = {
    serviceCertificate: file.pem,
    attested: options.demand,
    clientCertificate,
    headers: () => headers,
  } as const;
  const askPrimary: Service["askPrimary"] = (address, ask) => {
    const timeoutMs = Math.min(options.timeout, PRIMARY_TIMEOUT_MS);
    return using({ ...common, urls: [`https://${address}`], timeoutMs }, ask).catch((error: unknown) => {
      if (error instanceof ClientError) return undefined;
      throw error;
    });
  };
  const run = async (client: RecordsClient): Promise<T> => {
    // A token may ask for a PIN for each signature, so the key signs a pass only if it must.
    if (canSign(options) && (await isShutOut(client, options))) {
      const { signedPass } = await import("./governance/pass.js");
      headers["member-pass"] = await signedPass(options, file.certificate, Date.now() + PASS_MS);
    }
    return work(client, { ...file, askPrimary });
  };
  try {
    return await using({ ...common, urls, timeoutMs: DIAGNOSIS_MS, follow: false }, (probe) => {
      const diagnosis = diagnosisOf(probe, urls, options.watch === true);
      return using({ ...common, urls, timeoutMs: options.timeout }, (client) =>
        run(explainingWaits(client, diagnosis)),
      );
    });
  } catch (cause) {
    if (!isRefusal(cause, "timeout")) throw explainNoProof(cause, options);
    throw new CliError(`${sentenceOf(cause)} The command has waited ${durationText(options.timeout)} (--timeout)`, {
      cause,
    });
  }
}

async function using<T>(options: ConnectOptions, work: (client: RecordsClient) => Promise<T>): Promise<T> {
  const client = connect(options);
  try {
    return await work(client);
  } finally {
    client.close();
  }
}

export function canSign({ memberKey, signWith }: ServiceOptions): boolean {
  return memberKey !== undefined || signWith !== undefined;
}

/** If the service has refused a caller who gave no proof, returns an error that names the flags. */
export function explainNoProof(cause: unknown, options: ServiceOptions): unknown {
  const { clientCert, userApiKey, userToken, memberPass } = options;
  const hasProof = canSign(options) || (clientCert ?? userApiKey ?? userToken ?? memberPass) !== undefined;
  return !hasProof && isRefusal(cause, "unauthenticated") ? new CliError(NO_PROOF, { cause }) : cause;
}

async function isShutOut(client: RecordsClient, { userApiKey }: ServiceOptions): Promise<boolean> {
  try {
    // A log shows its network to every key, also to one that may not look into it.
    await (userApiKey === undefined ? client.network() : client.state());
    return false;
  } catch (error) {
    if (isRefusal(error, "unauthenticated") || isRefusal(error, "forbidden")) return true;
    throw error;
  }
}

function isRefusal(error: unknown, code: ClientError["code"]): boolean {
  return error instanceof ClientError && error.code === code;
}

export async function headersOf({
  userApiKey,
  userToken,
  memberPass,
}: ServiceOptions): Promise<Record<string, string>> {
  return {
    ...(userApiKey !== undefined && { "x-api-key": keyIn(await readLine(userApiKey, "an API key")) }),
    ...(userToken !== undefined && {
      authorization: `Bearer ${(await readLine(userToken, "a token")).replace(/^Bearer +/i, "")}`,
    }),
    ...(memberPass !== undefined && { "member-pass": await readLine(memberPass, "a member's pass") }),
  };
}

/** The file of a log's user has a whole setting. */
export function keyIn(line: string): string {
  if (!isSetting(line)) return line;
  const { key } = parseSetting(line);
  if (key === undefined) throw new CliError("the setting in the file of the API key has no key. Use that of a user");
  return key;
}

async function readLine(path: Input, what: string): Promise<string> {
  const line = (await readText(path, what)).trim();
  if (/^[ -~]+$/.test(line)) return line;
  throw new CliError(`${shownPath(nameOf(path))} is not ${what}: expected one line in ASCII`);
}

export async function clientCertificateOf({
  clientCert,
  clientKey,
}: ServiceOptions): Promise<ConnectOptions["clientCertificate"]> {
  if (clientCert === undefined && clientKey === undefined) return undefined;
  if (clientCert === undefined || clientKey === undefined) {
    throw usageError("--client-cert and --client-key belong together: give both");
  }
  return readClientCertificate(clientCert, clientKey);
}
