import { request } from "node:http";
import { afterAll, expect, test } from "vitest";
import { type Handlers, serve } from "./server.js";

let asked = 0;
const handlers = {
  maps: async () => ({ maps: [], hidden: ++asked }),
  health: () => Promise.reject(new Error("broken")),
} satisfies Partial<Handlers>;
const api = { handlers: handlers as unknown as Handlers, before: async () => {}, problemOf: String };
const running = await serve({}, api);
afterAll(() => running.stop());
const { host, hostname, port, origin, hash } = new URL(running.url);
const OWN = { host, origin, authorization: hash.replace("#secret=", "Bearer ") };

function send(headers: Record<string, string | undefined>, { path = "/api/maps", method = "POST", body = "{}" } = {}) {
  const given = Object.fromEntries(Object.entries(headers).filter(([, value]) => value !== undefined));
  return new Promise<{ status: number | undefined; headers: object; text: string }>((resolve, reject) => {
    request({ hostname, port, path, method, headers: given, agent: false }, (response) => {
      const { statusCode: status, headers } = response;
      response.toArray().then((chunks) => resolve({ status, headers, text: chunks.join("") }), reject);
    })
      .on("error", reject)
      .end(method === "POST" ? body : undefined);
  });
}

test("its own page gets answers, also through a tunnel", async () => {
  expect(hostname).toBe("127.0.0.1");
  expect(JSON.parse((await send(OWN)).text).answer.maps).toEqual([]);
  expect(await send({ ...OWN, host: "localhost:9", origin: "http://localhost:9" })).toMatchObject({ status: 200 });
  expect(await send(OWN, { path: "/api/health" })).toMatchObject({ status: 200, text: '{"problem":"Error: broken"}' });
});

test.each([
  ["another user of the machine", { authorization: undefined }, 401],
  ["a wrong secret", { authorization: `${OWN.authorization}x` }, 401],
  ["another site", { origin: "https://site.example" }, 403],
  ["another port of this machine", { origin: "http://127.0.0.1:1" }, 403],
  ["a sandboxed page or a file", { origin: "null" }, 403],
  ["a request without an origin", { origin: undefined }, 403],
  ["a rebound name", { host: `site.example:${port}`, origin: `http://site.example:${port}` }, 403],
  ["a name that begins like ours", { host: "localhost.site.example", origin: "http://localhost.site.example" }, 403],
])("%s is refused", async (_, headers, status) => {
  const before = asked;
  expect(await send({ ...OWN, ...headers })).toMatchObject({ status });
  expect(asked).toBe(before);
});

test.each([
  [{ method: "GET" }, 403],
  [{ method: "OPTIONS" }, 403],
  [{ path: "/api/constructor" }, 404],
  [{ path: "/../package.json", method: "GET" }, 404],
  [{ body: "{" }, 400],
  [{ body: "null" }, 400],
  [{ body: '{"map":{}}' }, 400],
])("%j is refused, and the answer allows no frame and no other site", async (options, status) => {
  const answer = await send(OWN, options);
  const policy = expect.stringMatching(/^default-src 'none'; script-src 'self';.* frame-ancestors 'none'/);
  expect(answer).toMatchObject({ status, headers: { "content-security-policy": policy } });
  expect(answer.headers).not.toHaveProperty("access-control-allow-origin");
});

test("a long request is refused before it is read", async () => {
  expect(await send({ ...OWN, "content-length": "99999999" })).toMatchObject({ status: 413 });
});

test("a taken port and a short secret are errors, and each console has its own secret", async () => {
  await expect(serve({ port: Number(port) }, api)).rejects.toThrow("is already in use. Choose another one");
  await expect(serve({ secret: "1" }, api)).rejects.toThrow("too short");
  const other = await serve({}, api);
  await other.stop();
  expect(new URL(other.url).hash).not.toBe(hash);
});
