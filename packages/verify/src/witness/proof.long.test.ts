import { fileURLToPath } from "node:url";
import { bundleForWeb } from "@sealane/test-support/bundle";
import { utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { optionsFor, policyText, proofOf, world } from "../../../ledger/test/witness-proof.js";
import { verifyWitnessProof } from "./proof.js";

test("each flipped bit of a proof is refused, or changes nothing that it shows", { timeout: 240_000 }, async () => {
  const options = optionsFor("quorum a");
  const proof = await proofOf(world.receipt(3).cose ?? "", [["a", 1_000]]);
  const facts = await verifyWitnessProof(proof, options);
  const bytes = utf8(proof);
  for (let bit = 0; bit < bytes.length * 8; bit++) {
    const flipped = bytes.with(bit >> 3, (bytes[bit >> 3] ?? 0) ^ (1 << (bit & 7)));
    const result = await verifyWitnessProof(new TextDecoder().decode(flipped), options).catch((error: Error) => error);
    if (result instanceof Error) expect(result.name, `bit ${bit}`).toMatch(/^(Witness|Receipt)Error$/);
    else expect(result, `bit ${bit}`).toEqual(facts);
  }
});

test("the verifier works in a bundle for the web", async () => {
  const proof = await proofOf(JSON.stringify(world.receipt(3).json), [["a", 1_000]]);
  const code = `import { parsePolicy, verify } from "@sealane/verify";
    export default async (proof, text, serviceCertificate) =>
      (await verify(proof, { serviceCertificate, witnesses: { policy: parsePolicy(text) } })).facts;`;
  const bundle = await bundleForWeb(code, fileURLToPath(new URL("../..", import.meta.url)));
  expect(bundle).not.toMatch(/["']node:/);
  const { default: verify } = await import(/* @vite-ignore */ `data:text/javascript,${encodeURIComponent(bundle)}`);
  expect(await verify(proof, policyText("quorum a"), world.servicePem)).toMatchObject({ quorumTime: 1_000 });
});
