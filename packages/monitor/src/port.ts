/**
 * The port for operators. It speaks plain HTTP, because neither Prometheus nor the probes of an
 * orchestrator know the certificate of the service. So only they should be able to reach it. It
 * shows no application data, and no request can change anything.
 */
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";

export interface Answer {
  readonly status: 200 | 404 | 503;
  readonly text: string;
  readonly contentType?: string;
}

/** Nobody needs more connections than this to read three short texts. */
const CONNECTIONS_MAX = 64;
const REQUEST_TIMEOUT_MS = 10_000;

/**
 * @param onError - Gets the error of an answer, or of a connection that could not be accepted.
 * @param answers - Makes the answer for each path.
 * @throws the error of the system if the port cannot be opened, as a rejection.
 */
export async function openPort(
  { host, port }: { readonly host: string; readonly port: number },
  onError: (error: unknown) => void,
  answers: Readonly<Record<string, () => Answer | Promise<Answer>>>,
): Promise<Server> {
  const unknown: Answer = { status: 404, text: `There is only ${Object.keys(answers).join(", ")} here.` };
  const serve = async ({ url = "" }: IncomingMessage, response: ServerResponse): Promise<void> => {
    const [path = ""] = url.split("?", 1);
    const answer = Object.hasOwn(answers, path) ? answers[path] : undefined;
    const { status, text, contentType } = (await answer?.()) ?? unknown;
    response.writeHead(status, { "content-type": contentType ?? "text/plain; charset=utf-8" });
    response.end(contentType === undefined ? `${text}\n` : text);
  };
  const server = createServer({ requestTimeout: REQUEST_TIMEOUT_MS }, (request, response) => {
    serve(request, response).catch((error: unknown) => {
      onError(error);
      response.destroy();
    });
  });
  server.maxConnections = CONNECTIONS_MAX;
  await once(server.listen({ host, port }), "listening");
  server.on("error", onError);
  return server;
}
