/**
 * Sets up Amazon's client for S3. Region, endpoint and credentials come from where the tools of AWS
 * look for them, such as `AWS_REGION`, `AWS_ENDPOINT_URL` and `AWS_ACCESS_KEY_ID`. Like those
 * tools, and unlike this client by itself, it follows `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`.
 */
import { createHash } from "node:crypto";
import { setMaxListeners } from "node:events";
import { type ClientRequest, IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { checkServerIdentity, type PeerCertificate, TLSSocket } from "node:tls";
import { S3Client } from "@aws-sdk/client-s3";
import { HttpProxyAgent } from "http-proxy-agent";
import { HttpsProxyAgent } from "https-proxy-agent";
import { proxyFor } from "../proxy.js";

const CONNECT_MS_MAX = 10_000;
/** A request ends when its connection is silent for so long. The client then repeats it. */
const SILENT_MS_MAX = 60_000;
/** Amazon redirects from here to the region of a bucket, and other servers accept this name. */
const REGION_DEFAULT = "us-east-1";

type Handler = S3Client["config"]["requestHandler"];

/** What this file reads of a request. */
interface Request {
  readonly protocol: string;
  readonly hostname: string;
  readonly port?: number;
  readonly headers: Record<string, string>;
  readonly body?: unknown;
}

export interface S3Connection {
  readonly client: S3Client;
  /** Says where the last request went, as " at HOST through the proxy HOST". It has no password. */
  where(): string;
  /** Ends the requests that are under way. */
  abort(): void;
  /** The next `abort` ends this signal. */
  signal(): AbortSignal;
}

/** @param stalledMsMax - An answer fails when it has begun and then pauses for so long. */
export function connectS3(stalledMsMax: number): S3Connection {
  const { env } = process;
  // The client warns about old versions of Node. Its own version is ours to choose, not the user's.
  env.AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED = "true";
  const handlers = new Map<string, Handler>();
  let where = "";
  let ending = newController();

  async function handle(request: Request, options?: object) {
    const { protocol, hostname, port } = request;
    const host = port === undefined ? hostname : `${hostname}:${port}`;
    const proxy = proxyFor(`${protocol}//${host}`);
    where = ` at ${host}${proxy === undefined ? "" : ` through the proxy ${proxy.host}`}`;
    const handler = handlers.get(`${proxy}`) ?? handlerFor(proxy);
    handlers.set(`${proxy}`, handler);
    const answer = await handler.handle(request, { ...options, abortSignal: ending.signal });
    const { body } = answer.response;
    if (body instanceof IncomingMessage && !body.complete) {
      const stalled = () => Object.assign(new Error("its answer has stalled"), { name: "TimeoutError" });
      body.setTimeout(stalledMsMax, () => body.destroy(stalled()));
    }
    return answer;
  }

  const region = env.AWS_REGION || env.AWS_DEFAULT_REGION || regionOfProfile();
  // Not every server knows the newer checksums, and a backup is verified after it was written.
  const sumsAreChosen = Boolean(env.AWS_REQUEST_CHECKSUM_CALCULATION);
  const client = new S3Client({
    region: typeof region === "string" ? region : () => region,
    followRegionRedirects: true,
    // Other servers than Amazon's seldom have a host name for each bucket.
    forcePathStyle: Boolean(env.AWS_ENDPOINT_URL_S3 || env.AWS_ENDPOINT_URL),
    ...(!sumsAreChosen && { requestChecksumCalculation: "WHEN_REQUIRED" }),
    responseChecksumValidation: "WHEN_REQUIRED",
    expectContinueHeader: false, // Some proxies refuse it.
    requestHandler: { handle },
  });
  client.middlewareStack.add(
    (next) => (args) => {
      addMd5(args.request as Request); // In this step it is a request for HTTP.
      return next(args);
    },
    { step: "build", priority: "low" },
  );
  function abort(): void {
    ending.abort();
    ending = newController();
  }
  return { client, where: () => where, abort, signal: () => ending.signal };
}

/** Each request listens to it, and Node.js would warn of more than ten. */
function newController(): AbortController {
  const controller = new AbortController();
  setMaxListeners(0, controller.signal);
  return controller;
}

/** The client fails if no file of settings names a region. */
function regionOfProfile(): Promise<string> {
  return new S3Client().config.region().catch(() => REGION_DEFAULT);
}

/** A bucket with Object Lock refuses an upload without a checksum. Every server knows this one. */
function addMd5({ headers, body }: Request): void {
  if (!(body instanceof Uint8Array) || Object.keys(headers).some((name) => name.startsWith("x-amz-checksum-"))) return;
  headers["content-md5"] = createHash("md5").update(body).digest("base64");
}

/** The package does not export the class of its handlers, but each client makes one. */
function handlerFor(proxy: URL | undefined): Handler {
  const agents = proxy && {
    httpAgent: new PlainAgent(proxy, { keepAlive: true }),
    httpsAgent: new TunnelAgent(proxy, { keepAlive: true }),
  };
  const requestHandler = { connectionTimeout: CONNECT_MS_MAX, socketTimeout: SILENT_MS_MAX, ...agents };
  return new S3Client({ region: REGION_DEFAULT, requestHandler }).config.requestHandler;
}

class PlainAgent extends HttpProxyAgent<string> {
  override async connect(...[request, options]: Parameters<HttpProxyAgent<string>["connect"]>): Promise<Socket> {
    return showAsConnecting(await super.connect(request, options), request);
  }
}

/** For a store at an IP address, the library would expect a certificate for "localhost". */
class TunnelAgent extends HttpsProxyAgent<string> {
  override async connect(...[request, options]: Parameters<HttpsProxyAgent<string>["connect"]>): Promise<Socket> {
    const check = (_: string, certificate: PeerCertificate) => checkServerIdentity(options.host ?? "", certificate);
    const checked = options.secureEndpoint ? { ...options, checkServerIdentity: check } : options;
    return showAsConnecting(await super.connect(request, checked), request);
  }
}

/**
 * Node.js drops a socket that has unread bytes when a request gets it, unless it is still
 * connecting. The agents hand over a new socket in the middle of its TLS handshake, so the answer
 * of a quick server would end the request.
 */
function showAsConnecting(socket: Socket, request: ClientRequest): Socket {
  if (!(socket instanceof TLSSocket) || socket.connecting || request.destroyed) return socket;
  request.prependOnceListener("socket", () => Object.assign(socket, { connecting: false }));
  return Object.assign(socket, { connecting: true });
}
