/** Sends the request of `sealane call`, and gives each kind of failure its exit code. */
import { type Client, ClientError } from "@sealane/client";
import { decodeText, InputError } from "@sealane/crypto/input";
import { errorCode, fieldsOf, safeText } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import { exactJson } from "../append/value.js";
import { CliError, EXIT_FAILURE, EXIT_USAGE, usageError } from "../cli-error.js";
import { type ServiceOptions, withService } from "../commands/service-options.js";
import { readText } from "../inputs.js";
import type { Io } from "../io.js";
import { pathOf } from "../paths.js";
import { sentenceOf } from "../sentence.js";

const EXIT_UNDECIDED = 3;
const EXIT_UNAVAILABLE = 4;
/** No node takes a longer request. */
const STDIN_BYTES_MAX = 4 * 1024 * 1024;
const HINT = `Put it in single quotes, as in '{"name":"Vega"}', or give @FILE`;

export interface CallFlags extends ServiceOptions {
  readonly header?: readonly (readonly [name: string, value: string])[];
}

interface Call {
  readonly method: string;
  readonly path: string;
  readonly body: string | undefined;
}

export async function call(io: Io, { method, path, body: given }: Call, flags: CallFlags): Promise<void> {
  const { header = [] } = flags;
  const headers = Object.fromEntries(header);
  if (Object.keys(headers).length < header.length) throw usageError("a header is given twice. Keep one");
  if (method === "GET" && given !== undefined)
    throw usageError("GET takes no body. Put parameters after a ? in the path");
  const body = given === undefined ? undefined : await bodyOf(io, given);
  const answer = await withService(flags, (client) =>
    client.call(`${method} ${path}`, { headers, body }).catch(async (cause: unknown) => {
      if (cause instanceof ClientError && cause.code === "not-found") await explainPath(io, client, path, cause);
      throw cause;
    }),
  ).catch((error: unknown) => {
    throw withExitCode(error);
  });
  if (answer !== undefined) await io.printLine(safeText(writeJson(answer)));
}

async function bodyOf(io: Io, given: string): Promise<unknown> {
  if (given === "-") return exactJson(await stdinText(io), "the body on stdin");
  if (!given.startsWith("@")) return exactJson(given, "the body", HINT, EXIT_USAGE);
  return exactJson(await readText(pathOf(given.slice(1), "the body"), "the body"), "the body in the file");
}

async function stdinText(io: Io): Promise<string> {
  if (io.stdinIsTerminal) io.warnLine("sealane: type the body as JSON, and press Ctrl-D at the end.");
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of io.stdin) {
    bytes += chunk.length;
    if (bytes > STDIN_BYTES_MAX) throw new CliError("the body on stdin has more than 4 MiB. Send less at once");
    chunks.push(chunk);
  }
  try {
    return decodeText(Buffer.concat(chunks));
  } catch (cause) {
    throw cause instanceof InputError ? new CliError(`the body on stdin cannot be read: ${cause.message}`) : cause;
  }
}

/**
 * Lists the endpoints if the service has none for this path, and the caller may know them. An
 * application that does not find a thing gives the same code. But no endpoint has the method
 * OPTIONS, so a node answers that with `method-not-allowed` for every path that it serves.
 */
async function explainPath(io: Io, client: Client, path: string, cause: ClientError): Promise<void> {
  if ((await client.call(`OPTIONS ${path}`).catch(errorCode)) !== "not-found") return;
  const { paths } = fieldsOf(await client.call("GET /openapi.json").catch(() => undefined));
  const endpoints = Object.entries(fieldsOf(paths)).flatMap(([pattern, methods]) =>
    Object.keys(fieldsOf(methods)).map((method) => `  ${method.toUpperCase().padEnd(6)} ${safeText(pattern)}`),
  );
  if (endpoints.length > 0) io.warnLine(["The application has these endpoints:", ...endpoints].join("\n"));
  const advice = endpoints.length > 0 ? "" : ". A member who adds --member-key gets a list of all endpoints";
  throw new CliError(`this service has no endpoint for ${path}${advice}`, { cause });
}

function withExitCode(error: unknown): unknown {
  const cause = error instanceof CliError ? error.cause : error;
  if (!(cause instanceof ClientError)) return error;
  // The client's own message knows whether the write is committed.
  if (cause.code === "undecided") return new CliError(cause.message, { cause, exitCode: EXIT_UNDECIDED });
  return new CliError(sentenceOf(error), { cause, exitCode: cause.retryable ? EXIT_UNAVAILABLE : EXIT_FAILURE });
}
