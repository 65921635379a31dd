/**
 * Draws tenants, options and ways to ask. Nothing that a tenant gets may name a key, a value or a
 * caller of another one, whether the call succeeds or fails.
 */
import { Proofs } from "@sealane/client";
import { json, map, utf8Text } from "@sealane/kv";
import { changes, defineApp, everyone, putUser, recordsApp, write } from "@sealane/node/app";
import { SeededRandom } from "@sealane/sim";
import { expect } from "vitest";
import { temporary, warnings } from "./support.js";

/** Two such values fill a page. No encoding has this character, so the search skips it quickly. */
const FILLER = "!".repeat(540_000);
const records = map("records", { key: utf8Text, value: json((value) => value) });

/** @param other - The prefix of a tenant whom a faulty endpoint serves to everybody. */
function appWith(other: string) {
  const prefixes = {
    "/passes": (prefix) => prefix,
    "/narrows": (prefix) => `${prefix}0`,
    "/ignores": () => "",
    "/fixed": () => other,
    "/cuts": (prefix) => prefix.slice(0, 1),
    "/trims": (prefix) => prefix.replace(/\/$/, ""),
  };
  const endpoints = Object.entries(prefixes).map(([path, prefixOf]) => [
    `GET ${path}`,
    changes({ allow: everyone, map: records, prefix: ({ query }) => prefixOf(query.prefix ?? "") }),
  ]);
  const own = defineApp({
    name: recordsApp.name,
    authenticate: [{ headers: ["user"], identify: ({ headers: { user } }) => user && { id: user, roles: [] } }],
    endpoints: {
      ...Object.fromEntries(endpoints),
      "GET /of/:name": changes({ allow: everyone, map: records, prefix: ({ params }) => `${params.name}/` }),
      "PUT /users/:id": write({
        allow: everyone,
        handler: (tx, { params: { id } }) => putUser(tx, id, { roles: [`role-${id}`], credentials: [] }),
      }),
    },
  });
  const { authenticate, headers } = own;
  const app = { ...recordsApp, authenticate, headers, routes: [...recordsApp.routes, ...own.routes] };
  return { app, paths: Object.keys(prefixes) };
}

/** The text itself, and whatever lies in it as base64 or hex, at any offset and depth. */
function* readings(text: string, depth = 3): Generator<string> {
  yield text;
  if (depth === 0) return;
  for (const [pattern, encoding, step] of [
    [/[\w+/-]{12,}/g, "base64", 4],
    [/[0-9a-f]{16,}/gi, "hex", 2],
  ] as const) {
    const runs = [...new Set(text.match(pattern))];
    const parts = runs.flatMap((run) =>
      Array.from({ length: step }, (_, at) => Buffer.from(run.slice(at), encoding).toString("latin1")),
    );
    if (parts.length > 0) yield* readings(parts.join("\n"), depth - 1);
  }
}

export const namesIn = (text: string, names: readonly string[]): string[] => {
  const all = [...readings(text)];
  return names.filter((name) => all.some((reading) => reading.includes(name)));
};

/** It shows bytes as text, and an error with its causes. */
function shown(value): string {
  if (value instanceof Uint8Array) return Buffer.from(value).toString("latin1");
  if (typeof value !== "object" || value === null) return String(value);
  return Object.getOwnPropertyNames(value)
    .map((name) => `${name} ${shown(value[name])}`)
    .join("\n");
}

/** Everything that a call gives, up to and with its error. */
async function outputOf(ask) {
  let text = "";
  try {
    const answer = await ask();
    for await (const part of Symbol.asyncIterator in answer ? answer : [answer]) text += shown(part);
    return { text, hasFailed: false };
  } catch (error) {
    return { text: text + shown(error), hasFailed: true };
  }
}

export async function tryTenants(seed: number, questions: number, options = {}): Promise<void> {
  const random = new SeededRandom(seed);
  const pick = (items) => items[random.below(items.length)];
  const word = () => Array.from({ length: 12 }, () => pick([..."ghijklmnopqrstuvwxyz"])).join("");
  // The name of the first tenant is the start of all others.
  const stem = word();
  const tenants = Array.from({ length: 2 + random.below(2) }, (_, index) => {
    const [mark, user, program, value] = [word(), word(), word(), word()];
    const name = index === 0 ? stem : `${stem}-${mark}`;
    return { name, prefix: `${name}/`, user, program, value, secrets: [mark, user, program, value], keys: [] };
  });
  const { app, paths } = appWith(tenants.at(-1).prefix);
  const heard = warnings();
  const ledger = await temporary({ app, gather: true, ...options });
  for (const { user } of tenants) await ledger.call("PUT /users/:id", { params: { id: user } });
  for (let round = 0; round < 4; round++) {
    // Calls without a caller share an entry. The values of one tenant fill the first page.
    const who = (tenant) => [{ as: tenant.program }, {}, { headers: { user: tenant.user } }][round % 3];
    await Promise.all(
      tenants.map(async (tenant, index) => {
        const { prefix, value } = tenant;
        const filler = round < 2 && index === 1 ? FILLER : "";
        tenant.keys.push((await ledger.append({ value, filler }, { prefix, ...who(tenant) })).key);
      }),
    );
    await ledger.putMany(tenants.map(({ prefix, value }) => [`${prefix}note`, { value, round }]));
  }
  const proofs = new Proofs(ledger);
  const until = await proofs.endOfPeriod();
  const [since, at] = [new Date(0), new Date(until.getTime() - 1)];

  for (let count = 0; count < questions; count++) {
    const tenant = pick(tenants);
    const others = tenants.filter((each) => each !== tenant);
    const { prefix: own, name } = tenant;
    // A slip drops the slash. Calls for logs must refuse that.
    const prefix = pick([own, own, own, name]);
    const scope = pick([
      { prefix },
      { prefix, endpoint: "/node/maps/records/changes" },
      { prefix, endpoint: "/node/maps/records/changes?codecs=true" },
      { prefix: own, endpoint: pick(paths) },
      { prefix: own, endpoint: pick(paths) },
      { endpoint: `/of/${name}` },
    ]);
    const flags = { record: random.chance(0.3), callers: random.chance(0.5) };
    const key = pick([...tenant.keys, `${own}note`, `${own}absent`]);
    const after = pick([undefined, undefined, tenant.keys[0]]);
    const caller = pick([undefined, undefined, tenant.user, tenant.program]);
    const ways = {
      report: () => ledger.report({ ...scope, ...flags, to: until }),
      pages: () => proofs.pages({ ...scope, record: flags.record, since, until }),
      state: () => proofs.state({ ...scope, at }),
      proof: () => ledger.proof(key, { ...flags, at: pick([undefined, at]) }),
      history: () => ledger.history(key),
      events: () => ledger.events({ prefix, after, caller, newestFirst: flags.record }),
      changes: () => ledger.changes({ prefix: own }),
      list: () => ledger.list({ prefix: own }),
    };
    const way = pick(["report", "report", "report", ...Object.keys(ways)]);
    const { text, hasFailed } = await outputOf(ways[way]);
    const asked = `seed ${seed}, question ${count}: ${way} ${JSON.stringify({ ...scope, ...flags })}`;
    const secrets = others.flatMap((each) => [...each.secrets, `${each.name}/`]);
    expect(namesIn(text + heard.splice(0).join(), secrets), asked).toEqual([]);
    // A refusal of everything would leak nothing either.
    const isRight =
      prefix === own &&
      [undefined, "/passes", `/of/${name}`].includes(scope.endpoint) &&
      !(way === "report" && flags.callers);
    if (isRight) expect(hasFailed, `${asked}: ${text.slice(-2_000)}`).toBe(false);
    if (isRight && ["report", "pages", "state", "changes", "list"].includes(way))
      expect(text.includes(tenant.value), asked).toBe(true);
  }
}
