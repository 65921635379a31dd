/** The one table of a node's routes: those of its features, and the application's endpoints. */

import type { Headers } from "@sealane/wire/session";
import { refuseConditions } from "../../base/http.js";
import { type Lists, refuseLists, refuseUnknown } from "../../base/query.js";
import { SERVICE_ROUTES } from "../../base/rights.js";
import { patternOf, Router } from "../../base/routing.js";
import type { Feature, Handler, Route } from "../feature.js";

/** Makes one route for each row of the table of rights, so the node serves nothing without one. */
export function routerOf(features: readonly Feature[]): Router<Route> {
  const handlers = features.flatMap(({ routes = {} }) => Object.entries<Handler>(routes));
  const routes = Object.entries(SERVICE_ROUTES).map(([name, right]): Route => {
    const [handler, second] = handlers.flatMap(([answered, each]) => (answered === name ? each : []));
    if (handler === undefined || second !== undefined) throw new TypeError(`exactly one feature must answer ${name}`);
    return { ...patternOf(name), right, parameters: [], ...handler };
  });
  return new Router([...routes, ...features.flatMap(({ endpoints = [] }) => endpoints)]);
}

/** @throws RequestError `malformed` for a parameter or a condition that the route would ignore. */
export function refuseIgnored(
  { method, description, parameters }: Route,
  query: Readonly<Record<string, string>>,
  lists: Lists | undefined,
  headers: Headers,
): void {
  if (lists !== undefined) refuseLists(lists, description?.query !== undefined);
  if (parameters !== undefined) refuseUnknown(query, parameters);
  refuseConditions(method, headers, description?.isConditional === true);
}
