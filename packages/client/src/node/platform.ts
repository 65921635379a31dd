/** The platform of a client in Node that knows the certificate of its service. */
import type { Platform } from "../carriers/platform.js";
import { malformed } from "../errors.js";
import type { ConnectOptions } from "../interface.js";
import { checkHost, identityIn, trustIn } from "./certificates.js";
import { connections } from "./connections.js";
import { CONNECT_TIMEOUT_MS } from "./dial.js";
import { refusalIn } from "./distrust.js";
import { realClock } from "./real-clock.js";

/** @throws {ClientError} `malformed` when the client's certificate or `attested` cannot be used. */
export function nodePlatform(options: ConnectOptions): Platform {
  const { urls, follow, serviceCertificate, clientCertificate, fetch: ownFetch } = options;
  const { distrust, ...trust } = trustIn(serviceCertificate);
  const tls = {
    minVersion: "TLSv1.3",
    checkServerIdentity: checkHost,
    ...trust,
    ...(clientCertificate && ownFetch === undefined && identityIn(clientCertificate)),
  } as const;
  const demand = demandIn(options);
  const attested = demand && { demand, tls, timeoutMs: CONNECT_TIMEOUT_MS };
  return {
    ...connections({
      tls,
      dial: attested && (async (url, signal) => (await import("./attested.js")).connectAttested(attested, url, signal)),
      // A client with one node can only wait for it.
      leavesSilentNodes: urls.length > 1 || Boolean(follow),
    }),
    clock: realClock,
    distrust(error) {
      const refusal = refusalIn(error);
      if (refusal !== undefined) return { ...refusal, reason: `has no valid attestation. ${refusal.reason}` };
      const found = distrust(error);
      return found && { ...found, reason: `has no valid certificate from the service. ${found.reason}` };
    },
    attests: true,
  };
}

/** A demand that cannot be met on every connection is an error, and is never left out. */
function demandIn({ attested, fetch }: ConnectOptions): ConnectOptions["attested"] {
  if (attested === undefined) return undefined;
  if (typeof attested !== "function") throw malformed("`attested` must be `demand(policy)` of sealane/attestation");
  if (fetch !== undefined) throw malformed("`attested` cannot check the connections of your own `fetch`");
  // These runtimes have their own `ws` or HTTP client, which may open connections past the check.
  if ("bun" in process.versions || "deno" in process.versions) throw malformed("`attested` needs Node.js");
  return attested;
}
