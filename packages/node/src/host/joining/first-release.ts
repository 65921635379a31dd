/**
 * Recognizes nodes of release 0.1.0. Their messages have the same version numbers as those of later
 * releases, but other bytes (docs/spec/node.md §7). The messages alone do not always show it: such
 * a backup cannot read a later primary, and so it never answers.
 */
import { Agent, fetch } from "undici";
import { deadline } from "../shared/deadline.js";
import type { TlsIdentity } from "../shared/membership.js";

const TIMEOUT_MS = 3_000;
/** Large enough for the state of a thousand nodes. */
const ANSWER_BYTES_MAX = 1024 * 1024;

/**
 * Asks a node for its state. Only 0.1.0 sends one without the field `snapshots`.
 * @param url - `https://host:port` of the node's API.
 * @param serviceCertificate - PEM. Only nodes that this service has endorsed can answer.
 * @returns undefined if the node does not answer.
 */
export async function runsFirstRelease(
  url: string,
  serviceCertificate: string,
  identity: TlsIdentity | undefined,
  signal: AbortSignal,
): Promise<boolean | undefined> {
  const dispatcher = new Agent({
    connect: { ca: serviceCertificate, ...(identity && { cert: identity.certificate, key: identity.privateKey }) },
    maxResponseSize: ANSWER_BYTES_MAX,
  });
  try {
    const within = deadline(signal, TIMEOUT_MS);
    const response = await fetch(new URL("/node/state", url), { dispatcher, signal: within, redirect: "error" });
    const state: object = Object(await response.json());
    return response.ok && "channels" in state && !("snapshots" in state);
  } catch {
    return undefined;
  } finally {
    await dispatcher.destroy();
  }
}
