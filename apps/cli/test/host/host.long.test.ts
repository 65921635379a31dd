/**
 * Plays the host of an attested node. In each way to start, it changes one name in the directory,
 * before the start or at a random call during it. The node must refuse or stay right.
 *
 * This file takes a sample, and `host.deep.test.ts` runs each move on each name.
 */

import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { beforeAll, describe, expect, test } from "vitest";
import { ATTESTED, decide, found, newMember, sealane, startAttested, useConsortium } from "../consortium.js";
import { watchFileCalls } from "./file-calls.js";
import { Outside } from "./outside.js";
import { PLANTED_SNAPSHOT, runTrial, WAYS } from "./trial.js";
import { draw, expectHarmless, trialsOf, WHEN_READY } from "./trials.js";
import { buildWorld, joining, type World } from "./world.js";

const SAMPLE_PER_WAY = 8;

useConsortium();

// Only Linux has protected machines, and the means for a confined disk.
describe.runIf(process.platform === "linux")("the host of an attested node", () => {
  let world: World;
  beforeAll(async () => {
    world = await buildWorld();
  });

  test("would be seen if the node followed a link", async () => {
    const outside = new Outside();
    const path = outside.copyOf(outside.freePath());
    outside.seal();
    expect(outside.touched()).toEqual([]);
    const end = watchFileCalls({ before() {}, opened: (opened) => outside.noteOpened(opened) });
    await (await open(path)).close();
    end();
    expect(outside.touched()).toEqual([path]);
  });

  test.each(WAYS)("gets no quote for a key of its own: %s", async (way) => {
    const moves = [
      ["plants", "node.private.json"],
      ["plants", "node.json"],
    ] as const;
    const { refusal } = await runTrial({ way, moves, atCall: 0 }, world);
    expect(refusal).toMatch(/^bad-attestation: .*takes no key/);
  });

  test.each(["links", "plants", "swaps"] as const)("gets no file if it %s a snapshot", async (move) => {
    const outcome = await runTrial({ way: "return", moves: [[move, PLANTED_SNAPSHOT]], atCall: WHEN_READY }, world);
    expect(outcome.refusal).toBeUndefined();
    expect(outcome.snapshotsSent).toBeGreaterThan(0);
  });

  test("is found out if it founds with its own key for a member's share", async () => {
    const { alice } = world;
    const { flags } = await found([{ ...alice, encryption: newMember("host").encryption }]);
    const own = ["--member-key", alice.key, "--encryption-key", alice.encryption];
    expect(await sealane("member", "check", ...flags, ...ATTESTED, ...own)).toMatchObject({ code: 1 });
  });

  test("need not change a node's settings after a new service key, and can add no former key", async () => {
    const first = await found([world.alice]);
    const service = joining(first);
    const join = async (options = {}) => {
      const joiner = await startAttested(service, options);
      await decide(first, [world.alice], "trust", joiner.node.nodeId);
      await joiner.node.ready;
      return joiner;
    };
    await join();
    const { node, dataDir } = await join();
    await decide(first, [world.alice], "rotate-service-key");
    await expect.poll(() => readFileSync(`${dataDir}/service.pem`, "utf8")).not.toBe(service.serviceCertificate);
    writeFileSync(first.flags[3], readFileSync(`${dataDir}/service.pem`));
    await node.stop();
    await decide(first, [world.alice], "remove", node.nodeId);
    rmSync(`${dataDir}/service.pem`);
    // The host also names a signer of snapshots that the service has never had.
    const nodeFile = () => JSON.parse(readFileSync(`${dataDir}/node.json`, "utf8"));
    const planted = readFileSync(`${world.supplies.own}/service.pem`, "utf8");
    const formerServices = [planted, ...nodeFile().formerServices];
    writeFileSync(`${dataDir}/node.json`, JSON.stringify({ ...nodeFile(), formerServices }));
    await join({ dataDir });
    expect(nodeFile().formerServices).not.toContain(planted);
    expect(nodeFile().formerServices).toContain(service.serviceCertificate);
    expect(readdirSync(`${dataDir}/ledger`).filter((name) => name.endsWith(".ignored"))).toEqual([]);
    await expect(join()).rejects.toThrow("has changed its key");
  });

  test.each(WAYS)("can only stop a node, whatever it does to the files: %s", async (way) => {
    const all = await trialsOf(way, world);
    const pick = (_, turn) => all[Math.floor(draw("sample", way, turn) * all.length)];
    await expectHarmless(Array.from({ length: SAMPLE_PER_WAY }, pick), world);
  });
});
