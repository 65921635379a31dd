import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createSigner, formatKey, signCheckpoint } from "@sealane/ledger/witness";
import { expect, onTestFinished, test } from "vitest";
import { openSafeguards } from "./safeguards.js";

const signer = createSigner("log", "example.com/shipping", new Uint8Array(32).fill(1));
const usual = formatKey(createSigner("witness", "usual.example", new Uint8Array(32).fill(2)).key);
const newer = `newer.example+0a0b0c0d+${Buffer.concat([Buffer.of(0x06), Buffer.alloc(1_312, 7)]).toString("base64")}`;

/** Nobody has cosigned this log, so the console asks no node. */
async function witnessesWith(...lines) {
  const log = await mkdtemp(join(tmpdir(), "sealane-console-"));
  onTestFinished(() => rm(log, { recursive: true }));
  const checkpoint = { size: 3, root: new Uint8Array(32) };
  await writeFile(join(log, "checkpoint"), signCheckpoint(signer, checkpoint));
  const policy = [`log ${formatKey(signer.key)}`, `witness usual ${usual}`, ...lines, ""].join("\n");
  return (await openSafeguards({ checkpoints: { log, policy } })).witnesses({});
}

test("the console names the witnesses whose keys it cannot check", async () => {
  expect(await witnessesWith(`witness newer ${newer}`, "group both all usual newer", "quorum both")).toMatchObject({
    text: "Too few witnesses",
    detail: expect.stringMatching(/do not count, because their keys are not Ed25519: newer\.$/),
  });
});

test("it has no such note if it can check every key", async () => {
  expect(await witnessesWith("quorum usual")).toMatchObject({
    text: "Too few witnesses",
    detail: expect.not.stringContaining("Ed25519"),
  });
});
