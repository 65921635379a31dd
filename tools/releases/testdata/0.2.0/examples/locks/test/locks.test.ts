/** Several processes want one lock, in a real service and under simulated faults. */
import { once } from "node:events";
import { connect } from "@sealane/client";
import { startCluster } from "@sealane/node/testing";
import { Refused, type Subject } from "@sealane/sim";
import { simulationTest } from "@sealane/sim/vitest";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Held, type Locks, lead, locksApp, withLock } from "../src/index.js";

let cluster: Awaited<ReturnType<typeof startCluster>>;
let locks: Locks;
beforeAll(async () => {
  cluster = await startCluster({ app: locksApp, nodes: 1 });
  locks = connect<typeof locksApp>(cluster);
});
afterAll(() => cluster?.stop());

test("only one process works at a time, and tokens rise", async () => {
  let working = 0;
  const tokens: number[] = [];
  const work = async ({ token }: Held): Promise<void> => {
    expect(++working).toBe(1);
    tokens.push(token);
    await locks.call("GET /locks/:name", { params: { name: "report" } });
    working--;
  };
  await Promise.all([1, 2, 3].map(() => withLock(locks, "report", work)));
  expect(tokens).toEqual([...tokens].sort((a, b) => a - b));
  expect(new Set(tokens).size).toBe(3);
});

test("a process learns that it has lost its lock", async () => {
  const params = { name: "stolen" };
  await withLock(
    locks,
    params.name,
    async ({ signal }) => {
      const wish = { holder: "thief", forMs: 600_000 };
      let { holder } = await locks.call("PUT /locks/:name", { params, body: wish });
      // The process may keep its lock between the thief's requests.
      while (holder !== wish.holder) {
        await locks.call("DELETE /locks/:name", { params, query: { holder } });
        ({ holder } = await locks.call("PUT /locks/:name", { params, body: wish }));
      }
      if (!signal.aborted) await once(signal, "abort");
    },
    { forMs: 1_000 },
  );
  expect(await locks.call("GET /locks/:name", { params })).toMatchObject({ holder: "thief" });
});

test("the next process leads when the leader ends", async () => {
  const leaders: string[] = [];
  const candidate = async (name: string): Promise<void> => {
    const end = new AbortController();
    await lead(
      locks,
      "leader",
      async () => {
        leaders.push(name);
        end.abort();
      },
      { signal: end.signal },
    );
  };
  await Promise.all(["ada", "grace"].map(candidate));
  expect(leaders.sort()).toEqual(["ada", "grace"]);
});

interface Take {
  readonly name: string;
  readonly holder: string;
}

const subject: Subject<Take, number> = {
  app: locksApp,
  workload: () => ({
    next: (random, client) => ({ name: random.pick(["a", "b"]), holder: `client ${client}` }),
    *run({ name, holder }) {
      const { body } = yield { method: "PUT", path: `/locks/${name}`, body: { holder, forMs: 1_000 } };
      if (body.holder !== holder) throw new Refused("another client holds the lock");
      return Number(body.token);
    },
  }),
  /** This must hold even when the clocks of the nodes are wrong. */
  judge(_committed, operations) {
    const owners = new Map<number, string>();
    const highest = new Map<string, number>();
    const taken = operations.flatMap(({ input, outcome, returnedAt, invokedAt }) =>
      outcome.type === "ok" ? [{ ...input, token: outcome.output, returnedAt, invokedAt }] : [],
    );
    for (const { name, holder, token } of taken.toSorted((a, b) => a.returnedAt - b.returnedAt)) {
      const owner = `${holder} of ${name}`;
      if ((owners.get(token) ?? owner) !== owner)
        throw new Error(`${owner} and ${owners.get(token)} have the token ${token}`);
      owners.set(token, owner);
      highest.set(name, Math.max(token, highest.get(name) ?? 0));
    }
    for (const later of taken) {
      const before = taken.find(
        ({ name, token, returnedAt }) => name === later.name && returnedAt < later.invokedAt && token > later.token,
      );
      if (before)
        throw new Error(`${later.holder} got the token ${later.token} of ${later.name} after ${before.token}`);
    }
  },
};

simulationTest("no token is given out twice or too late, whatever fails", {
  ...subject,
  seeds: 2,
  durationMs: 6_000,
  kinds: ["kill", "partition", "pause", "clock-jump", "wrong-time"],
  policy: { thinkMs: [50, 800] },
});
