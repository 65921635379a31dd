/** `connect(setting)` with scripted nodes. `packages/embedded/test/setting` has real ones. */
import { inspect } from "node:util";
import { SESSION_PATH } from "@sealane/wire/session";
import { expect, onTestFinished, test, vi } from "vitest";
import { connect as connectInPage } from "../src/browser.js";
import { connect } from "../src/index.js";
import { KnownNodes } from "../src/known-nodes.js";
import { answering, fakeNode, fingerprint, serviceCertificate } from "./session-server.js";

const KEY = "c0ffee12".repeat(8);
const SETTING = `sealane://${KEY}@127.0.0.1:1/${fingerprint}`;
const echo = answering(({ headers }) => headers);
const shown = (value: unknown) => inspect(value, { showHidden: true, depth: 9 }) + JSON.stringify(value);

function connected(nodes, options = {}, named = fingerprint) {
  const addresses = nodes.map(({ url }) => new URL(url).host);
  const client = connect(`sealane://${KEY}@${addresses}/${named}`, { follow: false, ...options });
  onTestFinished(() => client.close().catch(() => {}));
  return client;
}

function thrownBy(mistake: () => unknown) {
  try {
    mistake();
  } catch (error) {
    return error;
  }
  throw new Error("nothing was thrown");
}

test("each call has the key, and the name from its own `as` or from that of the client", async () => {
  const client = connected([await fakeNode({ session: echo })], { as: "Zoë", headers: () => ({ Trace: "7" }) });
  expect(await client.call("GET /a")).toEqual({ "x-api-key": KEY, "sealane-as": "Zo%C3%AB", trace: "7" });
  const as = { id: "a,b", roles: ["clerk"] };
  expect(await client.call("POST /a", { as })).toMatchObject({ "x-api-key": KEY, "sealane-as": "a%2Cb,clerk" });
  await expect(client.call("GET /a", { as: "" })).rejects.toMatchObject({ code: "malformed" });
});

test("without WebSockets, calls go through fetch, and each of its connections is checked", async () => {
  const plain = ({ path }) => (path === SESSION_PATH ? {} : { isPlain: true });
  const client = connected([await fakeNode({ plain })]);
  expect(await client.call("GET /a")).toEqual({ isPlain: true });
  expect(client.serviceCertificate).toBe(serviceCertificate);

  const replaced = await fakeNode({ shows: ["endorsed", "foreign"], plain });
  await expect(connected([replaced]).call("GET /a")).rejects.toMatchObject({ code: "untrusted" });
  expect([replaced.usedConnections, replaced.requests]).toEqual([1, [`GET ${SESSION_PATH}`]]);
});

test("a server of another service gets no byte, and the next node gets the call", async () => {
  const impostor = await fakeNode({ shows: ["foreign"], session: echo });
  await expect(connected([impostor]).put("a", 1)).rejects.toMatchObject({ code: "untrusted", retryable: false });
  await connected([impostor, await fakeNode({ session: echo })]).call("GET /a");
  expect([impostor.connections, impostor.usedConnections]).toEqual([2, 0]);
});

test("the error does not show a key that stands in the place of the fingerprint", async () => {
  const error = await connected([await fakeNode({ session: echo })], {}, KEY)
    .receipt("2.3")
    .catch((each) => each);
  expect(error).toMatchObject({ code: "untrusted" });
  expect(shown(error)).not.toContain("c0ffee");
});

test.each([
  ["an unset variable", () => connect(undefined), /no setting/],
  ["an empty variable", () => connect(" \n"), /no setting/],
  ["a damaged setting", () => connect(SETTING.slice(0, -1)), /fingerprint/],
  ["a key alone", () => connect(KEY), /sealane:/],
  ["a setting in a page", () => connectInPage(SETTING), /page/],
  ["a setting among URLs", () => connect({ urls: [SETTING] }), /connect\(setting\)/],
  ["a setting as the URLs", () => connect({ urls: SETTING }), /connect\(setting\)/],
  ["a setting as the URLs of a page", () => connectInPage({ urls: [SETTING] }), /connect\(setting\)/],
  ["a key in a URL", () => connect({ urls: [`https://${KEY}@127.0.0.1:1`] }), /not a node's URL/],
  ["a setting as the options", () => connect(SETTING, SETTING), /plain object/],
  ["a setting as an option", () => connect({ setting: SETTING }), /connect\(setting\)/],
  ["an unknown option", () => connect(SETTING, { shema: 1 }), /no option "shema"/],
  ["the clock of a folder", () => connect(SETTING, { clock: () => 0 }), /service keeps/],
  ...["backup", "checkpoints", "cacheBytes", "create", "observer", "visit"].map((name) => [
    `"${name}"`,
    () => connect(SETTING, { [name]: false }),
    /service keeps/,
  ]),
  ...["urls", "serviceCertificate", "fetch", "attested", "clientCertificate", "app"].map((name) => [
    `"${name}"`,
    () => connect(SETTING, { [name]: SETTING }),
    new RegExp(`the option "${name}"`),
  ]),
])("%s is refused at once, and the error has no key", (_, mistake, advice) => {
  const error = thrownBy(mistake);
  expect(error).toMatchObject({ code: "malformed", message: expect.stringMatching(advice) });
  expect(shown(error)).not.toContain("c0ffee");
});

test("after a jump of the wall clock, a write takes a new session and a recent commit", async () => {
  let lastCommit = "2.2";
  const node = await fakeNode({ session: echo, lastCommit: () => lastCommit });
  const client = connected([node]);
  expect(await client.call("POST /a")).toMatchObject({ "write-since": "2" });
  lastCommit = "3.900000";
  const { now } = Date;
  const jump = vi.spyOn(Date, "now").mockImplementation(() => now() + 60_000);
  onTestFinished(() => jump.mockRestore());
  expect(await client.call("POST /b")).toMatchObject({ "write-since": "900000" });
  expect([node.connections, node.requests]).toEqual([2, ["POST /a", "POST /b"]]);
});

test("a client asks for more nodes each second while its service has only one", () => {
  const network = (...addresses) => ({ nodes: addresses.map((apiAddress) => ({ apiAddress, status: "trusted" })) });
  const nodes = new KnownNodes(["https://localhost:1"], true);
  expect(nodes.beginAsking(0)).toBe(true);
  nodes.handleNetwork(network("127.0.0.1:1"));
  expect([999, 1_000].map((nowMs) => nodes.beginAsking(nowMs))).toEqual([false, true]);
  nodes.handleNetwork(network("127.0.0.1:1", "127.0.0.1:2"));
  expect([30_999, 31_000].map((nowMs) => nodes.beginAsking(nowMs))).toEqual([false, true]);
});
