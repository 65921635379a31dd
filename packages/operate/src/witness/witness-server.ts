/** The HTTP side of a witness (docs/spec/witnesses.md §6). It decides on one request at a time. */
import { createHash } from "node:crypto";
import { createServer, type IncomingMessage, type Server } from "node:http";
import {
  decideCosigning,
  NOTE_BYTES_MAX,
  type NoteKey,
  type NoteSigner,
  type WitnessDecision,
} from "@sealane/ledger/witness";
import { fromUtf8 } from "@sealane/wire";
import { REQUEST_MS_MAX, readBody } from "../bodies.js";

const CONNECTIONS_MAX = 256;
/** How many requests may wait for their turn. One connection can send many. */
const WAITING_MAX = 64;

/** The note that was cosigned last, for each origin. */
export type WitnessNotes = readonly (readonly [origin: string, note: string])[];

export interface WitnessServerOptions {
  readonly directory: {
    readonly signer: NoteSigner;
    readonly state: WitnessNotes | undefined;
    save(state: WitnessNotes): Promise<void>;
  };
  readonly logs: readonly NoteKey[];
  readonly onDecision: (decision: WitnessDecision) => void;
  readonly onError: (error: unknown) => void;
}

export interface WitnessServer {
  /** It does not listen yet. */
  readonly server: Server;
  /** Resolves when nothing more will be written. */
  stop(): Promise<void>;
}

interface Answer {
  readonly status: number;
  readonly body: string;
  readonly allow?: string;
}

export function witnessServer({ directory, logs, onDecision, onError }: WitnessServerOptions): WitnessServer {
  let last: Promise<unknown> = Promise.resolve();
  let waiting = 0;

  async function decide(text: string): Promise<Answer> {
    const notes = new Map(directory.state);
    const decision = decideCosigning({ signer: directory.signer, logs, notes }, text, Math.floor(Date.now() / 1_000));
    if (decision.status === 200) await directory.save([...notes.set(decision.checkpoint.origin, decision.note)]);
    onDecision(decision);
    return decision;
  }

  async function add(request: IncomingMessage): Promise<Answer> {
    let text: string;
    try {
      const body = await readBody(request.iterator({ destroyOnReturn: false }), NOTE_BYTES_MAX + 1);
      if (body.length > NOTE_BYTES_MAX) return { status: 413, body: "the request is too long\n" };
      text = fromUtf8(body);
    } catch {
      return { status: 400, body: "the request is not whole text in UTF-8\n" };
    }
    if (waiting === WAITING_MAX || !server.listening) return { status: 503, body: "the witness is busy\n" };
    waiting++;
    const turn = last.then(() => decide(text)).finally(() => waiting--);
    last = turn.catch(() => undefined); // The caller reports it.
    return turn;
  }

  async function route(request: IncomingMessage): Promise<Answer> {
    const { method, url = "" } = request;
    const [path] = url.split("?", 1);
    if (path === "/add-checkpoint")
      return method === "POST" ? add(request) : { status: 405, body: "use POST\n", allow: "POST" };
    const pathOf = (origin: string) => `/${createHash("sha256").update(origin).digest("hex")}/checkpoint`;
    const [, note] = directory.state?.find(([origin]) => pathOf(origin) === path) ?? [];
    if (note === undefined) return { status: 404, body: "this witness has no such checkpoint\n" };
    if (method !== "GET" && method !== "HEAD") return { status: 405, body: "use GET\n", allow: "GET, HEAD" };
    return { status: 200, body: note };
  }

  const deadlines = { requestTimeout: REQUEST_MS_MAX, connectionsCheckingInterval: 1_000 };
  const server = createServer(deadlines, (request, response) => {
    const failed = (error: unknown): Answer => {
      onError(error);
      return { status: 500, body: "the witness cannot store the checkpoint\n" };
    };
    void route(request)
      .catch(failed)
      .then(({ status, body, allow }) => {
        response.writeHead(status, {
          "content-type": status === 409 ? "text/x.tlog.size" : "text/plain; charset=utf-8",
          "cache-control": "no-store",
          ...(allow !== undefined && { allow }),
          ...(status === 413 && { connection: "close" }),
        });
        response.end(body);
      });
  });
  server.maxConnections = CONNECTIONS_MAX;
  server.setTimeout(2 * REQUEST_MS_MAX); // This ends connections that never read their answer.
  return {
    server,
    async stop() {
      server.close();
      await last;
      server.closeAllConnections();
    },
  };
}
