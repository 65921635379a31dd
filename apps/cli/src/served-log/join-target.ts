/** Finds the node to ask, and the certificate to trust, for a node that joins with a setting. */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { ClientError } from "@sealane/client";
import { resolveSetting } from "@sealane/client/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { formatSetting, parseSetting, type Setting } from "@sealane/wire/internal";
import { usageError } from "../cli-error.js";
import { inputOf, type NodeFlags } from "../commands/node-checks.js";
import { idOf, readServicePem } from "../inputs.js";
import type { Io } from "../io.js";
import { isLoopback } from "../loopback.js";
import { sentenceOf } from "../sentence.js";

const ASK_MS = 3_000;
const PAUSE_MS = 500;

interface Target {
  readonly url: string;
  readonly serviceCertificate: string;
}

/**
 * A container runs the same command at every start, and perhaps before any other node runs. So a
 * node that has its directory never needs an answer, and a new one waits for it.
 * @throws {ClientError} `untrusted` if the nodes belong to another service, or `aborted`.
 */
export async function joinTarget(
  io: Io,
  flags: NodeFlags & { readonly url: string },
  isHeld: boolean,
  signal: AbortSignal,
): Promise<Target> {
  const setting = parseSetting(flags.url);
  const urls = setting.addresses.map((address) => `https://${address}`);
  if (isHeld) {
    const serviceCertificate = await readServicePem(inputOf(flags, join(flags.dataDir, NODE_FILES.service)));
    const own = { url: urls[0] ?? "", serviceCertificate };
    if (idOf(serviceCertificate) === setting.fingerprint) return own;
    // The service may have a new key. Or the node was never trusted, and now asks another service.
    return firstAnswer(setting, signal).catch(() => {
      io.warnLine(`sealane: ${flags.dataDir} holds a node of a service with another fingerprint. That node continues.`);
      return own;
    });
  }
  if (flags.api === undefined && flags.publishedApi === undefined && !urls.some(isLoopback))
    throw usageError(
      "--api is missing. Give the address at which others reach this machine, such as db2.example.com:8001",
    );
  for (let hasWarned = false; ; hasWarned = true) {
    try {
      return await firstAnswer(setting, signal);
    } catch (error) {
      if (!(error instanceof ClientError && error.retryable)) throw error;
      if (!hasWarned)
        io.warnLine(`sealane: no node of the setting answers: ${sentenceOf(error)} This node keeps trying.`);
    }
    await delay(PAUSE_MS);
  }
}

async function firstAnswer({ addresses, fingerprint }: Setting, signal: AbortSignal): Promise<Target> {
  const errors: unknown[] = [];
  for (const address of addresses) {
    try {
      const one = formatSetting({ addresses: [address], fingerprint });
      const { serviceCertificate } = await resolveSetting(one, { signal, timeoutMs: ASK_MS });
      return { url: `https://${address}`, serviceCertificate };
    } catch (error) {
      errors.push(error);
    }
  }
  // A node that is down may still come, whatever the others have said.
  throw errors.find((error) => error instanceof ClientError && error.retryable) ?? errors[0];
}
