/** What the connection and the headers of a request tell about its client. */
import type { IncomingMessage } from "node:http";
import { TLSSocket } from "node:tls";
import { RequestError } from "../../base/errors.js";
import type { ClientConnection } from "../../base/request.js";
import type { WebPages } from "./web-pages.js";

/** @param pages - Given at the port for web pages. */
export function callerOf({ socket }: IncomingMessage, pages: WebPages | undefined): ClientConnection {
  const { remoteAddress } = socket;
  if (pages !== undefined) return { remoteAddress, way: "web" };
  const certificate = socket instanceof TLSSocket ? socket.getPeerX509Certificate() : undefined;
  return { callerCertificate: certificate && new Uint8Array(certificate.raw), remoteAddress };
}

/**
 * The time of day at which the client's certificate ends. A client without one, or with one that
 * has ended already, has nothing to lose: the core and the application decide what such a
 * certificate is worth, as for any request.
 */
export function certificateEndMs({ socket }: IncomingMessage): number {
  const certificate = socket instanceof TLSSocket ? socket.getPeerX509Certificate() : undefined;
  const endMs = certificate === undefined ? Number.POSITIVE_INFINITY : Date.parse(certificate.validTo);
  return endMs > Date.now() ? endMs : Number.POSITIVE_INFINITY;
}

/**
 * Refuses what a web page of another site makes a browser send. The browser would add the
 * certificate that the user has chosen for this node. A browser says where a request comes from.
 * @param pages - Those that may use this port.
 * @throws RequestError `forbidden`.
 */
export function refuseForeignPage({ headers }: IncomingMessage, pages: WebPages | undefined): void {
  const { origin, host } = headers;
  if (pages?.allows(origin)) return;
  const site = headers["sec-fetch-site"];
  const isForeign =
    site === undefined
      ? origin !== undefined && origin !== `https://${host}`
      : site !== "same-origin" && site !== "none";
  if (isForeign) {
    throw new RequestError(
      "forbidden",
      "A web page of another site must not send this request. Send it from a program.",
    );
  }
}
