/** Answers the requests that need no core, and gives all others to the host of the core. */
import { utf8 } from "@sealane/wire";
import type { NodeState } from "@sealane/wire/api";
import type { App } from "../../app/app.js";
import { RequestError, toRequestError } from "../../base/errors.js";
import { methodNotAllowed, refuseConditions } from "../../base/http.js";
import { type Answer, type ClientRequest, jsonAnswer, refusal } from "../../base/request.js";
import { HOST_ROUTES } from "../../base/rights.js";
import { patternOf } from "../../base/routing.js";
import type { ApiHandler, ApiHandlers, FileEndpoint } from "./api-server.js";
import { headersNamed } from "./http-forms.js";
import { ShareDesk } from "./share-desk.js";

type HostRoute = keyof typeof HOST_ROUTES;

const NAMES = Object.keys(HOST_ROUTES) as HostRoute[]; // The object has no other keys.
const PATTERNS = NAMES.map((name) => ({ name, ...patternOf(name) }));
const HEALTHY = utf8('{"status":"ok"}');
const NO_SESSION = refusal(
  new RequestError("malformed", "This path only opens sessions. Use a WebSocket, or @sealane/client."),
);
const NOT_FOR_PAGES = refusal(
  new RequestError("forbidden", "The port for web pages does not have this route. Ask the port for clients."),
);
const NO_CORE = new RequestError(
  "not-trusted",
  "This node does not take part in its service yet. Send this request to another node, or try again later.",
);
const NOT_TRUSTED = refusal(NO_CORE);

interface Host extends Pick<ApiHandlers, "openSession"> {
  handleRequest(request: Omit<ClientRequest, "id">, gone?: AbortSignal): Promise<Answer>;
  readonly handleSnapshotRequest: ApiHandler;
  readonly handlePastRequest: ApiHandler;
}

/**
 * @param hostOf - Returns undefined while the node does not take part in its service.
 * @param entriesOf - Such a node sends entries all the same while it repairs its files.
 */
export function apiHandlers(
  { app }: { readonly app: App },
  hostOf: () => Host | undefined,
  stateOf: () => NodeState | undefined,
  desk = new ShareDesk(),
  entriesOf = (): FileEndpoint | undefined => undefined,
): ApiHandlers {
  const handleRequest: ApiHandler = async (request, gone) => {
    const host = hostOf();
    const route = hostRouteOf(request.path);
    // RFC 9110 §9.3.2: HEAD is GET. The server leaves out the body.
    const method = request.method === "HEAD" ? "GET" : request.method;
    if (route !== undefined) refuseConditions(request.method, request.headers, false);
    switch (route) {
      case "GET /health":
        return method === "GET" ? { status: 200, body: HEALTHY } : refusal(methodNotAllowed(method, ["GET"]));
      case "GET /node/session":
        return NO_SESSION;
      case "GET /node/snapshot":
      case "GET /node/snapshot/:name":
        return request.way === "web" ? NOT_FOR_PAGES : (host?.handleSnapshotRequest(request) ?? NOT_TRUSTED);
      case "GET /node/entries/:seqno":
      case "GET /node/chunk/:seqno":
        if (request.way === "web") return NOT_FOR_PAGES;
        return host?.handlePastRequest(request) ?? entriesOf()?.handle(request) ?? NOT_TRUSTED;
      case "GET /node/recovery":
        return request.way === "web" ? NOT_FOR_PAGES : answerOf(method, "GET", () => desk.state());
      case "GET /node/recovery/ledger":
        return request.way === "web" ? NOT_FOR_PAGES : answerOf(method, "GET", () => desk.ledger());
      case "GET /node/recovery/roots/:seqno":
        return request.way === "web" ? NOT_FOR_PAGES : answerOf(method, "GET", () => desk.root(request.path));
      case "POST /node/recovery/shares":
        return request.way === "web" ? NOT_FOR_PAGES : answerOf(method, "POST", () => desk.handleShare(request.body));
      case undefined: {
        const headers = headersNamed(app.headers, request.headers);
        if (host !== undefined) return host.handleRequest({ ...request, method, headers }, gone);
        const state = request.path === "/node/state" && method === "GET" ? stateOf() : undefined;
        return state === undefined ? NOT_TRUSTED : { status: 200, body: utf8(JSON.stringify(state)) };
      }
    }
  };
  return {
    handleRequest,
    openSession: (caller, link) => hostOf()?.openSession(caller, link),
    lastCommit: () => stateOf()?.committed,
    // A node without a core still answers a request for its state.
    checkSession() {
      if (hostOf() === undefined) throw NO_CORE;
    },
  };
}

function answerOf(method: string, allowed: "GET" | "POST", run: () => object): Answer {
  try {
    return method === allowed ? jsonAnswer(200, run()) : refusal(methodNotAllowed(method, [allowed]));
  } catch (error) {
    return refusal(toRequestError(error));
  }
}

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
