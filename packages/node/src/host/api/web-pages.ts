/**
 * Lets web pages of some sites use a port. Browsers ask for that with the CORS protocol
 * (https://fetch.spec.whatwg.org/#http-cors-protocol), and say which site a page comes from.
 *
 * A browser adds cookies and client certificates by itself, also when a hostile page makes it send
 * a request. So nothing of that kind proves anything at this port: the server asks for no
 * certificate, drops cookies, and never sends `access-control-allow-credentials`.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { LAST_COMMIT } from "@sealane/wire/session";
import { RequestError } from "../../base/errors.js";
import { TX_ID_HEADER } from "../../base/http.js";
import type { Answer } from "../../base/request.js";

/** Browsers remember a permission for this many seconds. Chromium takes no longer time. */
const PERMISSION_S = 7_200;

export class WebPages {
  readonly #origins: ReadonlySet<string>;
  readonly #permission: Readonly<Record<string, string>>;

  /**
   * @param origins - Such as `https://app.example.com`.
   * @param headers - What a page may send besides JSON, in lower case.
   * @throws {TypeError} for anything but an origin.
   */
  constructor(origins: readonly string[], headers: readonly string[]) {
    const wrong = origins.find((origin) => !isOrigin(origin));
    if (wrong !== undefined) throw new TypeError(`"${wrong}" is not the origin of a site, as https://app.example.com`);
    this.#origins = new Set(origins);
    this.#permission = {
      "access-control-allow-methods": "GET, HEAD, POST, PUT, PATCH, DELETE",
      "access-control-allow-headers": ["content-type", ...headers.filter((name) => name !== "cookie")].join(", "),
      "access-control-max-age": `${PERMISSION_S}`,
    };
  }

  allows(origin: string | undefined): boolean {
    return origin !== undefined && this.#origins.has(origin);
  }

  /** Lets the page read the answer, if it comes from one of the sites. */
  permitReading({ headers: { origin } }: IncomingMessage, response: ServerResponse): void {
    response.setHeader("vary", "origin");
    if (origin === undefined || !this.allows(origin)) return;
    response.setHeader("access-control-allow-origin", origin);
    response.setHeader("access-control-expose-headers", `etag, retry-after, ${TX_ID_HEADER}, ${LAST_COMMIT}`);
  }

  /**
   * Answers the question whether a page may send a request.
   * @throws RequestError `forbidden`.
   */
  preflight({ headers: { origin } }: IncomingMessage): Answer {
    if (this.allows(origin)) return { status: 200, body: new Uint8Array(0), headers: this.#permission };
    throw new RequestError("forbidden", "This node takes no requests from web pages of this site.");
  }
}

/** A page from a file has the origin `null`, and so can any hostile page. */
function isOrigin(text: string): boolean {
  return /^https?:/.test(text) && URL.canParse(text) && new URL(text).origin === text;
}
