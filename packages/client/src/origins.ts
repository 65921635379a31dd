/** Reads the option `urls`. */
import { malformed } from "./errors.js";

/** The most URLs that a client accepts. */
export const URLS_MAX = 64;

/** @throws {ClientError} `malformed`. */
export function originsOf(urls: readonly string[], pageOrigin: string | undefined): readonly string[] {
  if (urls.length === 0 || urls.length > URLS_MAX)
    throw malformed(`a client needs 1 to ${URLS_MAX} URLs, not ${urls.length}`);
  return urls.map((text) => {
    const url = URL.canParse(text) ? new URL(text) : undefined;
    const isSafe = url?.protocol === "https:" || (url !== undefined && url.origin === pageOrigin);
    if (!isSafe || url.href !== `${url.origin}/`) {
      throw malformed(`"${text}" is not a node's URL, such as https://127.0.0.1:8001`);
    }
    return url.origin;
  });
}
