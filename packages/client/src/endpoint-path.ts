import { malformed } from "./errors.js";

/** Escapes what a browser would, and each colon, which `call` would take for a parameter. */
export function endpointPath(path: string): string {
  if (typeof path !== "string" || !path.startsWith("/") || /\p{Cs}/u.test(path))
    throw malformed("an endpoint is a path, such as /consents/ada/history");
  return path.replace(/[^!-~]|[:"'<>`{}]/gu, (character) => encodeURIComponent(character).replace("'", "%27"));
}
