/** Lists the endpoints of an application, and calls one. */
import { type Client, ClientError } from "@sealane/client";
import { errorMessage, safeText } from "@sealane/wire";
import { exactNumber, parseExactJson, writeJson } from "@sealane/wire/api";
import type * as views from "../views.js";
import type { Link } from "./link.js";
import { endpointsOf } from "./openapi.js";
import { asSentence, ConsoleError } from "./problems.js";
import type { Question } from "./server.js";
import { shownValue } from "./shown.js";

const ANSWER_CHARS_MAX = 262_144;
const AS_USER =
  "Add a header that proves a user, or start the console with `--user-api-key`, `--user-token` or `--client-cert`.";

export async function listEndpoints(client: Client, signal: AbortSignal): Promise<views.Endpoints> {
  return endpointsOf(await client.call("GET /openapi.json", { signal }));
}

export async function callEndpoint(link: Link, { fields, signal }: Question): Promise<views.Outcome> {
  const { client } = link;
  const { endpoints } = await listEndpoints(client, signal);
  const endpoint = endpoints.find(({ method, path }) => `${method} ${path}` === fields.endpoint);
  if (endpoint === undefined)
    throw new ConsoleError("bad-question", "the application has no such endpoint. Load the page again");
  const valuesIn = (wanted: views.Parameter["place"]): Record<string, string> =>
    Object.fromEntries(
      endpoint.parameters.flatMap(({ place, name }) => {
        const value = fields[`${place}.${name}`];
        return place === wanted && value !== undefined ? [[name, value]] : [];
      }),
    );
  const request = {
    params: valuesIn("path"),
    query: valuesIn("query"),
    headers: headersIn(fields),
    body: bodyIn(fields),
  };
  const startMs = performance.now();
  const outcome = (isSuccess: boolean, title: string, text: string): views.Outcome => {
    // An application may repeat the headers of a request.
    const hidden = link.secrets.reduce((rest, secret) => rest.replaceAll(secret, "[hidden]"), text);
    const elapsedMs = Math.round(performance.now() - startMs);
    return { isSuccess, title, body: shownValue(safeText(hidden), ANSWER_CHARS_MAX), elapsedMs };
  };
  try {
    const pattern = endpoint.path.replace(/(?<=\/)\{([^/]+)\}/g, ":$1");
    const answer = await client.call(`${endpoint.method} ${pattern}`, { ...request, signal });
    return outcome(true, "Success", writeJson(answer ?? null));
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    const { status, code } = error;
    const advice = code === "unauthenticated" || code === "forbidden" ? ` ${AS_USER}` : "";
    return outcome(false, status === undefined ? code : `${status} ${code}`, asSentence(link.explain(error)) + advice);
  }
}

function headersIn({ headers = "" }: views.Fields): Record<string, string> {
  const lines = headers.split("\n").filter((line) => line.trim() !== "");
  const pairs = lines.map((line) => {
    const [, name, value] = /^\s*([\w-]+):(.*)$/s.exec(line) ?? [];
    if (name === undefined)
      throw new ConsoleError("bad-question", "write each header on a line of its own, as `name: value`");
    return [name, value];
  });
  if (new Set(pairs.map(([name]) => name)).size < pairs.length)
    throw new ConsoleError("bad-question", "give each header only once");
  return Object.fromEntries(pairs);
}

function bodyIn({ body }: views.Fields): unknown {
  try {
    return body === undefined ? undefined : parseExactJson(body, exactNumber);
  } catch (cause) {
    throw new ConsoleError("bad-question", `the body must be JSON: ${errorMessage(cause)}`, { cause });
  }
}
