import { type SnpClaims, verifyVirtualQuote, virtualQuote } from "@sealane/attestation/policy";
import { base64 } from "@sealane/wire";
import { expect, it } from "vitest";
import { newNode, World } from "../../../../test/core/governance-world.js";
import { allowRecoverer, policyIn, writeFirstRules } from "./rules.js";

const OLD = "0a".repeat(32);
const NEW = "0b".repeat(32);

it("a rule that is withdrawn between two ballots keeps the node out", () => {
  const world = new World();
  world.change((tx) => writeFirstRules(tx, verifyVirtualQuote(virtualQuote(world.first.id, OLD), 0)));
  const decide = (type, value) => [0, 1].map((member) => world.cast({ type, rule: `host-data=${value}` }, member));
  const { id, keyPair } = newNode();
  const addresses = { nodeAddress: "n:1", apiAddress: "n:2" };
  const request = { publicKey: base64(keyPair.publicKey.spki), ...addresses, quoteInfo: virtualQuote(id, OLD) };
  world.joiners.add(id, request, undefined, 0);

  expect(world.vote("trust-node", id, 0)).toBe(false);
  expect(decide("allow", NEW)).toEqual(["open", "accepted"]);
  expect(decide("disallow", OLD)).toEqual(["open", "accepted"]);
  expect(() => world.vote("trust-node", id, 1)).toThrow("host-data-not-allowed");
  world.nowMs += 1;
  decide("allow", OLD);
  expect(world.vote("trust-node", id, 1)).toBe(true);
});

it("a recovery withdraws only the remedies that its node lacks", () => {
  const world = new World();
  const { id } = world.first;
  const tcb = "541700000000000a";
  const values = { measurement: "aa".repeat(48), hostData: OLD, reportData: id, cpuid: "00a10f11", tcb };
  const claims = { format: "AMD_SEV_SNP_v1", ...values, launchTcb: tcb } as SnpClaims;
  world.change((tx) => writeFirstRules(tx, claims));
  for (const rule of ["without=alias-check", "without=launch-tcb"]) {
    for (const member of [0, 1]) world.cast({ type: "disallow", rule }, member);
  }
  const demanded = () => policyIn(world.store.read("latest"), claims.format).remedies;
  expect(demanded()).toEqual(["alias-check", "launch-tcb"]);
  world.change((tx) => allowRecoverer(tx, id, claims));
  expect(demanded()).toEqual(["launch-tcb"]);
});
