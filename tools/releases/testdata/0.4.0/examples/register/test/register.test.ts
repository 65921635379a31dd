/** Two shipping companies and a registrar, in a real service and under simulated faults. */
import { connect } from "@sealane/client";
import { startCluster } from "@sealane/node/testing";
import { Refused } from "@sealane/sim";
import { simulationTest } from "@sealane/sim/vitest";
import { expect, onTestFinished, test } from "vitest";
import { registerApp, verifyDeed } from "../src/index.js";

const users = {
  port: { apiKey: "key of the port", roles: ["registrar"] },
  vega: { apiKey: "key of the Vega Line", roles: [] },
  lyra: { apiKey: "key of Lyra Shipping", roles: [] },
};

test("a ship changes hands when both parties agree, and its deed is proven", async () => {
  const cluster = await startCluster({ app: registerApp, nodes: 1, users });
  onTestFinished(() => cluster.stop());
  const as = (party: keyof typeof users) => {
    const api = connect<typeof registerApp>({ ...cluster, headers: () => ({ "x-api-key": users[party].apiKey }) });
    onTestFinished(() => api.close());
    return api;
  };
  const [port, vega, lyra] = [as("port"), as("vega"), as("lyra")];
  const params = { id: "imo-9074729" };

  await port.call("POST /ships/:id", { params, body: { name: "Aurora", owner: "vega" } });
  for (const stranger of [port, lyra]) {
    const theft = stranger.call("PUT /ships/:id/offer", { params, body: { to: "lyra" } });
    await expect(theft).rejects.toMatchObject({ code: "forbidden" });
  }
  await expect(lyra.call("POST /ships/:id/acceptance", { params })).rejects.toMatchObject({ code: "forbidden" });
  await vega.call("PUT /ships/:id/offer", { params, body: { to: "lyra" } });
  const { deed, txId } = await lyra.call("POST /ships/:id/acceptance", { params });
  expect(deed).toEqual({ ship: params.id, name: "Aurora", owner: "lyra" });

  const { receipt } = await lyra.receipt(txId);
  expect(await verifyDeed(deed, receipt, cluster.serviceCertificate)).toBe(txId);
  const forged = verifyDeed({ ...deed, owner: "vega" }, receipt, cluster.serviceCertificate);
  await expect(forged).rejects.toMatchObject({ code: "claims-mismatch" });

  const shipsOf = (party: string) => port.call("GET /parties/:party/ships", { params: { party } });
  expect(await shipsOf("lyra")).toEqual({ ships: [{ id: params.id, name: "Aurora" }] });
  expect(await shipsOf("vega")).toEqual({ ships: [] });
  const { changes } = await port.call("GET /ships/:id/history", { params });
  expect(changes).toMatchObject([{ caller: "port" }, { caller: "vega" }, { caller: "lyra" }]);
});

type Party = "vega" | "lyra";
type Step = { readonly by: Party; readonly what: "offer" | "accept" };
const other = { vega: "lyra", lyra: "vega" } as const;

simulationTest("whatever fails, a ship has one owner, whom both parties agreed on", {
  app: registerApp,
  users,
  workload: () => ({
    next: (random): Step => ({ by: random.pick(["vega", "lyra"]), what: random.pick(["offer", "accept"]) }),
    *run({ by, what }) {
      const headers = { "x-api-key": users[by].apiKey };
      const created = yield {
        method: "POST",
        path: "/ships/aurora",
        headers: { "x-api-key": users.port.apiKey },
        body: { name: "Aurora", owner: "vega" },
      };
      if (created.status !== 200 && created.status !== 409) throw new Refused("the ship is not in the register");
      const { status } =
        what === "offer"
          ? yield { method: "PUT", path: "/ships/aurora/offer", headers, body: { to: other[by] } }
          : yield { method: "POST", path: "/ships/aurora/acceptance", headers };
      return status === 200;
    },
  }),
  /** The register behaves like this program, which does one step after the other. */
  model: {
    initial: { owner: "vega", isOffered: false },
    step({ owner, isOffered }, { by, what }, isDone) {
      const isAllowed = what === "offer" ? owner === by : isOffered && owner !== by;
      if (isDone !== undefined && isDone !== isAllowed) return undefined;
      return isAllowed ? { owner: by, isOffered: what === "offer" } : { owner, isOffered };
    },
    textOf: ({ owner, isOffered }) => `${owner} ${isOffered}`,
    keyOf: () => "aurora",
  },
  seeds: 2,
  durationMs: 6_000,
});
