/** Starts the console with the files that flags name. */
import { type ConsoleOptions, type RunningConsole, startConsole } from "@sealane/console";
import { parseCertificate, pemDecode } from "@sealane/crypto";
import { URL_DEFAULT } from "./commands/service-options.js";
import { canSign, clientCertificateOf, explainNoProof, headersOf, type ServiceOptions } from "./connection.js";
import { signedPass } from "./governance/pass.js";
import { nativeSuite, readServicePem } from "./inputs.js";
import type { Io } from "./io.js";
import { sentenceOf } from "./sentence.js";

export async function openConsole(
  io: Pick<Io, "warnLine">,
  flags: ServiceOptions,
  more: Pick<ConsoleOptions, "port" | "secret" | "backup" | "checkpoints" | "ledger" | "users">,
): Promise<RunningConsole> {
  const signPass = (pem: string, endMs: number) =>
    signedPass(flags, parseCertificate(nativeSuite, pemDecode("CERTIFICATE", pem)), endMs);
  return startConsole({
    ...more,
    urls: flags.url ?? [URL_DEFAULT],
    attested: flags.demand,
    timeoutMs: flags.timeout,
    clientCertificate: await clientCertificateOf(flags),
    credentials: async () => ({
      serviceCertificate: await readServicePem(flags.serviceCert),
      headers: await headersOf(flags),
    }),
    signPass: canSign(flags) ? signPass : undefined,
    explain: sentenceOf,
    onWarning: (text) => io.warnLine(`sealane: ${text}.`),
  }).catch((cause: unknown) => {
    throw explainNoProof(cause, flags);
  });
}
