/** Linearizable reads, and transfers of the primary's role, on whole nodes. */
import { fromUtf8, utf8 } from "@sealane/wire";
import { parseJson } from "@sealane/wire/api";
import { describe, expect, it } from "vitest";
import type { Cluster, SimulatedNode } from "../src/cluster.js";
import { ask, put, readFrom, startCluster } from "./support.js";

const get = (cluster: Cluster, node: SimulatedNode, query = "") => ask(cluster, node, "GET", `/records/k${query}`).body;

it("a watch ends at a node that is cut off, because it would miss everything", () => {
  const { cluster, nodes } = startCluster(6);
  const [first, second, third] = nodes;
  const next = third.committed + 1;
  const watch = () => ask(cluster, third, "GET", `/records/k/history?watch=true&from=${next}`);
  expect(watch()).toMatchObject({ status: 200, body: { changes: [], next } });
  for (const other of [first, second]) cluster.network.cut(third.id, other.id, "both");
  cluster.until(() => third.state(cluster.nowMs)?.primary === null);
  expect(watch()).toMatchObject({ status: 503, body: { error: { code: "no-quorum", retryable: true } } });
});

it("a node that is behind refuses no position that the service has", () => {
  const { cluster, nodes } = startCluster(6);
  const [first, , third] = nodes;
  cluster.network.cut(first.id, third.id, "both");
  const [seen, later] = [1, 2].map((value) => ask(cluster, first, "PUT", "/records/k", { value }).body?.txId);
  const starts = [`after=${seen}`, `from=${first.committed - 1}`];
  const watch = (start: string) => ask(cluster, third, "GET", `/records/k/history?watch=true&${start}`).body;
  for (const start of starts) expect(watch(start)).toMatchObject({ error: { retryable: true } });
  cluster.network.heal();
  cluster.until(() => third.committed === first.committed && third.state(cluster.nowMs)?.primary !== null);
  for (const start of starts) expect(watch(start)).toMatchObject({ changes: [{ txId: later }] });
  for (const start of ["after=2.1000", "from=1000"])
    expect(watch(start)).toMatchObject({ error: { code: "conflict" } });
});

describe("a read", () => {
  it("sees every earlier write, whichever nodes handle the two requests", () => {
    const { cluster, nodes } = startCluster(1);
    for (let value = 1; value <= 6; value++) {
      const [writer, reader] = [nodes[value % 3], nodes[(value * 2 + 1) % 3]] as [SimulatedNode, SimulatedNode];
      expect(put(cluster, writer, "k", value)).toBe(200);
      expect(get(cluster, reader)).toMatchObject({ value });
    }
  });

  it("gets no old value from a former primary that does not know about the new one", () => {
    const { cluster, nodes } = startCluster(2);
    const [old, second, third] = nodes;
    put(cluster, old, "k", 1);
    cluster.run(300);
    for (const peer of [second, third]) cluster.network.cut(old.id, peer.id);
    old.pause(); // so that the old primary does not notice that it is disconnected
    cluster.until(() => [second, third].some(({ role }) => role === "primary"));
    const primary = second.role === "primary" ? second : third;
    expect(put(cluster, primary, "k", 2)).toBe(200);
    old.resume();
    expect(get(cluster, old, "?consistency=serializable")).toMatchObject({ value: 1 });
    expect(get(cluster, old)).toMatchObject({ error: { retryable: true } });
    // A write of the same value changes nothing, so it is a read too.
    expect(ask(cluster, old, "PUT", "/records/k", { value: 1 }).body).toMatchObject({ error: { retryable: true } });
    cluster.network.heal();
    cluster.until(() => old.state(cluster.nowMs)?.primary === primary.id);
    expect(get(cluster, old)).toMatchObject({ value: 2 });
  });

  it("needs a quorum, unless it is serializable", () => {
    const { cluster, nodes } = startCluster(3);
    const [first, second, third] = nodes;
    put(cluster, first, "k", 1);
    cluster.run(300);
    for (const node of [second, third]) node.kill();
    expect(get(cluster, first)).toMatchObject({ error: { retryable: true } });
    expect(get(cluster, first, "?consistency=serializable")).toMatchObject({ value: 1 });
  });

  it("accepts only the known names of consistency levels", () => {
    const { cluster, nodes } = startCluster(4);
    put(cluster, nodes[0], "k", 1);
    expect(get(cluster, nodes[1], "?consistency=linearizable")).toMatchObject({ value: 1 });
    for (const node of nodes) {
      expect(get(cluster, node, "?consistency=strong")).toMatchObject({ error: { code: "malformed" } });
    }
  });

  it("writes nothing to the ledger of an idle service, one after the other or all at once", () => {
    const { cluster, nodes } = startCluster(5);
    const [first, second] = nodes;
    put(cluster, first, "k", 1);
    cluster.run(1_000);
    const entries = () => nodes.map((node) => node.state(cluster.nowMs)?.lastSeqno);
    const before = entries();
    for (let count = 0; count < 100; count++) {
      expect(get(cluster, count % 2 === 0 ? first : second)).toMatchObject({ value: 1 });
    }
    expect(entries()).toEqual(before);
    let answered = 0;
    for (let client = 0; client < 100; client++) {
      first.request({ method: "GET", path: "/records/k" }, cluster.nowMs, ({ status }) => {
        if (status === 200) answered += 1;
      });
    }
    cluster.until(() => answered === 100);
    expect(entries()).toEqual(before);
  });
});

describe("a question about the past", () => {
  const PATHS = ["/tx?limit=1000", "/records/k/history?limit=1000", "/changes?limit=1000"] as const;
  const write = (cluster: Cluster, node: SimulatedNode, value: number): string => {
    const { status, body } = ask(cluster, node, "PUT", "/records/k", { value });
    expect(status).toBe(200);
    return `"txId":"${body?.txId}"`;
  };
  const past = (cluster: Cluster, node: SimulatedNode, path: string): string =>
    JSON.stringify(ask(cluster, node, "GET", path).body);

  it("shows every earlier write, whichever nodes handle the two requests", () => {
    const { cluster, nodes } = startCluster(11);
    let value = 0;
    for (const path of PATHS) {
      for (const writer of nodes) {
        for (const reader of nodes) {
          const written = write(cluster, writer, ++value);
          expect(past(cluster, reader, path)).toContain(written);
        }
      }
    }
  });

  it("waits until a backup that was cut off has caught up", () => {
    const { cluster, nodes } = startCluster(12);
    const [first, , third] = nodes;
    cluster.network.cut(first.id, third.id);
    const written = Array.from({ length: 3 }, (_, value) => write(cluster, first, value));
    expect(past(cluster, third, `${PATHS[1]}&consistency=serializable`)).not.toContain(written[0]);
    cluster.network.heal();
    const answer = past(cluster, third, PATHS[1]);
    for (const each of written) expect(answer).toContain(each);
  });

  it("needs a quorum, unless it says where to end or is serializable", () => {
    for (const survivor of [0, 1] as const) {
      const { cluster, nodes } = startCluster(13);
      const written = write(cluster, nodes[0], 1);
      cluster.run(300);
      const { committed } = nodes[survivor];
      for (const node of nodes) if (node !== nodes[survivor]) node.kill();
      for (const path of PATHS) {
        expect(ask(cluster, nodes[survivor], "GET", path)).toMatchObject({ body: { error: { retryable: true } } });
        expect(past(cluster, nodes[survivor], `${path}&to=${committed}`)).toContain(written);
        expect(past(cluster, nodes[survivor], `${path}&consistency=serializable`)).toContain(written);
      }
      expect(past(cluster, nodes[survivor], "/tx")).toContain("?consistency=serializable");
    }
  });

  it("gets no old answer from a former primary that does not know about the new one", () => {
    const { cluster, nodes } = startCluster(14);
    const [old, second, third] = nodes;
    for (const peer of [second, third]) cluster.network.cut(old.id, peer.id);
    old.pause();
    cluster.until(() => [second, third].some(({ role }) => role === "primary"));
    const written = write(cluster, second, 2);
    old.resume();
    for (const path of PATHS) {
      expect(ask(cluster, old, "GET", path)).toMatchObject({ status: 503, body: { error: { retryable: true } } });
    }
    cluster.network.heal();
    cluster.until(() => old.state(cluster.nowMs)?.primary != null && old.role === "backup");
    for (const path of PATHS) expect(past(cluster, old, path)).toContain(written);
  });

  it("waits at the backups while the primary changes, also at the one that becomes primary", () => {
    const { cluster, nodes } = startCluster(15, 3, { commitTimeoutMs: 20_000 });
    const [first, second, third] = nodes;
    const written = write(cluster, second, 1);
    first.kill();
    cluster.run(400); // From now on the backups keep requests back.
    const answers: string[] = [];
    for (const node of [second, third]) {
      const request = { method: "GET", path: PATHS[1] };
      node.request(request, cluster.nowMs, ({ body }) => answers.push(fromUtf8(body)));
    }
    cluster.until(() => answers.length === 2);
    for (const answer of answers) expect(answer).toContain(written);
  });

  it("is answered with the next primary if the first fails before it has answered the backup", () => {
    const { cluster, nodes } = startCluster(16);
    const [first, second] = nodes;
    const written = write(cluster, second, 1);
    let answer: unknown;
    second.request({ method: "GET", path: PATHS[1] }, cluster.nowMs, ({ status, body }) => {
      answer = [status, fromUtf8(body)];
    });
    first.kill();
    cluster.until(() => answer !== undefined);
    expect(answer).toEqual([200, expect.stringContaining(written)]);
    expect([first.id, null]).not.toContain(second.state(cluster.nowMs)?.primary);
  });
});

describe("a transfer of the primary's role", () => {
  const view = (cluster: Cluster, node: SimulatedNode) => node.state(cluster.nowMs)?.view ?? 0;

  it("makes the given node the primary at once, and loses no running write", () => {
    const { cluster, nodes } = startCluster(6);
    const [first, second] = nodes;
    const answers: number[] = [];
    for (let key = 0; key < 20; key++) {
      const request = { method: "PUT", path: `/records/k${key}`, body: utf8('{"value":1}') };
      first.request(request, cluster.nowMs, ({ status }) => answers.push(status));
    }
    const ballot = cluster.transferBallot(second.id, view(cluster, first));
    expect(cluster.ask(second, ballot)?.status).toBe(200); // the backup forwards the ballot
    cluster.until(() => second.role === "primary", 1_000);
    cluster.until(() => answers.length === 20);
    expect(answers).toEqual(answers.map(() => 200));
    cluster.until(() => first.state(cluster.nowMs)?.primary === second.id);
    cluster.run(300);
    for (let key = 0; key < 20; key++) expect(readFrom(cluster, second, `k${key}`)).toBe(1);
  });

  it("needs a valid signature of a member", () => {
    const { cluster, nodes } = startCluster(7);
    const [first, second] = nodes;
    const ballot = cluster.transferBallot(second.id, view(cluster, first));
    const forged = parseJson(ballot.body ?? new Uint8Array()) as { action: object; signature: string };
    const change = (parts: object) => ({ ...ballot, body: utf8(JSON.stringify({ ...forged, ...parts })) });
    const other = change({ signature: `${forged.signature.startsWith("A") ? "B" : "A"}${forged.signature.slice(1)}` });
    const elsewhere = change({ action: { ...forged.action, nodeId: nodes[2].id } });
    for (const request of [other, elsewhere]) expect(cluster.ask(first, request)?.status).toBe(403);
    cluster.run(1_000);
    expect(first.role).toBe("primary");
  });

  it("needs a ballot for the current view, so that nobody can repeat an old ballot", () => {
    const { cluster, nodes } = startCluster(8);
    const [first, second] = nodes;
    const there = cluster.transferBallot(second.id, view(cluster, first));
    cluster.ask(first, there);
    cluster.until(() => second.role === "primary");
    cluster.run(500);
    expect(cluster.ask(second, there)?.status).toBe(200); // the node is the primary already
    cluster.ask(second, cluster.transferBallot(first.id, view(cluster, second)));
    cluster.until(() => first.role === "primary");
    cluster.run(500);
    expect(cluster.ask(first, there)?.status).toBe(409);
    expect(first.role).toBe("primary");
  });

  it("is refused for a retired node and for an unknown node", () => {
    const { cluster, nodes } = startCluster(9);
    const [first, , third] = nodes;
    cluster.remove(third, first);
    const current = view(cluster, first);
    expect(cluster.ask(first, cluster.transferBallot(third.id, current))?.status).toBe(409);
    const stranger = third.id.replace(/^./, (digit) => (digit === "0" ? "1" : "0")) as typeof third.id;
    expect(cluster.ask(first, cluster.transferBallot(stranger, current))?.status).toBe(404);
  });

  it("ends after an election timeout when the node does not answer, and blocks writes until then", () => {
    const { cluster, nodes } = startCluster(10);
    const [first, second] = nodes;
    second.kill();
    expect(cluster.ask(first, cluster.transferBallot(second.id, view(cluster, first)))?.status).toBe(200);
    const refused = { error: { code: "overloaded" } };
    expect(ask(cluster, first, "PUT", "/records/k", { value: 1 }).body).toMatchObject(refused);
    cluster.run(6_000);
    expect(first.role).toBe("primary");
    expect(put(cluster, first, "k", 2)).toBe(200);
  });
});
