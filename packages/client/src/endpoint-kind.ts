/**
 * Tells a wrong endpoint from a false proof. An endpoint of another kind refuses the parameters of
 * a query of the history, or ignores them and answers with something else.
 */
import { fieldsOf, safeText } from "@sealane/wire";
import { type CallOptions, callOptionsOf } from "./call-options.js";
import { ClientError, type ClientErrorCode, malformed } from "./errors.js";
import type { Subject } from "./evidence-types.js";
import type { Client } from "./interface.js";

type Kind = "history" | "changes";

const REFUSALS: readonly ClientErrorCode[] = ["malformed", "not-found", "method-not-allowed", "bad-answer"];
const NAMED_MAX = 20;

interface Endpoint {
  /** An example is `/consents/{who}/history`. */
  readonly pattern: string;
  readonly kind: Kind | undefined;
}

/**
 * Waits for the answer to a query of the history. It asks for the list of endpoints only after
 * a failure. Whatever a node says here, the caller gets an error or still verifies the answer.
 * @throws {ClientError} `malformed` for an answer of another kind. A refusal keeps its code.
 */
export async function answerOfKind(
  kind: Kind,
  asking: Promise<unknown>,
  client: Client,
  subject: Subject | { readonly endpoint: undefined | string },
  options: CallOptions,
): Promise<unknown> {
  const [path] = (typeof subject === "string" ? undefined : subject.endpoint)?.split("?") ?? [];
  if (path === undefined || new RegExp(`^/node/maps/[^/]*/${kind}$`).test(path)) return asking;
  let refusal: ClientError | undefined;
  try {
    if (kindOfAnswer(await asking) === kind) return asking;
  } catch (error) {
    if (!(error instanceof ClientError && REFUSALS.includes(error.code))) throw error;
    refusal = error;
  }
  const endpoints = await endpointsOf(client, options);
  if (endpoints === undefined && refusal !== undefined)
    throw reworded(
      refusal,
      `${refusal.message.replace(/\.$/, "")}. Check also that the endpoint is of the kind \`${kind}\``,
    );
  if (endpoints !== undefined && endpointAt(path, endpoints)?.kind === kind) return asking;
  const lack = kind === "history" ? "has no history of one key" : "does not list the changes of a map";
  const message = safeText(`the endpoint ${path} ${lack}. ${adviceFor(kind, endpoints)}`);
  throw refusal === undefined ? malformed(message) : reworded(refusal, message);
}

function kindOfAnswer(answer: unknown): Kind | undefined {
  const { format, change, changes, from } = fieldsOf(answer);
  if (typeof format === "string" && format.startsWith("sealane/"))
    return /^sealane\/(export|state)\//.test(format) ? "changes" : "history";
  return change === null || "txId" in fieldsOf(change) || (Array.isArray(changes) && from !== undefined)
    ? "history"
    : undefined;
}

/** @returns undefined if the service does not show them to this caller. */
async function endpointsOf(client: Client, options: CallOptions): Promise<Endpoint[] | undefined> {
  const { paths } = fieldsOf(await client.call("GET /openapi.json", callOptionsOf(options)).catch(() => undefined));
  if (paths === undefined) return undefined;
  return Object.entries(fieldsOf(paths)).flatMap(([pattern, methods]) => {
    const { parameters } = fieldsOf(fieldsOf(methods).get);
    if (!Array.isArray(parameters)) return [];
    // The node adds these parameters to each endpoint of the two kinds.
    const takes = (...names: string[]) =>
      names.every((name) => parameters.some((each) => fieldsOf(each).name === name));
    const kind = takes("since", "until", "cursor") ? "changes" : "history";
    return { pattern, kind: takes("from", "to", "times", "proof") ? kind : undefined };
  });
}

/** As in a node, a name wins over a parameter, from the left. */
function endpointAt(path: string, endpoints: readonly Endpoint[]): Endpoint | undefined {
  const segments = path.split("/");
  const fitting = endpoints.filter(({ pattern }) => {
    const parts = pattern.split("/");
    return parts.length === segments.length && parts.every((part, at) => part.startsWith("{") || part === segments[at]);
  });
  const rankOf = ({ pattern }: Endpoint) => pattern.replace(/[^/]+/g, (part) => (part.startsWith("{") ? "1" : "0"));
  return fitting.sort((one, other) => rankOf(one).localeCompare(rankOf(other)))[0];
}

function adviceFor(kind: Kind, endpoints: readonly Endpoint[] | undefined): string {
  const advice = `Name one of the kind \`${kind}\``;
  if (endpoints === undefined) return `${advice}. A caller who may inspect the service gets a list of them here`;
  const patterns = endpoints.filter((each) => each.kind === kind).map(({ pattern }) => pattern);
  if (patterns.length === 0) return `The application has no endpoint of the kind \`${kind}\`, so add one`;
  const more = patterns.length > NAMED_MAX ? ` and ${patterns.length - NAMED_MAX} more` : "";
  return `${advice}: ${patterns.slice(0, NAMED_MAX).join(", ")}${more}`;
}

function reworded(cause: ClientError, message: string): ClientError {
  const { code, retryable, status } = cause;
  return new ClientError(code, message, { retryable, cause, ...(status !== undefined && { status }) });
}
