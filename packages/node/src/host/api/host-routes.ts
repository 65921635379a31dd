/** Recognizes requests that the host answers without the core. */

import { HOST_ROUTES } from "../../base/rights.js";
import { patternOf } from "../../base/routing.js";

export type HostRoute = keyof typeof HOST_ROUTES;

const NAMES = Object.keys(HOST_ROUTES) as HostRoute[]; // The object has no other keys.
const PATTERNS = NAMES.map((name) => ({ name, ...patternOf(name) }));

/**
 * Finds the route by the path alone. The route itself refuses other methods.
 * @param target - Path and query, as received.
 */
export function hostRouteOf(target: string): HostRoute | undefined {
  const [path = ""] = target.split("?", 1);
  const parts = path.slice(1).split("/");
  const found = PATTERNS.find(
    ({ segments }) =>
      segments.length === parts.length &&
      segments.every((segment, index) => segment.startsWith(":") || segment === parts[index]),
  );
  return found?.name;
}
