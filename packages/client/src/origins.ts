/** Reads the option `urls`. */
import { fieldsOf } from "@sealane/wire";
import { isSetting } from "@sealane/wire/internal";
import { malformed } from "./errors.js";

/** The most URLs that a client accepts. */
export const URLS_MAX = 64;

/** Whether the first argument of `connect` is meant as a setting. An unset variable counts too. */
export function isGivenAsSetting(given: unknown): given is string | undefined {
  return typeof given !== "object" || given === null || typeof fieldsOf(given).href === "string";
}

/** @throws {ClientError} `malformed`. */
export function originsOf(urls: readonly string[], pageOrigin: string | undefined): readonly string[] {
  if ([urls].flat().some((text) => isSetting(`${text}`)))
    throw malformed('"urls" takes no setting. Write `connect(setting)`');
  if (urls.length === 0 || urls.length > URLS_MAX)
    throw malformed(`a client needs 1 to ${URLS_MAX} URLs, not ${urls.length}`);
  return urls.map((text) => {
    const url = URL.canParse(text) ? new URL(text) : undefined;
    const isSafe = url?.protocol === "https:" || (url !== undefined && url.origin === pageOrigin);
    if (!isSafe || url.href !== `${url.origin}/`) {
      // A password or a key may stand before the host.
      const shown = `${text}`.replace(/^.*@/s, "…@");
      throw malformed(`"${shown}" is not a node's URL, such as https://127.0.0.1:8001`);
    }
    return url.origin;
  });
}
