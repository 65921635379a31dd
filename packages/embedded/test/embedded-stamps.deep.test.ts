/** Checks the time stamps of an embedded ledger, also with changed or missing tokens. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { parsePolicy, verify } from "@sealane/verify";
import { addWitnesses, formatKey, parseSigner } from "@sealane/verify/parts";
import { readTimestamp, timestampAuthority, timestampRequest } from "@sealane/verify/timestamps";
import { expect, onTestFinished, test, vi } from "vitest";
import { open } from "../src/index.js";
import { startAuthority } from "./authority.js";
import { newFolder } from "./support.js";

const DAY_MS = 86_400_000;

async function setUp(options = {}) {
  const folder = await newFolder();
  const authority = await startAuthority(`${folder}-tsa`, options);
  const errors: string[] = [];
  const checkpoints = { timestamp: authority.url, onError: ({ message }) => errors.push(message) };
  const ledger = await open(folder, { checkpoints });
  onTestFinished(() => ledger.close());
  const check = (proof: string, more = {}) =>
    verify(proof, {
      serviceCertificate: ledger.serviceCertificate,
      timestamps: { authority: timestampAuthority(authority.root), ...more },
    });
  return { folder, authority, errors, ledger, check };
}

test.each([
  { key: "rsa", id: "sha1" },
  { key: "ecdsa", id: "sha256" },
  { key: "rsa", id: "sha512" },
])("a proof carries its first token, which OpenSSL accepts too: $key, $id", async (options) => {
  const { folder, authority, errors, ledger, check } = await setUp(options);
  await ledger.put("old", 1);
  const first = await check((await ledger.proof("old")).proof);
  expect(first).toMatchObject({
    result: "proven",
    title: expect.stringMatching(/, time-stamped \d+ seconds? later \(only the write\)$/),
  });
  expect(first.dated.slowest.authority).toBe("CN=Test signer");
  await ledger.put("new", 2);
  await ledger.proof("new");
  const { proof } = await ledger.proof("old");
  expect([(await check(proof)).dated.slowest, authority.requests, errors]).toEqual([first.dated.slowest, 2, []]);

  const [name] = (await readFile(join(folder, "log/timestamps/index"), "utf8")).split("\n");
  const kept = join(folder, "log/timestamps", name);
  const { stdout } = await authority.openssl(
    "ts",
    "-verify",
    "-data",
    kept.replace(/tsr$/, "txt"),
    "-in",
    kept,
    "-CAfile",
    "root.pem",
  );
  expect(stdout).toContain("Verification: OK");
  // All certificates have ended by then.
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 3_650 * DAY_MS });
  onTestFinished(() => void vi.useRealTimers());
  expect((await check(proof)).result).toBe("proven");
});

test("a late, foreign, changed or missing token does not pass", async () => {
  const { folder, authority, ledger, check } = await setUp();
  await ledger.put("a", 1);
  const { proof } = await ledger.proof("a");
  const { serviceCertificate } = ledger;
  const real = timestampAuthority(authority.root);
  const moved = (ms: number) => ({ authority: (...args) => ({ ...real(...args), timeMs: real(...args).timeMs + ms }) });
  expect(await check(proof, moved(400 * DAY_MS))).toMatchObject({
    result: "limited",
    title: expect.stringContaining("only 400 days 1 minute later"),
  });
  expect(await check(proof, { delayMsMax: 0 })).toMatchObject({ result: "limited" });
  expect(await check(proof, moved(-DAY_MS))).toMatchObject({
    result: "limited",
    title: expect.stringContaining("older than the write"),
  });
  const stranger = await startAuthority(`${folder}-stranger`);
  expect(await check(proof, { authority: timestampAuthority(stranger.root) })).toMatchObject({
    error: { code: "bad-timestamp" },
  });
  expect(await check(JSON.stringify(JSON.parse(proof).proof))).toMatchObject({ result: "unchecked" });
  expect((await verify(proof, { serviceCertificate })).parts.map(({ text }) => text).join()).toContain(
    "has time stamps",
  );

  // An older token is moved to a later write, and a token of another ledger to this one.
  const other = await open(`${folder}-other`, { checkpoints: { timestamp: authority.url } });
  await other.put("a", 1);
  const foreign = JSON.parse((await other.proof("a")).proof);
  await other.close();
  const withStamps = (text: string, { timestamps }) => JSON.stringify({ ...JSON.parse(text), timestamps });
  expect(await check(withStamps(proof, foreign))).toMatchObject({ error: { code: "bad-timestamp" } });
  await ledger.put("b", 2);
  const later = JSON.parse((await ledger.proof("b")).proof);
  const { checkpoint, timestamps } = JSON.parse(proof);
  const log = { read: (name) => readFile(join(folder, "log", name)).catch(() => undefined) };
  const stamps = timestamps.map((each) => ({ ...each, token: Buffer.from(each.token, "base64") }));
  const { value: early } = await addWitnesses(JSON.stringify(later.proof), log, checkpoint, stamps).next();
  expect(await check(early)).toMatchObject({
    result: "limited",
    title: expect.stringContaining("without a time stamp"),
  });
  // Witnesses of that older checkpoint have not seen the write either.
  const key = (await readFile(join(folder, "publisher/log.private.key"), "utf8")).trim();
  const witnesses = { policy: parsePolicy(`log ${formatKey(parseSigner("log", key).key)}\nquorum none\n`) };
  expect(await verify(proof, { serviceCertificate, witnesses })).toMatchObject({ fileAlone: { result: "proven" } });
  expect(await verify(early, { serviceCertificate, witnesses })).toMatchObject({ error: { code: "not-included" } });
});

test("no changed byte of an answer moves its time or its text", async () => {
  const authority = await startAuthority(await newFolder());
  const text = Buffer.from("text");
  const answer = await authority.reply(timestampRequest(text, Uint8Array.of(1, 2)));
  const check = timestampAuthority(authority.root);
  const stamp = check(answer, text);
  expect(stamp.timeMs - readTimestamp(answer, text).madeAtMs).toBe(1_500);
  expect(() => check(answer, Buffer.from("other"))).toThrow(/another text/);
  const outcomes = new Set();
  for (const at of answer.keys()) {
    const changed = Buffer.from(answer);
    changed[at] ^= 1 << (at % 8);
    try {
      expect(check(changed, text)).toEqual(stamp); // Nothing signs some fields, such as versions.
    } catch (error) {
      outcomes.add(error.code);
    }
  }
  expect([...outcomes]).toEqual(["bad-timestamp"]);
});

test("a dead or lying authority is reported, and harms nothing", async () => {
  const { folder, authority, errors, ledger, check } = await setUp();
  const expired = await startAuthority(`${folder}-expired`, { days: -1 });
  const withByte = (query: Buffer, at: number) =>
    authority.reply(query.map((byte, index) => (index === at ? byte ^ 1 : byte)));
  const lies = {
    "does not answer": (_, response) => void response.destroy(),
    "HTTP 302": (_, response) => void response.writeHead(302, { location: authority.url }).end(),
    "too long": () => Buffer.alloc(1e6),
    "no time stamp of RFC 3161": () => "<html>",
    "refused the request": () => authority.reply(Buffer.from("garbage")),
    "another text": (query) => withByte(query, 30),
    "another request": (query) => withByte(query, query.length - 5),
    "not valid at its time": expired.reply,
    "clock or that of this machine": async (query) => {
      vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 3_600_000 });
      return authority.reply(query);
    },
  };
  await ledger.put("a", 1);
  for (const [reason, answer] of Object.entries(lies)) {
    authority.answer = answer;
    const { proof } = await ledger.proof("a").finally(() => vi.useRealTimers());
    expect(errors.splice(0)).toEqual([expect.stringContaining(reason)]);
    expect((await verify(proof, { serviceCertificate: ledger.serviceCertificate })).result).toBe("proven");
  }
  // A write does not wait for an authority that says nothing.
  const { promise: asked, resolve } = withResolvers();
  authority.answer = (query, response) => void resolve(() => authority.reply(query).then((body) => response.end(body)));
  const proving = ledger.proof("a");
  const release = await asked;
  await ledger.put("b", 2);
  authority.answer = authority.reply;
  await release();
  expect([(await check((await proving).proof)).result, errors]).toEqual(["proven", []]);
});

test.each(["100%", "100%25"])("the password %s in the address reaches the authority", async (password) => {
  const folder = await newFolder();
  const authority = await startAuthority(`${folder}-tsa`);
  const logins = [];
  authority.answer = (query, response) => {
    logins.push(response.req.headers.authorization);
    return authority.reply(query);
  };
  const ledger = await open(folder, { checkpoints: { timestamp: authority.url.replace("//", `//ada:${password}@`) } });
  onTestFinished(() => ledger.close());
  await ledger.put("a", 1);
  await ledger.proof("a");
  expect(new Set(logins)).toEqual(new Set([`Basic ${btoa("ada:100%")}`]));
});

function withResolvers() {
  let resolve: (value: unknown) => void;
  const promise = new Promise((own) => {
    resolve = own;
  });
  return { promise, resolve };
}
