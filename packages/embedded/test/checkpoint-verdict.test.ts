/** `proof` adds a checkpoint to its file, and its verdict must be that of the whole file. */
import { verify } from "@sealane/verify";
import { expect, onTestFinished, test } from "vitest";
import { open } from "../src/index.js";
import { newFolder } from "./support.js";

/** A policy without witnesses. It is enough to publish checkpoints. */
const POLICY = "quorum none\n";

async function openWithCheckpoints() {
  const folder = await newFolder();
  const errors: string[] = [];
  const onError = ({ message }: Error): void => void errors.push(message);
  const ledger = await open(folder, { checkpoints: { policy: POLICY, onError } });
  onTestFinished(() => ledger.close());
  await ledger.put("a", 1);
  return { errors, ledger };
}

test("the verdict of a proof is the one that a reader of its file gets", async () => {
  const { errors, ledger } = await openWithCheckpoints();
  const { proof, verdict } = await ledger.proof("a");
  expect([errors, JSON.parse(proof).checkpoint]).toEqual([[], expect.any(String)]);
  expect(verdict).toEqual(await verify(proof, { serviceCertificate: ledger.serviceCertificate }));
});
