/** Nodes of two releases, or with two versions of an application, in one service. */
import { json, map, type Reader, rawBytes, type Transaction, u64, utf8Text } from "@sealane/kv";
import { type App, defineApp, everyone, migration, read, write } from "@sealane/node/core";
import { fromUtf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { Cluster, type ClusterOptions, type SimulatedNode } from "../src/cluster.js";
import { simulate } from "../src/index.js";
import { registersSubject } from "../src/registers.js";

/** A release that knows only the first formats. */
const PREVIOUS = { release: { name: "0.1.0", formats: 1 } };
const NEWEST = 5;
const upgradeAfterMs = 5_000;

function service(options: Omit<ClusterOptions, "seed">) {
  const cluster = new Cluster({ seed: 1, upgradeAfterMs, ...options });
  const first = cluster.found();
  for (const _ of [1, 2]) cluster.join(first);
  return cluster;
}

/**
 * Makes the node at this place start again with the other program, and waits until the primary
 * knows.
 */
function change(cluster: Cluster, place: number): void {
  cluster.inject({ kind: "upgrade", node: place });
  cluster.until(() => {
    const node = cluster.places[place];
    const release = cluster.primary?.upgrade?.nodes.find(({ id }) => id === node?.id)?.release;
    const { app, release: installed } = node?.config ?? {};
    return release?.formats === installed?.formats && release?.migrations === app?.migrations.length;
  });
}

const runs = ({ config }: SimulatedNode) => config.release?.formats;

describe("new formats", () => {
  it("are used when all nodes have known them for long enough, and then nobody can go back", () => {
    const cluster = service({ before: PREVIOUS });
    for (const place of [0, 1, 2]) if (runs(cluster.places[place] as SimulatedNode) === NEWEST) change(cluster, place);
    change(cluster, 1);
    change(cluster, 2);
    cluster.run(4 * upgradeAfterMs);
    expect(cluster.primary?.upgrade).toMatchObject({
      formats: 1,
      next: { formats: NEWEST, waitsFor: [cluster.places[0]?.id] },
    });
    change(cluster, 2); // back
    expect(cluster.places.map(runs)).toEqual([1, NEWEST, 1]);
    change(cluster, 0);
    change(cluster, 2);
    cluster.run(upgradeAfterMs / 2);
    expect(cluster.primary?.upgrade?.formats).toBe(1);
    cluster.until(() => cluster.places.every((node) => node.upgrade?.formats === NEWEST));
    change(cluster, 1);
    expect(cluster.places.map(runs)).toEqual([NEWEST, NEWEST, NEWEST]);
  });

  it("wait for a node that goes back at the last moment", () => {
    const cluster = service({ before: PREVIOUS });
    cluster.upgradeAll();
    cluster.until(() => cluster.primary?.upgrade?.next?.inMs === 0);
    change(
      cluster,
      cluster.places.findIndex((node) => node !== cluster.primary),
    );
    cluster.run(4 * upgradeAfterMs);
    expect(cluster.places.map(({ upgrade }) => upgrade?.formats)).toEqual([1, 1, 1]);
  });

  it("wait for a node that is down", () => {
    const cluster = service({ before: PREVIOUS });
    cluster.upgradeAll();
    cluster.until(() => cluster.places.every(({ isUp }) => isUp) && cluster.primary !== undefined);
    const [down] = cluster.places.filter((node) => node !== cluster.primary);
    down?.kill();
    cluster.run(4 * upgradeAfterMs);
    expect(cluster.primary?.upgrade).toMatchObject({ formats: 1, next: { waitsFor: [down?.id] } });
    down?.restart(cluster.nowMs);
    cluster.until(() => cluster.isUpgraded);
  });
});

const Note = { old: json((value) => value as string), current: json((value) => value as { readonly text: string }) };
const oldNotes = map("notes", { key: utf8Text, value: Note.old });
const notes = map("notes", { key: utf8Text, value: Note.current });

function noteApp(put: (tx: Transaction, text: string) => void, show: (state: Reader) => unknown): App {
  return defineApp({
    name: "notes",
    endpoints: {
      "PUT /notes/:text": write({ allow: everyone, handler: (tx, { params }) => put(tx, params.text) }),
      "GET /notes/:text": read({ allow: everyone, handler: show }),
    },
  });
}
/** A note with this text makes more of them than one transaction migrates. */
const MANY = "many";
const version1 = noteApp(
  (tx, text) => {
    tx.map(oldNotes).put(text, text);
    if (text === MANY) for (let number = 0; number < 1_500; number++) tx.map(oldNotes).put(`${number}`, text);
  },
  (state) => state.map(oldNotes).get("a"),
);
const version2 = (each: (text: string) => string): App => ({
  ...noteApp(
    (tx, text) => tx.map(notes).put(text, { text }),
    (state) => state.map(notes).get("a"),
  ),
  migrations: [
    migration("make room for more than a text", {
      map: oldNotes,
      each: (tx, key, text) => tx.map(notes).put(key, { text: each(text) }),
    }),
    migration("add a note", (tx) => tx.map(notes).put("new", { text: "new" })),
  ],
});

describe("migrations", () => {
  const ask = (cluster: Cluster, node: SimulatedNode, method: string, path: string) => {
    const { status, body } = cluster.ask(node, { method, path }) ?? {};
    return { status, body: body && JSON.parse(fromUtf8(body)) };
  };

  it("run once, on the first node with the new application that leads, in as many transactions as needed", () => {
    const cluster = service({ app: version2((text) => `${text}!`), before: { app: version1 } });
    for (const [place, { config }] of cluster.places.entries()) if (config.app !== version1) change(cluster, place);
    const [first, second, third] = cluster.places as [SimulatedNode, SimulatedNode, SimulatedNode];
    cluster.until(() => ask(cluster, first, "PUT", "/notes/a").status === 200);
    ask(cluster, first, "PUT", `/notes/${MANY}`);
    change(
      cluster,
      cluster.places.findIndex((node) => node !== cluster.primary),
    );
    expect(ask(cluster, first, "GET", "/notes/a").body).toBe("a");
    cluster.upgradeAll();
    cluster.until(() => cluster.isUpgraded);
    for (const node of [first, second, third]) {
      cluster.until(() => ask(cluster, node, "GET", "/notes/a").status === 200);
      expect(ask(cluster, node, "GET", "/notes/a").body).toEqual({ text: "a!" });
    }
    first.kill();
    first.restart(cluster.nowMs);
    cluster.run(10_000);
    expect(ask(cluster, second, "GET", "/notes/a").body).toEqual({ text: "a!" });
  });

  it("that fail leave the data as it is, and a node with the earlier application takes over", () => {
    const fails = version2(() => {
      throw new Error("a text is missing");
    });
    const cluster = service({ app: fails, before: { app: version1 } });
    for (const [place, { config }] of cluster.places.entries()) if (config.app !== version1) change(cluster, place);
    const [first] = cluster.places as [SimulatedNode];
    cluster.until(() => ask(cluster, first, "PUT", "/notes/a").status === 200);
    change(cluster, 0);
    change(cluster, 1);
    for (const place of [0, 1, 2]) {
      if (cluster.places[place] !== cluster.primary) continue;
      cluster.inject({ kind: "restart", node: place });
    }
    cluster.run(5_000);
    cluster.until(() => ask(cluster, first, "GET", "/notes/a").status === 200);
    expect(ask(cluster, first, "GET", "/notes/a").body).toBe("a");
    expect(cluster.primary?.config.app.migrations).toEqual([]);
  });
});

describe("under faults", () => {
  const subject = registersSubject();

  it.each([1, 2])("a service works while nodes get a new release, with seed %i", (seed) => {
    const report = simulate({ seed, subject, before: PREVIOUS, upgradeAfterMs, durationMs: 15_000 });
    expect(report.violation).toBeUndefined();
    expect(report.reached.get("upgrade")).toBeGreaterThan(0);
  });

  it("nothing counts as lost when all nodes start again just before the end", () => {
    const costs = { writeMs: 1, entryMs: 1, kibMs: 0.1 };
    const report = simulate({ seed: 1, subject: registersSubject(), before: {}, costs, durationMs: 5_000 });
    expect(report.violation).toBeUndefined();
  });

  it.each([1, 2])("each entry is migrated once while nodes get a new application, with seed %i", (seed) => {
    const registers = map("registers", { key: utf8Text, value: rawBytes });
    const migrated = map("migrated", { key: utf8Text, value: u64 });
    const each = (tx: Transaction, key: string): void => {
      tx.map(migrated).put(key, (tx.map(migrated).get(key) ?? 0) + 1);
    };
    const app = { ...subject.app, migrations: [migration("count the registers", { map: registers, each })] };
    const report = simulate({
      subject: {
        ...subject,
        app,
        judge(committed, operations) {
          subject.judge?.(committed, operations);
          const times = [...committed.map(migrated).entries()].map(([, count]) => count);
          if (times.some((count) => count !== 1)) throw new Error(`entries were migrated ${times} times`);
        },
      },
      ...{ seed, before: { app: subject.app }, durationMs: 15_000 },
    });
    expect(report.violation).toBeUndefined();
    expect(report.reached.get("upgrade")).toBeGreaterThan(0);
  });
});
