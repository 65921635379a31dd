/** Chooses the proxy for an address by `HTTPS_PROXY`, `HTTP_PROXY`, `ALL_PROXY` and `NO_PROXY`. */
import { getProxyForUrl } from "proxy-from-env";
import { OperateError } from "./errors.js";

/** @throws {OperateError} `store-failed` if the variable names no proxy for HTTP. */
export function proxyFor(url: string): URL | undefined {
  const found = getProxyForUrl(url);
  if (found === "") return undefined;
  // For a bare `host:port`, the library assumes the scheme of the request. Other tools assume HTTP.
  const text = Object.values(process.env).includes(found) ? found : found.replace(/^https:/, "http:");
  if (/^https?:\/\//i.test(text) && URL.canParse(text)) return new URL(text);
  // The text may have a password.
  throw new OperateError(
    "store-failed",
    "the proxy in HTTPS_PROXY, HTTP_PROXY or ALL_PROXY must be http://HOST:PORT or https://HOST:PORT",
  );
}
