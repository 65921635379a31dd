/** Which credentials a program takes, and when it warns (docs/spec/connection.md §7). */
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { Keeper } from "../../src/tcp/keeper.js";
import { Source } from "../../src/tcp/source.js";
import { type ConnectionEvent, type Credentials, createCredentials } from "../../src/tcp.js";
import { catchWarnings, createAuthority, DAY_MS } from "./authority.js";

const { issue, authority } = createAuthority();
const stranger = createAuthority("stranger");

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date", "performance", "setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

async function keep(first: Credentials, isFixed = false) {
  const warnings = catchWarnings();
  const events: ConnectionEvent[] = [];
  let give = (): Credentials => first;
  const source = new Source(isFixed ? first : () => give());
  const keeper = new Keeper(source, await source.fetch(), (event) => events.push(event));
  onTestFinished(() => keeper.stop());
  const pass = () => vi.advanceTimersByTimeAsync(12_000);
  return {
    keeper,
    events,
    warnings,
    offer: (next: Credentials | typeof give) => {
      give = typeof next === "function" ? next : () => next;
      return pass();
    },
    /** The time of day jumps, as after a suspension. No timer notices that. */
    jump: (days: number) => {
      vi.setSystemTime(Date.now() + days * DAY_MS);
      return pass();
    },
  };
}

const good = issue("server");
test.each<[string, Credentials | (() => Credentials), RegExp]>([
  ["half a certificate", { ...good, certificate: good.certificate.slice(0, 300) }, /the certificate/],
  ["an empty file", new Uint8Array(), /private key/],
  ["a key without its certificate", { ...good, key: issue("server").key }, /belongs to another key/],
  ["another name", issue("other"), /names "other", but this program is "server"/],
  ["an expired certificate", issue("server", { fromMs: -2 * DAY_MS, forMs: -DAY_MS }), /has expired at/],
  ["a certificate for tomorrow", issue("server", { fromMs: DAY_MS }), /not valid before/],
  ["an unknown issuer", { ...stranger.issue("server"), authority }, /no trusted authority/],
  ["only new authorities", stranger.issue("server"), /Keep the old one beside the new one/],
  ["a function that throws", () => JSON.parse("{"), /has thrown/],
  ["a function that is async", (() => Promise.reject(new Error())) as never, /promise/],
])("%s is reported once and not taken, and a good renewal follows", async (_, bad, message) => {
  const first = issue("server");
  const { keeper, events, warnings, offer } = await keep(first);
  await offer(bad);
  expect(keeper.identity.peer.fingerprint).toBe(first.fingerprint);
  expect(warnings).toEqual([expect.stringMatching(message)]);
  expect(keeper.advice).toMatch(message);
  await offer(good);
  expect(keeper.advice).toBe("");
  expect(events).toMatchObject([
    { type: "not-renewed", error: { code: "bad-credentials" } },
    { type: "renewed", peer: { name: "server", fingerprint: good.fingerprint } },
  ]);
});

test("a state that lasts for a moment is neither taken nor reported", async () => {
  const first = { ...issue("server"), authority: authority + stranger.authority };
  const { keeper, events, offer } = await keep(first);
  for (const moment of [{ authority }, { key: good.key }]) {
    const states = [{ ...first, ...moment }];
    await offer(() => states.pop() ?? first);
  }
  expect([events, keeper.identity.authorities.length]).toEqual([[], 2]);
});

test.each(["alone", "beside the old one"])("a certificate for tomorrow is taken tomorrow, %s", async (place) => {
  const first = issue("server", { forMs: 100 * DAY_MS });
  const next = issue("server", { fromMs: DAY_MS, keyPair: first.keyPair });
  const { keeper, offer, jump } = await keep(first);
  await offer({ ...next, certificate: next.certificate + (place === "alone" ? "" : first.certificate) });
  expect(keeper.identity.endMs).toBe(first.endMs);
  await jump(1);
  expect(keeper.identity.endMs).toBe(next.endMs);
});

test("credentials that have expired give way to those of another authority", async () => {
  const { keeper, offer, jump } = await keep(issue("server", { forMs: DAY_MS }));
  const next = stranger.issue("server");
  await offer(next);
  await jump(2);
  expect(keeper.identity.peer.fingerprint).toBe(next.fingerprint);
});

test("a program warns daily in the last 30 days, and stops after a renewal", async () => {
  const { events, warnings, offer, jump } = await keep(issue("daily"));
  await jump(334);
  expect(events).toEqual([]);
  for (const days of [2, 0.5, 0.5, 30]) await jump(days);
  expect(events).toMatchObject(
    Array(3).fill({ type: "expiring", peer: { name: "daily" }, error: { code: "expiring" } }),
  );
  expect(warnings.map((warning) => /"daily", (expires|has expired) at 2/.exec(warning)?.[1])).toEqual([
    "expires",
    "expires",
    "has expired",
  ]);
  await offer(issue("daily"));
  await jump(2);
  expect(events.slice(3)).toMatchObject([{ type: "renewed" }]);
});

test("a short certificate warns in its last fifth, and one given as text asks for a restart", async () => {
  const { warnings, jump } = await keep(issue("short", { forMs: 10 * DAY_MS }), true);
  await jump(7.9);
  expect(warnings).toEqual([]);
  await jump(0.2);
  expect(warnings).toEqual([expect.stringContaining("restart it")]);
});

test("the end of an authority is reported, unless the program no longer needs it", async () => {
  const ending = createAuthority("ending", { forMs: 100 * DAY_MS });
  const both = authority + ending.authority;
  const { warnings, offer, jump } = await keep({ ...ending.issue("server"), authority: both });
  await jump(90);
  await offer({ ...issue("server"), authority: both });
  await jump(20);
  expect(warnings).toEqual([expect.stringContaining('the authority "ending" expires')]);
});

test("what createCredentials makes is valid for centuries", async () => {
  const { server } = createCredentials("server");
  vi.setSystemTime(Date.now() + 500 * 365 * DAY_MS);
  const { keeper, events } = await keep(server);
  expect([events, keeper.identity.issuer?.isCa]).toEqual([[], true]);
});
