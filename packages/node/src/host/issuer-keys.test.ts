import { createServer, type RequestListener } from "node:http";
import { expect, it, onTestFinished, vi } from "vitest";
import type { Input, Role } from "../core/index.js";
import { fetchIssuerKeys, issuerFollower } from "./issuer-keys.js";

const CONFIGURATION = "/.well-known/openid-configuration";
const KEY = { kty: "OKP", crv: "Ed25519", x: "AAAA" };
const never = new AbortController().signal;

async function serve(listener: RequestListener) {
  const server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close().closeAllConnections());
  const address = server.address();
  return { server, url: `http://127.0.0.1:${typeof address === "object" ? address?.port : ""}` };
}

function issuerWith(keys: readonly object[], asked: unknown[] = []): RequestListener {
  return ({ url, headers: { host } }, response) => {
    asked.push(url);
    if (url === "/moved") response.writeHead(302, { location: "/keys" });
    response.end(JSON.stringify(url === "/keys" ? { keys } : { jwks_uri: `http://${host}/moved` }));
  };
}

it("hands in the keys again without another question, and asks again when somebody wants it", async () => {
  const asked: unknown[] = [];
  const { url } = await serve(issuerWith([], asked));
  const end = new AbortController();
  const seen: string[] = [];
  const host = {
    core: {
      get role(): Role {
        return seen.length < 5 ? "primary" : "backup";
      },
    },
    handle(input: Input) {
      if (input.type === "issuer-keys" && seen.push(`keys after ${asked.length}`) === 3) follower.fetchNow();
      if (input.type === "issuer-fetched" && seen.push(input.problem ?? "fetched") === 5) follower.fetchNow();
    },
  };
  const follower = issuerFollower(url, host, (event) => "state" in event && event.state === "idle" && end.abort());
  await follower.follow(end.signal);
  expect(seen).toEqual(["keys after 3", "fetched", "keys after 3", "keys after 6", "fetched"]);
});

it("takes localhost, follows a redirect, and does not count keys for encryption", async () => {
  const { url } = await serve(issuerWith([...Array(40).fill({ ...KEY, use: "enc" }), KEY]));
  expect(await fetchIssuerKeys(`${url.replace("127.0.0.1", "localhost")}/`, never)).toEqual({ keys: [KEY] });
});

it.each<[string, RequestListener]>([
  ["it answered with status 404", (_, response) => response.writeHead(404).end()],
  ["its answer is not JSON", (_, response) => response.end("<html>")],
  ['its answer has no "jwks_uri"', (_, response) => response.end("null")],
  ["it redirects more than 3 times", (_, response) => response.writeHead(307, { location: "/again" }).end()],
  [
    "http://127.0.0.2 does not use HTTPS",
    (_, response) => response.writeHead(307, { location: "http://127.0.0.2" }).end(),
  ],
  ["other side closed", ({ socket }) => socket.destroy()],
])("says why it has no keys: %s", async (why, listener) => {
  const { url } = await serve(listener);
  await expect(fetchIssuerKeys(url, never)).rejects.toThrow(`${url}${CONFIGURATION} cannot be used: ${why}.`);
});

it("says that an issuer has too many keys", async () => {
  const { url } = await serve(issuerWith(Array(33).fill(KEY)));
  await expect(fetchIssuerKeys(url, never)).rejects.toThrow(/moved cannot be used: .*"keys".*32/);
});

it("goes through the proxy that the environment names", async () => {
  const { server, url } = await serve(() => {});
  const tunnels: unknown[] = [];
  server.on("connect", (request, socket) => {
    tunnels.push(request.url);
    socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
  });
  for (const name of ["https_proxy", "HTTPS_PROXY"]) vi.stubEnv(name, url);
  for (const name of ["no_proxy", "NO_PROXY"]) vi.stubEnv(name, "");
  onTestFinished(() => void vi.unstubAllEnvs());
  await expect(fetchIssuerKeys("https://127.0.0.2:8443", never)).rejects.toThrow(/Proxy response \(403\)/);
  expect(tunnels).toEqual(["127.0.0.2:8443"]);
});
