/**
 * Serves the page and its buttons, on the loopback address only. Any program on this machine may
 * press the buttons, as with any local development server. Other web sites in the same browser may
 * not: each request must name this server in `Host`, which stops DNS rebinding. A request that
 * changes something must also come from this page (`Origin`) and carry JSON.
 */

import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join, normalize, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { createAdaptorServer, type ServerType } from "@hono/node-server";
import { fieldsOf, type Seqno, seqno } from "@sealane/wire";
import { exactNumber, isRecordKey, KEY_RULE, parseExactJson } from "@sealane/wire/api";
import { type Context, Hono, type MiddlewareHandler } from "hono";
import { bodyLimit } from "hono/body-limit";
import { compress } from "hono/compress";
import { stream, streamSSE } from "hono/streaming";
import { LOOPBACK, listen } from "../cluster/ports.js";
import { DemoError, sentence } from "../errors.js";
import {
  ACTIONS,
  type ActionError,
  ATTACKS,
  type AttackName,
  type AttackView,
  type ClusterView,
  type LedgerPageView,
  type NodeAction,
  type OpenedEntryView,
  PAGE_ENTRIES_MAX,
  type ProofView,
  type ReceiptView,
  type WireView,
  type WriteView,
} from "./feed.js";
import type { Backlog } from "./hub.js";

/** Vite builds the page here. This relative path works from `src` and from `dist`. */
const PAGE_DIR = fileURLToPath(new URL("../../dist/page", import.meta.url));
/** Pages of other packages. Each is one file, with its scripts and styles. */
const SINGLE_PAGES = {
  "/receipt.html": "@sealane/receipt/receipt.html",
  "/simulator": "@sealane/sim/simulator.html",
};
/** They may load nothing and ask nobody. */
const SINGLE_PAGE_POLICY =
  "default-src 'none'; script-src 'unsafe-inline'; worker-src blob:; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
const TX_ID = /^\d{1,10}\.\d{1,16}$/;
const BODY_BYTES_MAX = 64 * 1024;
/** How often an idle stream gets a comment line, which keeps it open. */
const PING_EVERY_MS = 15_000;
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  html: "text/html; charset=utf-8",
  js: "text/javascript; charset=utf-8",
  css: "text/css; charset=utf-8",
  svg: "image/svg+xml",
  map: "application/json",
};
/** The text to search in the recorded messages. */
const SEARCHED_CHARS_MAX = 256;
const HEADERS: Readonly<Record<string, string>> = {
  "content-security-policy":
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  "x-content-type-options": "nosniff",
  "referrer-policy": "no-referrer",
  "cache-control": "no-cache",
};

/** What the page can do. Errors are `DemoError`s with one sentence for the user. */
export interface DemoControl {
  view(): ClusterView;
  /** Returns undefined when too many pages are open. */
  openFeed(): Backlog | undefined;
  closeFeed(backlog: Backlog): void;
  /**
   * Returns undefined when too many writes are under way.
   * @param via - The node that gets the request. Undefined for any that runs.
   */
  write(via: number | undefined, key: string, value: unknown): WriteView | undefined;
  act(node: number, action: NodeAction): Promise<void>;
  /** Lets one more node join. Returns its number. */
  add(): Promise<number>;
  attack(name: AttackName): Promise<AttackView>;
  /** What the network saw of an entry, and how often it saw a text. */
  wire(seqno: Seqno, text: string): WireView;
  setLink(a: number, b: number, cut: boolean): void;
  /** All nodes of the start are up. */
  begin(): void;
  ledgerPage(node: number, from: number, count: number): Promise<LedgerPageView>;
  openedEntry(node: number, seqno: Seqno): Promise<OpenedEntryView>;
  receipt(node: number, seqno: Seqno): Promise<ReceiptView>;
  /** The receipt of a transaction, as the fragment of a link to the page that checks it. */
  receiptLink(txId: string): Promise<string>;
  proof(key: string, txId: string): Promise<ProofView>;
  /** The report with all changes, in parts. */
  auditFile(): AsyncGenerator<string, void>;
}

export interface PageServer {
  readonly url: string;
  close(): Promise<void>;
}

/** @throws {DemoError} when the port is taken or the page has not been built. */
export async function servePage(control: DemoControl, port: number, pageDir = PAGE_DIR): Promise<PageServer> {
  await readFile(join(pageDir, "index.html")).catch(() => {
    throw new DemoError("the page is not built yet. Run pnpm build first");
  });
  // The routes need the port, so they come once the server listens.
  let app = new Hono();
  const server = createAdaptorServer({ fetch: (request, env) => app.fetch(request, env), hostname: LOOPBACK });
  const bound = await listen(server, port, "Choose another one with --port");
  app = pageApp(control, bound, pageDir);
  return { url: `http://${LOOPBACK}:${bound}/`, close: () => closeServer(server) };
}

/** The routes. Tests call them without opening a port. */
export function pageApp(control: DemoControl, port: number, pageDir = PAGE_DIR): Hono {
  const app = new Hono();
  app.use(guard(port));
  app.use(compress());
  app.use(
    "/api/*",
    bodyLimit({
      maxSize: BODY_BYTES_MAX,
      onError: (c) => refuse(c, 413, `The body is larger than ${BODY_BYTES_MAX} bytes.`),
    }),
  );

  app.get("/events", (c) => {
    const backlog = control.openFeed();
    if (backlog === undefined) return refuse(c, 503, "Too many pages are open. Close one.");
    return streamSSE(c, async (stream) => {
      stream.onAbort(() => control.closeFeed(backlog));
      while (!stream.aborted && !stream.closed) {
        // While this waits for a slow page, new messages stay in the backlog, which is bounded.
        for (const { event, data } of backlog.take()) await stream.writeSSE({ event, data: JSON.stringify(data) });
        const before = Date.now();
        await backlog.wait(PING_EVERY_MS);
        if (Date.now() - before >= PING_EVERY_MS) await stream.write(": still here\n\n");
      }
    });
  });

  app.get("/api/cluster", (c) => c.json(control.view()));

  app.post("/api/writes", async (c) => {
    const body = await jsonObject(c);
    if (body === undefined) return refuse(c, 400, "The body must be a JSON object.");
    const { via, key, value } = body;
    if (via !== undefined && !isIndex(via, control)) return refuse(c, 400, "`via` must be the number of a node.");
    if (typeof key !== "string" || !isRecordKey(key)) {
      return refuse(c, 400, `A key has ${KEY_RULE}.`);
    }
    if (value === undefined) return refuse(c, 400, "`value` is missing.");
    const write = control.write(via, key, value);
    return write === undefined
      ? refuse(c, 429, "Too many writes are under way. Wait for one to end.")
      : c.json(write, 202);
  });

  app.post("/api/nodes", async (c) => c.json({ node: await control.add() }, 201));

  app.post("/api/nodes/:index/:action", async (c) => {
    const index = wholeNumber(c.req.param("index"));
    const action = ACTIONS.find((one) => one === c.req.param("action"));
    if (!isIndex(index, control)) return refuse(c, 404, "There is no such node.");
    if (action === undefined) return refuse(c, 404, "There is no such action.");
    await control.act(index, action);
    return c.json({ ok: true });
  });

  app.post("/api/attacks/:name", async (c) => {
    const name = ATTACKS.find((one) => one === c.req.param("name"));
    return name === undefined ? refuse(c, 404, "There is no such attack.") : c.json(await control.attack(name));
  });

  app.get("/api/wire/:seqno", (c) => {
    const at = wholeNumber(c.req.param("seqno"));
    const text = c.req.query("text") ?? "";
    if (at === undefined || at < 1) return refuse(c, 400, "A seqno must be a whole number from 1.");
    if (text.length > SEARCHED_CHARS_MAX) return refuse(c, 400, `Search for at most ${SEARCHED_CHARS_MAX} characters.`);
    return c.json(control.wire(seqno(at), text));
  });

  app.post("/api/links", async (c) => {
    const body = await jsonObject(c);
    if (body === undefined) return refuse(c, 400, "The body must be a JSON object.");
    const { a, b, cut } = body;
    if (!isIndex(a, control) || !isIndex(b, control) || a === b)
      return refuse(c, 400, "`a` and `b` must be the numbers of two nodes.");
    if (typeof cut !== "boolean") return refuse(c, 400, "`cut` must be true or false.");
    control.setLink(a, b, cut);
    return c.json({ ok: true });
  });

  addLedgerRoutes(app, control);
  addProofRoutes(app, control);

  for (const [path, page] of Object.entries(SINGLE_PAGES)) {
    app.get(path, async (c) => {
      c.header("content-security-policy", SINGLE_PAGE_POLICY);
      return c.html(await readFile(createRequire(import.meta.url).resolve(page), "utf8"));
    });
  }

  app.get("/*", (c) => servePageFile(c, pageDir));
  app.notFound((c) => refuse(c, 404, "There is no such page."));
  app.onError((error, c) =>
    error instanceof DemoError
      ? refuse(c, 409, sentence(error))
      : refuse(c, 500, `The demo failed: ${sentence(error)}`),
  );
  return app;
}

/** The read-only routes of the ledger explorer. */
function addLedgerRoutes(app: Hono, control: DemoControl): void {
  app.get("/api/nodes/:index/ledger", async (c) => {
    const index = wholeNumber(c.req.param("index"));
    const from = wholeNumber(c.req.query("from") ?? "1");
    const count = wholeNumber(c.req.query("count") ?? String(PAGE_ENTRIES_MAX));
    if (!isIndex(index, control)) return refuse(c, 404, "There is no such node.");
    if (from === undefined || from < 1) return refuse(c, 400, "`from` must be a seqno.");
    if (count === undefined || count < 1 || count > PAGE_ENTRIES_MAX)
      return refuse(c, 400, `\`count\` must be a number from 1 to ${PAGE_ENTRIES_MAX}.`);
    return c.json(await control.ledgerPage(index, from, count));
  });

  app.get("/api/nodes/:index/ledger/:seqno/:what", async (c) => {
    const index = wholeNumber(c.req.param("index"));
    const at = wholeNumber(c.req.param("seqno"));
    const what = c.req.param("what");
    if (!isIndex(index, control)) return refuse(c, 404, "There is no such node.");
    if (at === undefined || at < 1) return refuse(c, 400, "A seqno must be a whole number from 1.");
    if (what === "private") return c.json(await control.openedEntry(index, seqno(at)));
    if (what === "receipt") return c.json(await control.receipt(index, seqno(at)));
    return refuse(c, 404, "There is no such page.");
  });
}

function addProofRoutes(app: Hono, control: DemoControl): void {
  app.get("/receipts/:txId", async (c) => {
    const txId = c.req.param("txId");
    if (!TX_ID.test(txId)) return refuse(c, 400, "A transaction has an id such as 2.17.");
    return c.redirect(`/receipt.html#${await control.receiptLink(txId)}`);
  });

  app.get("/api/proofs/:txId", async (c) => {
    const txId = c.req.param("txId");
    const key = c.req.query("key") ?? "";
    if (!TX_ID.test(txId)) return refuse(c, 400, "A transaction has an id such as 2.17.");
    if (!isRecordKey(key)) return refuse(c, 400, `A key has ${KEY_RULE}.`);
    return c.json(await control.proof(key, txId));
  });

  app.get("/audit.html", async (c) => {
    const parts = control.auditFile();
    const first = await parts.next();
    c.header("content-type", "text/html; charset=utf-8");
    if (c.req.query("inline") === undefined) c.header("content-disposition", 'attachment; filename="audit.html"');
    else
      c.header(
        "content-security-policy",
        SINGLE_PAGE_POLICY.replace("frame-ancestors 'none'", "frame-ancestors 'self'"),
      );
    return stream(c, async (body) => {
      await body.write(first.value ?? "");
      for await (const part of parts) if ((await body.write(part)).aborted) break;
    });
  });
}

function wholeNumber(text: string): number | undefined {
  const value = Number(text);
  return /^\d{1,16}$/.test(text) && Number.isSafeInteger(value) ? value : undefined;
}

function guard(port: number): MiddlewareHandler {
  const hosts = new Set([`${LOOPBACK}:${port}`, `localhost:${port}`]);
  if (port === 80) for (const host of [LOOPBACK, "localhost"]) hosts.add(host);
  return async (c, next) => {
    for (const [name, value] of Object.entries(HEADERS)) c.header(name, value);
    const host = c.req.header("host") ?? "";
    if (!hosts.has(host)) return refuse(c, 403, "This server answers on its loopback address only.");
    if (c.req.method !== "GET" && c.req.method !== "HEAD") {
      const origin = c.req.header("origin");
      if (origin !== undefined && origin !== `http://${host}`)
        return refuse(c, 403, "Only this page may press the buttons.");
      // Current browsers send an Origin. A form of an old browser cannot send this content type.
      if (c.req.header("content-type")?.split(";")[0]?.trim() !== "application/json")
        return refuse(c, 415, "The content type must be application/json.");
    }
    await next();
    return undefined;
  };
}

async function servePageFile(c: Context, pageDir: string): Promise<Response> {
  try {
    const path = c.req.path === "/" ? "index.html" : decodeURIComponent(c.req.path).slice(1);
    const file = normalize(join(pageDir, path));
    const type = CONTENT_TYPES[file.slice(file.lastIndexOf(".") + 1)];
    if (!file.startsWith(pageDir + sep) || type === undefined) return refuse(c, 404, "There is no such page.");
    return c.body(Uint8Array.from(await readFile(file)), 200, { "content-type": type });
  } catch {
    // There is no such file, or the path is invalid, such as `/%`.
    return refuse(c, 404, "There is no such page.");
  }
}

async function jsonObject(c: Context): Promise<Readonly<Record<string, unknown>> | undefined> {
  try {
    const body = parseExactJson(await c.req.text(), exactNumber);
    return typeof body === "object" && body !== null && !Array.isArray(body) ? fieldsOf(body) : undefined;
  } catch {
    return undefined;
  }
}

function isIndex(value: unknown, control: DemoControl): value is number {
  return control.view().nodes.some(({ index }) => index === value);
}

function refuse(c: Context, status: 400 | 403 | 404 | 409 | 413 | 415 | 429 | 500 | 503, error: string): Response {
  return c.json({ error } satisfies ActionError, status);
}

function closeServer(server: ServerType): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
    if ("closeAllConnections" in server) server.closeAllConnections();
  });
}
