/**
 * Describes the endpoints of an application as OpenAPI 3.1. The descriptions come from the schemas
 * that also check the requests. If a schema cannot describe itself (Standard JSON Schema), the
 * document allows any value there.
 */
import { fieldsOf } from "@sealane/wire";
import { ERROR_CODES } from "@sealane/wire/api";
import type { App, HistoryRoute, Route } from "./app.js";
import type { Authenticator } from "./callers.js";
import { Components, type Json } from "./openapi-schemas.js";

/** Unions and intersections in a reply are followed this deep. One that names itself has no end. */
const DEPTH_MAX = 8;
/** What the node adds to the answer of a write. */
const WRITTEN = {
  txId: { type: "string", description: "The transaction, as `view.seqno`." },
  status: { enum: ["committed", "pending"] },
};
const ERROR = {
  type: "object",
  properties: {
    error: {
      type: "object",
      properties: {
        code: { enum: ERROR_CODES },
        message: { type: "string" },
        retryable: { type: "boolean", description: "The request had no effect and may be sent again." },
        txId: { type: "string" },
      },
      required: ["code", "message", "retryable"],
    },
  },
  required: ["error"],
};
const RANGE = [
  "from",
  "to",
  "limit",
  "order",
  "consistency",
  "times",
  "after",
  "positions",
  "migrations",
  "proof",
  "proofVersion",
  "record",
];
const PAGE = {
  type: "object",
  properties: {
    changes: { type: "array", items: { type: "object" }, description: "In the history of one key." },
    transactions: { type: "array", items: { type: "object" }, description: "In the changes of a map." },
    from: { type: "integer" },
    to: { type: "integer" },
    next: { type: ["integer", "null"] },
    position: { type: "string", description: "A cursor, with `positions=true`. Pass it as `after` to continue." },
  },
  required: ["from", "to", "next"],
};
const CHANGE_AT = {
  type: "object",
  description: "With `at`: the last change until that time or transaction, if there was one.",
  properties: { change: { type: ["object", "null"] } },
  required: ["change"],
};
const PROOF = {
  type: "object",
  description: "With `proof=true`: a proof, or a page of an export or a state. `sealane verify` checks it.",
  properties: { format: { type: "string" } },
  required: ["format"],
};
const OF_KEY = { parameters: [...RANGE, "at"], reply: { anyOf: [PAGE, CHANGE_AT, PROOF] } };
const OF_MAP = { parameters: [...RANGE, "since", "until", "at", "cursor"], reply: { anyOf: [PAGE, PROOF] } };

export function openApiOf({ name, routes, authenticate }: App): Json {
  const components = new Components({ Error: ERROR });
  const paths: Record<string, Record<string, Json>> = {};
  // OpenAPI forbids paths that differ only in the names of their parameters.
  const firstOfForm = new Map<string, Route>();
  for (const route of routes) {
    const form = route.segments.map((segment) => (segment.startsWith(":") ? ":" : segment)).join("/");
    const first = firstOfForm.get(form) ?? route;
    firstOfForm.set(form, first);
    const path = `/${first.segments.map((segment) => segment.replace(/^:(.*)/, "{$1}")).join("/")}`;
    paths[path] = { ...paths[path], [route.method.toLowerCase()]: operationOf(route, first, authenticate, components) };
  }
  return {
    openapi: "3.1.1",
    info: { title: name, version: "1" },
    paths,
    components: {
      schemas: components.schemas,
      securitySchemes: Object.fromEntries(authenticate.map((each, index) => [schemeName(index), schemeOf(each)])),
    },
  };
}

/** @param named - The route whose names the parameters of the path have. */
function operationOf(route: Route, named: Route, authenticate: readonly Authenticator[], components: Components): Json {
  const { isOpen, params, query, body } = route.description;
  const inPath = propertiesOf(components.describe(params, "input"), components);
  const inQuery = propertiesOf(components.describe(query, "input"), components);
  const proofs = authenticate.map((_, index) => ({ [schemeName(index)]: [] }));
  return {
    parameters: [
      ...route.params.map(([, each], index) =>
        parameter("path", named.params[index]?.[1] ?? each, inPath.properties[each] ?? { type: "string" }, true),
      ),
      ...Object.entries(inQuery.properties).map(([each, schema]) =>
        parameter("query", each, schema, inQuery.required.includes(each)),
      ),
      ...(route.parameters ?? (route.type === "history" ? historyOf(route).parameters : [])).map((each) =>
        parameter("query", each, { type: "string" }, false),
      ),
    ],
    ...(body !== undefined && { requestBody: { required: true, content: jsonOf(components.describe(body, "input")) } }),
    responses: {
      "2XX": { description: "The answer.", content: jsonOf(replyOf(route, components)) },
      default: { description: "An error.", content: jsonOf({ $ref: "#/components/schemas/Error" }) },
    },
    // An empty requirement stands for a request that does not say who sends it.
    security: isOpen ? [{}, ...proofs] : proofs,
  };
}

function historyOf({ isOfMap }: HistoryRoute): { readonly parameters: readonly string[]; readonly reply: Json } {
  return isOfMap === true ? OF_MAP : OF_KEY;
}

function replyOf(route: Route, components: Components): Json {
  if (route.type === "history") return historyOf(route).reply;
  const schema = components.describe(route.description.reply, "output");
  return route.type === "read" ? schema : asWritten(schema, components, DEPTH_MAX);
}

/** Adds the node's fields to the reply of a write. In a union, each alternative gets them. */
function asWritten(schema: Json, components: Components, depth: number): Json {
  const { anyOf, oneOf, allOf, ...own } = depth > 0 ? components.resolve(schema) : {};
  const each = (parts: unknown): Json[] =>
    [parts].flat().map((part) => asWritten(fieldsOf(part), components, depth - 1));
  // The node's fields can make two alternatives alike, so `oneOf` would be wrong.
  if ((anyOf ?? oneOf) !== undefined) return { anyOf: each(anyOf ?? oneOf) };
  if (allOf !== undefined) return { allOf: each(allOf) };
  if (own.$ref !== undefined) return asWritten(own, components, depth - 1);
  const types = [own.type ?? []].flat();
  if (types.some((type) => type !== "object" && type !== "null")) {
    const isAlways = !types.includes("object") && !types.includes("null");
    return {
      type: "object",
      properties: { result: own, ...WRITTEN },
      required: [...(isAlways ? ["result"] : []), ...Object.keys(WRITTEN)],
    };
  }
  // Any other reply, such as null, adds no named field to the answer.
  const { propertyNames, maxProperties, ...object } = own.type === "object" ? own : {};
  const { properties, required } = propertiesOf(object, components);
  const mayLackStatus = properties.status !== undefined && !required.includes("status");
  const status = mayLackStatus ? { anyOf: [properties.status, WRITTEN.status] } : (properties.status ?? WRITTEN.status);
  return {
    ...object,
    type: "object",
    properties: {
      ...properties,
      txId: WRITTEN.txId,
      status,
      ...(properties.status !== undefined && { txStatus: WRITTEN.status }),
      ...(properties.txId !== undefined && { result: own }),
    },
    required: [
      ...new Set([
        ...required,
        ...Object.keys(WRITTEN),
        ...(required.includes("status") ? ["txStatus"] : []),
        ...(required.includes("txId") ? ["result"] : []),
      ]),
    ],
  };
}

function parameter(place: "path" | "query", name: string, schema: unknown, required: boolean): Json {
  return { in: place, name, schema, required };
}

function jsonOf(schema: Json): Json {
  return { "application/json": { schema } };
}

function propertiesOf(
  schema: Json,
  components: Components,
): { readonly properties: Json; readonly required: readonly string[] } {
  return { properties: {}, required: [], ...components.resolve(schema) };
}

function schemeName(index: number): string {
  return `caller${index + 1}`;
}

function schemeOf({ headers: [header] = [], issuer }: Authenticator): Json {
  if (issuer !== undefined) return { type: "http", scheme: "bearer", bearerFormat: "JWT", description: issuer };
  return header === undefined ? { type: "mutualTLS" } : { type: "apiKey", in: "header", name: header };
}
