/** Authorities behind a proxy, and those that demand a policy or a client certificate. */
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { createServer, request as forward, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { connect } from "node:net";
import { pipeline } from "node:stream";
import { buffer } from "node:stream/consumers";
import { open } from "@sealane/embedded";
import { openLogSource } from "@sealane/operate/store";
import { createSigner, formatKey } from "@sealane/verify/parts";
import { expect, onTestFinished, test, vi } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { der } from "../../../packages/embedded/test/chains.js";
import { finished, launch } from "./command.js";
import { command } from "./fake-io.js";
import { newDirectory } from "./service.js";

/** No server of these tests listens here. The proxy takes it for 127.0.0.1. */
const FAR = "127.0.0.2";
const far = (url: string) => url.replace("127.0.0.1", FAR);
const POLICY = "2.25.329800735698586629295641978511506172918";

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `127.0.0.1:${server.address().port}`;
}

async function startProxy() {
  const seen: string[] = [];
  const isKnown = ({ method, url, headers }) =>
    seen.push(`${method} ${url}`) && headers["proxy-authorization"] === `Basic ${btoa("ada:secret")}`;
  const server = createServer((request, response) => {
    if (!isKnown(request)) return void response.writeHead(407).end();
    const { method, headers, url } = request;
    const onward = forward(url, { hostname: "127.0.0.1", method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
    );
    pipeline(request, onward, () => {});
  }).on("connect", (request, socket) => {
    if (!isKnown(request)) return void socket.end();
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(socket, connect(Number(request.url.split(":")[1]), "127.0.0.1"), socket, () => {});
  });
  const host = await listen(server);
  return { seen, host, url: `http://ada:secret@${host}` };
}

function useProxy(url: string, exceptions = ""): void {
  for (const [name, value] of Object.entries({ http_proxy: url, https_proxy: url, no_proxy: exceptions }))
    for (const spelling of [name, name.toUpperCase()]) vi.stubEnv(spelling, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

async function setUp() {
  const at = await newDirectory();
  const authority = await startAuthority(at("tsa"), { otherPolicy: POLICY });
  await command(["put", "a", "1", "--data-dir", at("ledger")]);
  let logs = 0;
  /** Each run has a new log, so it asks each authority again. */
  const words = (...more: string[]) => [
    ...["checkpoint", "publish", at(`log${++logs}`), "--ledger", at("ledger")],
    ...["--state-dir", at(`state${logs}`), "--origin", "test/log", ...more],
  ];
  const publish = async (...more: string[]) => {
    const { code, err } = await command(words(...more));
    return [code, err].flat().join(" ").trim();
  };
  return { at, authority, words, publish };
}

test("requests to authorities, witnesses and a published log follow the proxy variables", async () => {
  const [{ at, authority, publish }, proxy] = [await setUp(), await startProxy()];
  const web = `http://${await listen(
    createServer(({ url, method }, response) => {
      if (url === "/moved/checkpoint") response.writeHead(302, { location: `${far(web)}/checkpoint` }).end();
      else response.writeHead(method === "GET" ? 200 : 403).end("text");
    }),
  )}`;
  useProxy(proxy.url);
  expect(await publish("--timestamp", far(authority.url), "--timestamp", authority.url)).toBe("0");
  const key = formatKey(createSigner("witness", "test/witness", new Uint8Array(32)).key);
  await writeFile(at("policy"), `witness w ${key} ${far(web)}\nquorum w\n`);
  expect(await publish("--policy", at("policy"))).toContain(`HTTP 403 through the proxy ${proxy.host}`);
  expect(await (await openLogSource(`${web}/moved`)).read("checkpoint", 100)).toHaveLength(4);
  expect(proxy.seen.splice(0)).toEqual(
    [`POST ${authority.url}`, `POST ${web}/add-checkpoint`, `GET ${web}/checkpoint`].map(far),
  );

  for (const [url, scheme, reason] of [
    [`http://eve:secret@${proxy.host}`, "http", `through the proxy ${proxy.host}: Proxy Authentication Required`],
    [proxy.host, "https", "the proxy has closed the connection"],
    [`socks5://ada:secret@${proxy.host}`, "http", "must be http://HOST:PORT"],
  ]) {
    useProxy(url);
    const said = await publish("--timestamp", far(authority.url).replace("http", scheme));
    expect(said).toContain(reason);
    expect(said).not.toContain("secret");
  }
  useProxy(proxy.url, FAR);
  expect(await publish("--timestamp", far(authority.url))).toMatch(/^1 .* cannot be used: /);
  expect(proxy.seen).toHaveLength(2);
});

test("a policy is asked of its authority alone, and a refusal shows its text and its failure", async () => {
  const { at, authority, words, publish } = await setUp();
  const asking = (policy: string) => ["--timestamp", authority.url, "--timestamp-policy", policy];
  expect(await publish(...asking(POLICY), "--timestamp", authority.url)).toBe("0");
  const [first, second] = (await readFile(at("log1/timestamps/index"), "utf8")).split("\n");
  for (const [name, policy] of [
    [first, POLICY],
    [second, "1.2.3.4"],
  ]) {
    const { stdout } = await authority.openssl("ts", "-reply", "-in", at(`log1/timestamps/${name}`), "-text");
    expect(stdout).toContain(`Policy OID: ${policy}\n`);
  }
  expect(await publish(...asking("0.4.0.2023.1.1"))).toContain(
    '(status 2, unacceptedPolicy) and says "Requested policy is not supported."',
  );
  // This authority ignores the policy, and takes its own.
  authority.answer = (query) =>
    authority.reply(Buffer.from(query.toString("hex").replace("06032a0305", "06032a0304"), "hex"));
  expect(await publish(...asking("1.2.3.5"))).toMatch(/^1 .*has the policy 1.2.3.4, not 1.2.3.5/);
  const text = der(0x0c, Buffer.from(`zu spät"\n\u009b2J${"x".repeat(9_000)}`));
  authority.answer = () => der(0x30, der(0x30, der(2, Uint8Array.of(2)), der(0x30, text)));
  expect(await publish("--timestamp", authority.url)).toMatch(/says "zu spät\\"\\n\\u009b2Jx{1,300}\.\.\."/);
  expect(await publish(...asking("1.40.1"))).toContain("must be an OID");
  expect(await publish("--timestamp-policy", POLICY)).toMatch(/^2 .*need --timestamp/);
  const env = { SEALANE_TIMESTAMP: authority.url, SEALANE_TIMESTAMP_POLICY: "1.2.9" };
  authority.answer = authority.reply;
  expect((await finished(launch(words(), env))).stderr).toContain("unacceptedPolicy");
  expect(await publish("--timestamp-policy", POLICY, ...asking(POLICY))).toMatch(/^2 .*after the --timestamp/);
});

test("an authority gets the client certificate, directly and through a proxy", async () => {
  const [{ at, authority, words, publish }, proxy] = [await setUp(), await startProxy()];
  for (const name of ["server", "client"]) {
    const request = `req -x509 -newkey ed25519 -nodes -subj /CN=${name} -addext subjectAltName=IP:127.0.0.1,IP:${FAR}`;
    await authority.openssl(...request.split(" "), "-keyout", at(`${name}.key`), "-out", at(name));
  }
  const [cert, key, ca] = await Promise.all(["server", "server.key", "client"].map((name) => readFile(at(name))));
  const server = createTlsServer(
    { cert, key, ca, requestCert: true },
    (request, response) =>
      void buffer(request)
        .then(authority.reply)
        .then((answer) => response.end(answer)),
  );
  const url = `https://${await listen(server)}`;
  const login = ["--timestamp-client-cert", at("client"), "--timestamp-client-key", at("client.key")];
  const all = words("--json", "--timestamp", url, "--timestamp", url, ...login, "--timestamp", far(url), ...login);
  const { stdout, stderr } = await finished(launch(all, { NODE_EXTRA_CA_CERTS: at("server"), HTTPS_PROXY: proxy.url }));
  expect(
    JSON.parse(stdout).timestamps.map(({ type }) => type),
    stderr,
  ).toEqual(["failed", "stamped", "stamped"]);
  expect(proxy.seen).toEqual([far(url).replace("https://", "CONNECT ")]);
  useProxy(proxy.url);
  expect(await publish("--timestamp", far(url), ...login)).toMatch(/^1 .*self.signed certificate/);
  expect(await publish("--timestamp", authority.url, ...login)).toContain("needs an https address");
  expect(await publish("--timestamp", url, ...login.slice(0, 2))).toMatch(/^2 .*give both/);
});

test("an embedded ledger takes the same options, and checks them when it opens", async () => {
  const { at, authority } = await setUp();
  const errors: string[] = [];
  const openWith = (timestamp) =>
    open(at("ledger"), { checkpoints: { timestamp, onError: ({ message }) => errors.push(message) } });
  const { url, root: certificate } = authority;
  const privateKey = await readFile(at("tsa/signer.key"));
  await expect(openWith({ url, polcy: POLICY })).rejects.toThrow('no option "polcy"');
  await expect(
    openWith({ url: url.replace("http", "https"), clientCertificate: { certificate, privateKey } }),
  ).rejects.toThrow("does not belong");
  await (await openWith([url, { url, policy: POLICY }, { url, policy: "1.2.9" }])).close();
  expect([authority.requests, ...errors]).toEqual([3, expect.stringContaining("unacceptedPolicy")]);
});
