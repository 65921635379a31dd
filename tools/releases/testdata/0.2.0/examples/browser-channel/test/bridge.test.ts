/** Tests the Node process without a browser, through a real WebSocket. */
import { nobleSuite } from "@sealane/crypto";
import { base64 } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { CHANNEL_PATH, ENDORSEMENTS_PATH, parseEndorsement } from "../src/bridge-messages.js";
import { ChannelEnd, type EndEvent } from "../src/channel-end.js";
import { nodeIdOf } from "../src/identity.js";
import { serveBridge } from "../src/server.js";

test("a client opens a channel with the process, and both answer pings", async () => {
  const url = await start();
  const keyPair = nobleSuite.generateKeyPair("P-384");
  const endorsement = parseEndorsement(await (await ask(url, base64(keyPair.publicKey.spki))).json());
  const socket = await opened(url, nodeIdOf(nobleSuite, keyPair));
  const events: EndEvent[] = [];
  const theirs: EndEvent[] = [];
  const end = new ChannelEnd({
    suite: nobleSuite,
    keyPair,
    endorsement,
    send: (frame) => socket.send(frame),
    observe: (event) => events.push(event),
  });
  onTestFinished(() => end.close());
  socket.on("message", (data, isBinary) => {
    if (isBinary)
      end.receive(new Uint8Array(data as Buffer)); // by default, ws passes a Buffer
    else theirs.push(JSON.parse(String(data)) as EndEvent); // it comes from our own server
  });
  end.initiate();
  await expect.poll(() => stateOf(theirs)).toBe("ESTABLISHED");
  await expect.poll(() => stateOf(events)).toBe("ESTABLISHED");

  end.ping("across");
  socket.send(JSON.stringify({ ping: "and back" }));
  const [pong, ping] = [
    { type: "opened", kind: "pong", number: 1, text: "across" },
    { type: "opened", kind: "ping", number: 1, text: "and back" },
  ];
  await expect.poll(() => events).toEqual(expect.arrayContaining([pong, ping]));
  expect(theirs).toContainEqual({ type: "opened", kind: "ping", number: 1, text: "across" });
  expect(JSON.stringify(theirs.filter(({ type }) => type === "sealed"))).not.toContain("across");

  socket.send(new Uint8Array(3)); // an invalid frame does not close the channel
  end.ping("still here");
  const last = { type: "opened", kind: "pong", number: 2, text: "still here" };
  await expect.poll(() => events).toContainEqual(last);
  expect(theirs).toContainEqual({ type: "refused", code: "truncated" });
});

test("an invalid key gets no certificate", async () => {
  const url = await start();
  for (const publicKey of ["", "AAAA", "no base64"]) expect((await ask(url, publicKey)).status).toBe(400);
});

test("the server refuses other sites, unknown nodes and other paths", async () => {
  const url = await start();
  const key = base64(nobleSuite.generateKeyPair("P-384").publicKey.spki);
  expect((await ask(url, key, "http://example.org")).status).toBe(403);
  await expect(opened(url, "0".repeat(64))).rejects.toThrow("403");
  expect((await fetch(`${url}../src/main.ts`)).status).toBe(404);
  expect((await fetch(`${url}%2e%2e/main.js`)).status).toBe(404);
});

async function start(): Promise<string> {
  const server = await serveBridge(0);
  onTestFinished(() => server.close());
  return server.url;
}

function ask(url: string, publicKey: string, origin?: string): Promise<Response> {
  const headers = { "content-type": "application/json", ...(origin === undefined ? {} : { origin }) };
  return fetch(new URL(ENDORSEMENTS_PATH, url), { method: "POST", headers, body: JSON.stringify({ publicKey }) });
}

function opened(url: string, node: string): Promise<WebSocket> {
  const socket = new WebSocket(`${url.replace("http:", "ws:")}${CHANNEL_PATH.slice(1)}?node=${node}`);
  return new Promise((resolve, reject) => {
    socket.once("open", () => resolve(socket));
    socket.on("error", reject);
  });
}

function stateOf(events: readonly EndEvent[]): string | undefined {
  const last = events.findLast((event) => event.type === "state");
  return last?.state.state;
}
