/** The page and the service have one address in Vite's development server. */
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { defineApp, everyone, read } from "@sealane/node";
import { SESSION_PATH, SESSION_PROTOCOL } from "@sealane/wire/session";
import { createServer } from "vite";
import { expect, onTestFinished, test, vi } from "vitest";
import { sealane } from "../src/vite.js";

const app = defineApp({
  name: "hello",
  inspect: everyone,
  endpoints: { "GET /hello": read({ allow: everyone, handler: () => "Hello" }) },
});

async function serve(): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-vite-"));
  vi.stubEnv("VITEST", undefined); // the plugin leaves the server of Vitest alone
  onTestFinished(() => {
    vi.unstubAllEnvs();
  });
  const plugins = [sealane({ app, nodes: 1, dir: join(dir, "data") })];
  const server = await createServer({ configFile: false, root: dir, logLevel: "silent", server: { port: 0 }, plugins });
  onTestFinished(async () => {
    await server.close();
    await rm(dir, { recursive: true });
  });
  await server.listen();
  return (server.resolvedUrls?.local[0] ?? "").replace(/\/$/, "");
}

/** Tries to open a session, as a page of `origin` does. */
async function openSession(url: string, origin: string): Promise<number | undefined> {
  const headers = {
    ...{ connection: "upgrade", upgrade: "websocket", origin, "sec-websocket-protocol": SESSION_PROTOCOL },
    ...{ "sec-websocket-version": "13", "sec-websocket-key": Buffer.alloc(16).toString("base64") },
  };
  const opening = request(url + SESSION_PATH, { headers });
  opening.end();
  const answered = once(opening, "response");
  const [answer] = await Promise.race([answered, once(opening, "upgrade")]);
  answer.destroy();
  return answer.statusCode;
}

test("a page calls the application at its own address", async () => {
  const url = await serve();
  const fetchHere = (path: string, init: RequestInit) => fetch(path.replace("https://service", url), init);
  const client = connect({ urls: ["https://service"], fetch: fetchHere });
  expect(await client.call("GET /hello")).toBe("Hello");
  expect(await client.state()).toMatchObject({ role: "primary" });
  expect((await fetch(`${url}/hello.ts`)).status).toBe(404); // Vite looks for a file

  expect(await openSession(url, url)).toBe(101);
  expect(await openSession(url, "http://evil.example")).toBe(403);
});
