/** Who gets a connection, and what the others are told. */

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer, connect as openSocket, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { need } from "@sealane/test-support/programs";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { connect, createCredentials } from "../../src/tcp.js";
import { catchWarnings, createAuthority } from "./authority.js";
import { dial, errorOf, is, Log, PEMS, startListener } from "./pair.js";
import { portOf, startRelay } from "./relay.js";

need("openssl");

const FOREIGN = createCredentials("server", "client");
/** Where the version stands in the frame of a greeting. */
const VERSION_AT = 84 + "sealane/connection".length;

async function startServer(onSocket: (socket: Socket) => void): Promise<number> {
  const server = createServer((socket) => onSocket(socket.on("error", () => undefined).resume()));
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return portOf(server);
}

function stranger(port: number): Socket {
  const socket = openSocket(port, "127.0.0.1").on("error", () => undefined);
  onTestFinished(() => void socket.destroy());
  return socket.resume();
}

const closed = (socket: Socket) => new Promise((resolve) => socket.once("close", resolve));

test.each([
  ["a listener of another authority", { credentials: FOREIGN.server }, {}, "untrusted", /"server".*`authority`/],
  ["a listener with another name", { credentials: PEMS.other }, {}, "untrusted", /"other".*`peer`.*"server"/],
  ["a listener with the same key", { credentials: PEMS.client }, { peer: "client" }, "untrusted", /same key/],
  ["a name that the listener does not allow", { peer: ["other"] }, {}, "refused", /`peer`/],
  [
    "an authority that the listener does not trust",
    {},
    { credentials: { key: FOREIGN.client, certificate: FOREIGN.client, authority: PEMS.client } },
    "refused",
    /`authority`/,
  ],
])("%s is an error at once", async (_, listening, dialling, code, message) => {
  const { port, accepted, events } = await startListener(listening);
  expect(await errorOf(dial(port, dialling))).toMatchObject({ code, message: expect.stringMatching(message) });
  expect(await events.find()).toMatchObject({ type: "turned-away", address: "127.0.0.1" });
  expect(accepted.all).toEqual([]);
});

test("a copy of another program's certificate does not give its name", async () => {
  const { port, accepted, events } = await startListener();
  const relay = await startRelay(port);
  const copied = new Log<Buffer>();
  relay.onFrame = ({ frame, pass }) => {
    copied.add(frame);
    pass();
  };
  await dial(relay.port, { credentials: PEMS.other });
  const theirs = await copied.find();
  relay.onFrame = ({ frame, to, index, pass }) => {
    const isFirstGreeting = to === "listener" && index === 0 && events.all.length === 0;
    pass(isFirstGreeting ? Buffer.concat([theirs.subarray(0, 4), frame.subarray(4, 84), theirs.subarray(84)]) : frame);
  };
  await dial(relay.port);
  await accepted.find(undefined, 1);
  expect(accepted.all.map(({ peer }) => peer.name)).toEqual(["other", "client"]);
  expect(events.all).toMatchObject([{ type: "turned-away" }]);
});

test("a certificate that has expired is refused, by its holder too", async () => {
  catchWarnings();
  const { issue } = createAuthority();
  const old = issue("client");
  const { port } = await startListener({ credentials: issue("server") });
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 400 * 86_400_000 });
  onTestFinished(() => void vi.useRealTimers());
  const expired = { message: expect.stringContaining("Renew it") };
  expect(await errorOf(dial(port, { credentials: old }))).toMatchObject({ code: "bad-credentials", ...expired });
  const credentials = issue("client");
  expect(await errorOf(dial(port, { credentials }))).toMatchObject({ code: "untrusted", ...expired });
});

test("another protocol and another version are errors at once", async () => {
  const web = await startServer((socket) => socket.end("HTTP/1.1 400 Bad Request\r\n\r\n"));
  expect((await errorOf(dial(web))).code).toBe("incompatible");
  const relay = await startRelay((await startListener()).port);
  relay.onFrame = ({ frame, to, pass }) => pass(to === "listener" ? frame.fill(2, VERSION_AT, VERSION_AT + 1) : frame);
  expect(await errorOf(dial(relay.port))).toMatchObject({ message: expect.stringContaining("different versions") });
});

test("connect tries again until its deadline, also if the other end never says a word", async () => {
  const mute = await startServer(() => undefined);
  expect((await errorOf(dial(mute, { connectTimeoutMs: 50 }))).code).toBe("unreachable");
  const relay = await startRelay((await startListener()).port);
  let left = 3;
  relay.onFrame = ({ pass, cut }) => (left-- > 0 ? cut() : pass());
  expect((await dial(relay.port)).peer.name).toBe("server");
});

test("wrong options are refused before anything connects", async () => {
  const { port } = await startListener();
  expect((await errorOf(startListener({ port }))).code).toBe("cannot-listen");
  await expect(connect(JSON.parse(`{"port":${port}}`))).rejects.toThrow("`peer`");
  await expect(dial(port, { peer: [] })).rejects.toThrow("`peer`");
  await expect(dial(port, { timeoutMs: Number.POSITIVE_INFINITY })).rejects.toThrow("`timeoutMs`");
  await expect(dial(0)).rejects.toThrow("`port`");
  expect((await errorOf(dial(port, { credentials: "missing.pem" }))).message).toContain('"missing.pem": there is no');
  expect((await errorOf(dial(port, { credentials: JSON.parse("{}") }))).message).toContain("key: it is missing");
  const mixed = { key: PEMS.other, certificate: PEMS.client, authority: PEMS.client };
  expect((await errorOf(dial(port, { credentials: mixed }))).message).toContain("belongs to another key");
});

test("a full listener lets the next program wait for a place", async () => {
  const { port, events, accepted } = await startListener({ connectionsMax: 1 });
  const first = await dial(port);
  const second = dial(port);
  expect(await events.find()).toMatchObject({ type: "turned-away", error: { code: "busy" } });
  expect(accepted.all).toHaveLength(1);
  await first.close();
  await second;
});

test("silent strangers lose their places to newcomers, and in time", async () => {
  const { port, events } = await startListener();
  for (let count = 0; count < 70; count++) await once(stranger(port), "connect");
  await events.find(is("turned-away"), 5);
  await dial(port);
  expect(events.all).toHaveLength(7);
  await closed(stranger((await startListener({ timeoutMs: 60 })).port));
});

test("greetings that lead to nothing use up a budget, and connections do not", async () => {
  // Without time, no budget grows back.
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const { port, events } = await startListener();
  const relay = await startRelay(port);
  const frames = new Log<Buffer>();
  relay.onFrame = ({ frame, pass }) => {
    frames.add(frame);
    pass();
  };
  for (let count = 0; count < 3; count++) await dial(relay.port);
  for (let count = 0; count < 65; count++) await closed(stranger(port).end(await frames.find()));
  await events.find(undefined, 64);
  const codes = events.all.map((event) => "error" in event && event.error.code);
  expect(codes).toEqual([...Array<string>(64).fill("interrupted"), "busy"]);
});

describe("files from OpenSSL", () => {
  let cwd = "";
  const file = (name: string): string => join(cwd, name);
  const openssl = (line: string) => execFileSync("openssl", line.split(" "), { cwd, stdio: "pipe" });
  const filesOf = (name: string) => ({
    key: file(`${name}.key`),
    certificate: file(`${name}.crt`),
    authority: file("ca.crt"),
  });
  const issue = (name: string, key: string, more = "") =>
    openssl(
      `req -x509 ${key} -subj /O=Example/CN=${name} -out ${name}.crt -CA ca.crt -CAkey ca.key ` +
        `-addext basicConstraints=CA:FALSE${more}`,
    );
  const newKey = (name: string, curve = "P-256") =>
    `-newkey ec -pkeyopt ec_paramgen_curve:${curve} -keyout ${name}.key`;

  beforeAll(async () => {
    cwd = mkdtempSync(join(tmpdir(), "sealane-connection-"));
    const page = readFileSync(new URL("../../../../docs/spec/connection.md", import.meta.url), "utf8");
    execFileSync("sh", ["-ec", /```sh\n(openssl.*?)```/s.exec(page)?.[1] ?? "false"], { cwd, stdio: "pipe" });
  });
  afterAll(() => rmSync(cwd, { recursive: true }));

  test("the specification's commands work, and so do other curves, forms and names", async () => {
    const { port, accepted } = await startListener({ credentials: filesOf("server"), peer: ["a", "b.example", "c"] });
    issue("a", `${newKey("a", "P-384")} -passout pass:sesame`);
    expect((await errorOf(dial(port, { credentials: filesOf("a") }))).message).toContain("`passphrase`");
    await dial(port, { credentials: { ...filesOf("a"), passphrase: "sesame" } });
    openssl("ecparam -name prime256v1 -genkey -out b.key");
    issue("b", "-key b.key", " -addext subjectAltName=DNS:b.example -outform DER");
    const authority = FOREIGN.client + readFileSync(file("ca.crt"), "utf8");
    await dial(port, {
      credentials: { key: readFileSync(file("b.key"), "utf8"), certificate: file("b.crt"), authority },
    });
    await accepted.find(undefined, 1);
    expect(accepted.all.map(({ peer }) => peer.name)).toEqual(["a", "b"]);
  });

  test("keys and certificates that cannot work get advice", async () => {
    const adviceFor = async (name: string) => (await errorOf(startListener({ credentials: filesOf(name) }))).message;
    issue("ed", "-newkey ed25519 -keyout ed.key -nodes");
    expect(await adviceFor("ed")).toContain("needs a key on P-384 or P-256");
    expect(await adviceFor("ca")).toContain("basicConstraints=CA:FALSE");
  });
});
