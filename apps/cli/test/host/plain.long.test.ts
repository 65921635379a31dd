/** The operator of a node without attestation is trusted, and may arrange its folders freely. */
import { mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { startNode } from "@sealane/node";
import { expect, test } from "vitest";
import { at, newDirectory, succeeds, useConsortium } from "../consortium.js";
import { BAIT } from "./outside.js";
import { checkSnapshots, PLANTED_SNAPSHOT } from "./trial.js";
import { SNAPSHOT_EVERY, writeUntilSnapshot } from "./world.js";

useConsortium();

test("a plain node works behind links, and sends only real snapshots", async () => {
  const [real, elsewhere, dataDir] = [newDirectory(), newDirectory(), at("linked")];
  symlinkSync(real, dataDir);
  for (const name of ["ledger", "snapshots"]) {
    mkdirSync(join(elsewhere, name));
    symlinkSync(join(elsewhere, name), join(real, name));
  }
  writeFileSync(at("secret"), BAIT);
  const [linked, planted] = [PLANTED_SNAPSHOT, "snapshots/snapshot_800_801.committed"];

  for (const turn of ["first start", "restart"]) {
    const node = await startNode({ dataDir, service: { type: "new" }, public: true, snapshotEvery: SNAPSHOT_EVERY });
    try {
      const flags = ["--url", node.apiUrl, "--service-cert", join(dataDir, "service.pem")];
      if (turn === "restart") expect(await succeeds("get", "secret", ...flags)).toContain("first start");
      await writeUntilSnapshot(flags, dataDir, turn);
      symlinkSync(at("secret"), join(dataDir, linked));
      writeFileSync(join(dataDir, planted), BAIT);
      const names = () => readdirSync(join(elsewhere, "snapshots")).filter((name) => name.endsWith(".committed"));
      let sent = 0;
      while (sent === 0) sent = await checkSnapshots(node, names(), [node.serviceCertificate ?? ""]);
    } finally {
      await node.stop();
      for (const name of [linked, planted]) rmSync(join(dataDir, name), { force: true });
    }
  }
  expect(readdirSync(join(elsewhere, "ledger"))).not.toEqual([]);
});
