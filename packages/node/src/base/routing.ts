/** Finds the route for a request. Routes are named `"METHOD /path/:param"`. */
import { malformed, RequestError } from "./errors.js";
import { methodNotAllowed } from "./http.js";
import type { Lists } from "./query.js";

export interface RoutePattern {
  readonly method: string;
  /** The parts of the path. One that begins with `:` is a parameter and matches any part. */
  readonly segments: readonly string[];
  /** Where the parameters are among the segments, and their names. */
  readonly params: readonly (readonly [index: number, name: string])[];
}

/** @param name - `"METHOD /path/:param"`. */
export function patternOf(name: string): RoutePattern {
  const [method = "", path = ""] = name.split(" ");
  const segments = path.slice(1).split("/");
  const params = segments.flatMap((segment, index) =>
    segment.startsWith(":") ? [[index, segment.slice(1)] as const] : [],
  );
  return { method, segments, params };
}

/** All routes that continue a path. */
interface Branch<R> {
  readonly byName: Map<string, Branch<R>>;
  /** Continues with a parameter. */
  byParam?: Branch<R>;
  /** The routes that end here, by method. */
  readonly routes: Map<string, R>;
}

/** A table of routes. Where a part of a path fits a name and a parameter, the name wins. */
export class Router<R extends RoutePattern> {
  readonly #root: Branch<R> = newBranch();

  /** @throws {TypeError} when two routes would take the same requests. */
  constructor(routes: readonly R[]) {
    for (const route of routes) {
      let branch = this.#root;
      for (const segment of route.segments) branch = next(branch, segment);
      const other = branch.routes.get(route.method);
      if (other !== undefined) {
        throw new TypeError(
          `"${nameOf(other)}" and "${nameOf(route)}" take the same requests: remove one, or change its path`,
        );
      }
      branch.routes.set(route.method, route);
    }
  }

  /**
   * @throws RequestError `not-found`, `method-not-allowed`, or `malformed` when the path has an
   * invalid escape.
   */
  find(method: string, path: string): { readonly route: R; readonly params: Readonly<Record<string, string>> } {
    const parts = partsOf(path);
    const route = search(this.#root, parts, 0, (branch) => branch.routes.get(method));
    if (route !== undefined) return { route, params: paramsOf(route, parts) };
    const methods = new Set<string>();
    search(this.#root, parts, 0, ({ routes }) => {
      for (const other of routes.keys()) methods.add(other);
    });
    if (methods.size > 0) throw methodNotAllowed(method, [...methods]);
    throw new RequestError(
      "not-found",
      "This service does not serve this path. GET /openapi.json lists those of its application.",
    );
  }
}

/** The parts between the slashes of a path. `split` takes several times as long. */
function partsOf(path: string): string[] {
  const parts: string[] = [];
  let start = 1;
  for (let end = path.indexOf("/", start); end >= 0; end = path.indexOf("/", start)) {
    parts.push(path.slice(start, end));
    start = end + 1;
  }
  parts.push(path.slice(start));
  return parts;
}

function newBranch<R>(): Branch<R> {
  return { byName: new Map(), routes: new Map() };
}

function next<R>(branch: Branch<R>, segment: string): Branch<R> {
  if (segment.startsWith(":")) {
    branch.byParam ??= newBranch();
    return branch.byParam;
  }
  const known = branch.byName.get(segment) ?? newBranch();
  branch.byName.set(segment, known);
  return known;
}

/** Visits each branch at most once, so a client cannot make the search long. */
function search<R, T>(
  branch: Branch<R> | undefined,
  parts: readonly string[],
  index: number,
  pick: (end: Branch<R>) => T | undefined,
): T | undefined {
  if (branch === undefined) return undefined;
  if (index === parts.length) return pick(branch);
  const named = search(branch.byName.get(parts[index] ?? ""), parts, index + 1, pick);
  return named ?? search(branch.byParam, parts, index + 1, pick);
}

function paramsOf({ params }: RoutePattern, parts: readonly string[]): Readonly<Record<string, string>> {
  const values: Record<string, string> = {};
  for (const [index, name] of params) values[name] = decodePart(parts[index] ?? "");
  return values;
}

/** The name that `patternOf` would read. */
export function nameOf({ method, segments }: RoutePattern): string {
  return `${method} /${segments.join("/")}`;
}

const NO_QUERY: Readonly<Record<string, string>> = {};

/**
 * Splits a request target into its path and its query parameters. In the query, `+` is a space, as
 * forms and `URLSearchParams` write it (WHATWG URL Standard, section 5.1).
 * @returns in `lists` the parameters that come more than once. `query` has their last values.
 */
export function parseTarget(target: string): {
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  readonly lists?: Lists;
} {
  const [path, search] = cut(target, "?");
  if (search === "") return { path, query: NO_QUERY };
  const values = new Map<string, string[]>();
  for (const pair of search.replaceAll("+", " ").split("&")) {
    if (pair === "") continue;
    const [name = "", value = ""] = cut(pair, "=").map(decodePart);
    if (values.get(name)?.push(value) === undefined) values.set(name, [value]);
  }
  const query = Object.fromEntries([...values].map(([name, list]) => [name, list.at(-1) ?? ""]));
  const lists = [...values].filter(([, list]) => list.length > 1);
  return lists.length === 0 ? { path, query } : { path, query, lists: Object.fromEntries(lists) };
}

/** Whether a client that resolves this path (RFC 3986 §5.2.4) would arrive at another one. */
export function hasDotSegment(path: string): boolean {
  return /\\|\/(\.|%2e){1,2}(\/|$)/i.test(path);
}

/** Cuts a text at the first separator. */
function cut(text: string, separator: string): [string, string] {
  const end = text.indexOf(separator);
  return end < 0 ? [text, ""] : [text.slice(0, end), text.slice(end + 1)];
}

/** Percent-decodes one part of a path or query. */
function decodePart(part: string): string {
  if (!part.includes("%")) return part;
  try {
    return decodeURIComponent(part);
  } catch {
    throw malformed('The address contains an invalid escape. Write a percent sign as "%25".');
  }
}
