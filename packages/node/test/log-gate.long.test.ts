/**
 * Without the right key, no route of a new service gives an event, a caller or a user, or takes a
 * write. The routes come from the table of rights and from the application, so a new one is tried.
 */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { program } from "@sealane/test-support/programs";
import { utf8 } from "@sealane/wire";
import { describe, expect, onTestFinished, test } from "vitest";
import { logApp } from "../src/app/log/log-app.js";
import { recordsApp } from "../src/app/records-app.js";
import { HOST_ROUTES, type Right, SERVICE_ROUTES } from "../src/base/rights.js";
import { nameOf } from "../src/base/routing.js";
import {
  type Ask,
  addUser,
  agentFor,
  decide,
  keyOf,
  overHttp,
  overSession,
  type Question,
  shows,
} from "./log-world.js";
import { SessionClient } from "./session-client.js";
import { found, joined, joining, sharedByTests, type WatchedNode } from "./support.js";

const EVENT = "acme/0000000001";
/** The values, callers and users that the log has. */
const SECRETS = ["secret-value", "secret-caller", "secret-user", "secret-record"];
const OWNER = keyOf("secret-user");
const ROUTES: readonly (readonly [string, Right])[] = [
  ...Object.entries<Right>({ ...HOST_ROUTES, ...SERVICE_ROUTES }),
  ...logApp.routes.map((route) => [nameOf(route), route.right] as const),
];
const BODIES: Readonly<Record<string, unknown>> = {
  "POST /tx": utf8('POST /events?prefix=acme%2F {"value":1}\nPOST /events {"value":1}\nPUT /records/a {"value":1}\n'),
  "POST /events": { value: 1 },
  "POST /records": { records: [["a", 2]] },
  "PUT /records/:key": { value: 1 },
};
const EXPORT = "proof=true&proofVersion=4&since=1970-01-01T00:00:00Z&until=2999-01-01T00:00:00Z";
/** What a route is asked with, besides nothing. */
const QUERIES: Readonly<Record<string, readonly string[]>> = {
  "POST /events": ["prefix=acme%2F"],
  "GET /events": ["prefix=acme%2F", "caller=secret-caller", "tag=paid"],
  "GET /events/own/:txId": ["prefix=acme%2F"],
  "GET /changes": ["prefix=acme%2F", "from=1&to=30", EXPORT],
  "GET /records/:key/history": ["proof=true"],
  "GET /node/maps/:map/history": [`key=${encodeURIComponent(EVENT)}`],
};

const FOR_EVERY_KEY = /^GET \/node\/(network|time|backup|checkpoints)/;
/** This service has no attestation, no time stamps and no backup. */
const ABSENT = /attestation|remedies|checkpoints\/|backup/;

const world = sharedByTests(async () => {
  const primary = await found({ public: false, snapshotEvery: 10 });
  await addUser(primary, "secret-user");
  await addUser(primary, "revoked");
  await addUser(primary, "neighbour", "log:acm", "log:acme2", "log:acme/eu");
  const ask = overHttp(primary.node);
  const headers = { ...OWNER, "sealane-as": "secret-caller" };
  const body = { value: "secret-value", tags: ["paid"] };
  const { txId } = JSON.parse((await ask({ method: "POST", path: "/events?prefix=acme%2F", body, headers })).text);
  await ask({ method: "POST", path: "/events", body, headers });
  await ask({ method: "PUT", path: "/records/plain", body: { value: "secret-record" }, headers });
  expect((await ask({ method: "GET", path: "/events", headers: keyOf("revoked") })).status).toBe(200);
  await decide(primary, { type: "remove-user", userId: "revoked" });
  const nodes = {
    "the primary": primary,
    "a backup": await joined(primary, { app: logApp }),
    "a joiner without an application": await joined(primary, joining(primary, "beginning")),
    "a joiner that names the default application": await joined(primary, { app: recordsApp }),
  };
  return { primary, nodes, txId: txId as string };
});

function questionsFor(name: string, txId: string): Question[] {
  const [method = "", pattern = ""] = name.split(" ");
  const values = {
    ...{ txId: [txId], seqno: ["1"], name: ["snapshot_10_11.committed"] },
    ...{ key: [EVENT, "plain"], map: ["records", "public:sealane.gov.users"] },
  } as Record<string, string[]>;
  const [, parameter = ""] = /:(\w+)/.exec(pattern) ?? [];
  const paths = values[parameter]?.map((value) => pattern.replace(/:\w+/, encodeURIComponent(value))) ?? [pattern];
  const queries = ["", ...(QUERIES[name] ?? [])];
  const local = method === "GET" ? queries.map((query) => `${query}${query && "&"}consistency=serializable`) : [];
  const body = BODIES[name] ?? (method === "POST" || method === "PUT" ? {} : undefined);
  return paths.flatMap((path) =>
    [...queries, ...local].map((query) => ({ method, path: query ? `${path}?${query}` : path, body })),
  );
}

async function waysTo({ node }: WatchedNode): Promise<Record<string, Ask>> {
  const agent = agentFor(node);
  onTestFinished(() => agent.close());
  return { HTTP: overHttp(node, agent), session: overSession(await SessionClient.open(node)) };
}

const STRANGERS = {
  "no key": {},
  "no key, but a name": { "sealane-as": "secret-user" },
  "a revoked key": keyOf("revoked"),
  "a key for other logs": keyOf("neighbour"),
  "such a key, with roles in its name": { ...keyOf("neighbour"), "sealane-as": "eve,read,append,log%3Aacme" },
};

describe.each([
  "the primary",
  "a backup",
  "a joiner without an application",
  "a joiner that names the default application",
] as const)("%s", (which) => {
  test.each(Object.entries(STRANGERS))("gives nothing and takes nothing with %s", async (_, headers) => {
    const { primary, nodes, txId } = world();
    const data = async () => (await overHttp(primary.node)({ method: "GET", path: "/changes", headers: OWNER })).text;
    const changesIn = (text: string): unknown => JSON.parse(text).transactions;
    const before = changesIn(await data());
    const hasKey = Object.values(headers).includes(keyOf("neighbour")["x-api-key"] ?? "");
    for (const [way, ask] of Object.entries(await waysTo(nodes[which]))) {
      for (const [name, { sender }] of ROUTES) {
        for (const question of questionsFor(name, txId)) {
          const { status, text } = await ask({ ...question, headers });
          const what = `${question.method} ${question.path} over ${way}: ${text}`;
          expect(
            SECRETS.filter((secret) => shows(text, secret)),
            what,
          ).toEqual([]);
          const isOpen = sender === "anybody" || (hasKey && FOR_EVERY_KEY.test(name));
          // A backup sends the requests of nodes to the primary.
          if (!isOpen && status !== 307) expect(status, what).toBeGreaterThanOrEqual(400);
          // Each call in it is refused, and then the whole is malformed.
          const isGathered = hasKey && name === "POST /tx";
          if (!isOpen && !isGathered && ["user", "inspector"].includes(sender))
            expect(status, what).toBe(hasKey ? 403 : 401);
        }
      }
    }
    expect(changesIn(await data())).toEqual(before);
  });

  test("shows every secret to a key without limits, so the questions above are good ones", async () => {
    const { nodes, txId } = world();
    const { HTTP: ask } = await waysTo(nodes[which]);
    let all = "";
    for (const [name, { sender }] of ROUTES.filter(([name]) => name.startsWith("GET "))) {
      if (!["user", "inspector"].includes(sender) || ABSENT.test(name)) continue;
      const answers = [];
      for (const question of questionsFor(name, txId)) answers.push(await ask?.({ ...question, headers: OWNER }));
      expect(
        answers.map((answer) => answer?.status),
        `${name}: ${answers[0]?.text}`,
      ).toContain(200);
      all += answers.map((answer) => answer?.text).join();
    }
    expect(SECRETS.filter((secret) => shows(all, secret))).toEqual(SECRETS);
  });
});

test("curl without a key passes the probe of health, and learns what it lacks for the events", async () => {
  const { node, dir } = world().primary;
  const curl = async (path: string) =>
    (await promisify(execFile)(program("curl"), ["-s", "--cacert", join(dir, "service.pem"), node.apiUrl + path]))
      .stdout;
  expect(JSON.parse(await curl("/health"))).toEqual({ status: "ok" });
  expect(JSON.parse(await curl("/events")).error).toMatchObject({ code: "unauthenticated" });
});
