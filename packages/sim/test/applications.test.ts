/** What an application gets from its node, on a cluster whose primary goes away. */

import { simulatedSuite } from "@sealane/crypto/simulated";
import { map, u64, utf8Text } from "@sealane/kv";
import {
  apiKey,
  clientCertificate,
  defineApp,
  everyone,
  expireAt,
  putUser,
  read,
  role,
  write,
} from "@sealane/node/core";
import { fieldsOf, hex, utf8 } from "@sealane/wire";
import { expect, it } from "vitest";
import type { Cluster, SimulatedNode } from "../src/cluster.js";
import { ask, startCluster } from "./support.js";

const EVERY_MS = 1_000;
const runs = map("runs", { key: u64, value: u64 });
const notes = map("notes", { key: utf8Text, value: utf8Text });
const API_KEY = "k".repeat(32);
/** Hashes are the same in every suite. */
const { sha256 } = simulatedSuite(() => new Uint8Array());

const app = defineApp({
  name: "notes",
  authenticate: [clientCertificate(), apiKey()],
  endpoints: {
    "GET /runs": read({ allow: role("reader"), handler: (state) => [...state.map(runs).entries()] }),
    "GET /notes": read({ allow: role("reader"), handler: (state) => [...state.map(notes).entries()] }),
    "POST /notes": write({
      allow: role("writer"),
      handler(tx, { random, now }) {
        const id = random.uuid();
        tx.map(notes).put(id, "hello");
        expireAt(tx, notes, id, now + 2_000);
        return { id };
      },
    }),
  },
  scheduled: {
    /** Counts how often it has run in each period. It also makes the only user. */
    count: {
      everyMs: EVERY_MS,
      run(tx, { now }) {
        const period = Math.floor(now / EVERY_MS);
        tx.map(runs).put(period, (tx.map(runs).get(period) ?? 0) + 1);
        const credentials = [{ type: "api-key" as const, digest: hex(sha256(utf8(API_KEY))) }];
        putUser(tx, "ada", { roles: ["reader", "writer"], credentials });
      },
    },
  },
});

const headers = { "x-api-key": API_KEY };

function get(cluster: Cluster, node: SimulatedNode, path: string): readonly unknown[] {
  return Object.values(fieldsOf(ask(cluster, node, "GET", path, undefined, headers).body));
}

it("a scheduled transaction runs once in each period, whichever node leads", () => {
  const { cluster, nodes } = startCluster(1, 3, { app });
  cluster.run(3 * EVERY_MS);
  cluster.primary?.kill();
  const [survivor] = nodes.filter((node) => node.isUp);
  if (survivor === undefined) throw new Error("only the primary is down");
  cluster.run(6 * EVERY_MS);
  const counted = get(cluster, survivor, "/runs") as [number, number][];
  expect(counted.length).toBeGreaterThanOrEqual(5);
  expect(counted.filter(([, count]) => count !== 1)).toEqual([]);
});

it("a backup passes on what a header proves, and redirects a client with a certificate", () => {
  const { cluster, nodes } = startCluster(2, 2, { app });
  cluster.run(2 * EVERY_MS);
  const [primary, backup] = nodes;
  for (const node of [primary, backup]) {
    expect(ask(cluster, node, "POST", "/notes", undefined, headers).status).toBe(200);
    expect(ask(cluster, node, "POST", "/notes").status).toBe(401);
    expect(ask(cluster, node, "POST", "/notes", undefined, { "x-api-key": "another" }).status).toBe(401);
  }
  const request = { method: "POST", path: "/notes", callerCertificate: new Uint8Array(1) };
  expect(cluster.ask(primary, request)?.status).toBe(401);
  expect(cluster.ask(backup, request)?.status).toBe(307);
});

it("an entry ends at its time, and a run repeats from its seed", () => {
  const run = (seed: number) => {
    const { cluster, nodes } = startCluster(seed, 2, { app });
    cluster.run(2 * EVERY_MS);
    const { body } = ask(cluster, nodes[0], "POST", "/notes", undefined, headers);
    cluster.run(1_000);
    const before = get(cluster, nodes[0], "/notes");
    cluster.run(1_500);
    return { id: body?.id, before, after: get(cluster, nodes[0], "/notes") };
  };
  const first = run(3);
  expect(first).toEqual({ id: expect.any(String), before: [[first.id, "hello"]], after: [] });
  expect(run(3)).toEqual(first);
  expect(run(4).id).not.toBe(first.id);
});

it("a node derives the indexes of a map again, from its ledger and from a snapshot", () => {
  const ships = map("ships", {
    key: utf8Text,
    value: utf8Text,
    indexes: { port: { key: utf8Text, of: (port) => port } },
  });
  const fleet = defineApp({
    name: "fleet",
    indexedMaps: [ships],
    endpoints: {
      "GET /ports/:port": read({
        allow: everyone,
        handler: (state, { params: { port } }) =>
          Array.from(state.map(ships).entriesBy("port", { prefix: [port] }), ([[, ship]]) => ship),
      }),
      "PUT /ships/:ship/:port": write({
        allow: everyone,
        handler: (tx, { params: { ship, port } }) => tx.map(ships).put(ship, port),
      }),
    },
  });
  const { cluster, nodes } = startCluster(5, 2, { app: fleet, snapshotEvery: 10 });
  const [first, second] = nodes;
  const shipsIn = (node: SimulatedNode) => ask(cluster, node, "GET", "/ports/kiel?consistency=serializable").body;
  expect(ask(cluster, first, "PUT", "/ships/vega/kiel").status).toBe(200);
  cluster.run(1_000);
  second.kill();
  expect([second.restart(cluster.nowMs), second.startsFromSnapshot]).toEqual(["up", 0]);
  for (let trip = 0; trip < 15; trip++) ask(cluster, first, "PUT", `/ships/deneb/${trip % 2 ? "kiel" : "rostock"}`);
  cluster.run(1_000);
  const third = cluster.join(first);
  expect(third.startsFromSnapshot).toBe(1);
  cluster.run(1_000);
  for (const node of [first, second, third]) expect(shipsIn(node)).toEqual(["vega"]);
});
