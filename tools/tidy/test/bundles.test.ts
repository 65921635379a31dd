/** Web pages load these packages, so they must stay small. */
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { bundleForWeb } from "../src/support/bundle.js";

test.each([
  ["client", 25],
  ["consensus", 20],
])("@sealane/%s has at most %d kB after gzip", async (name, kilobytesMax) => {
  const folder = fileURLToPath(new URL(`../../../packages/${name}`, import.meta.url));
  const bundle = await bundleForWeb(`export * from "@sealane/${name}"`, folder);
  expect(bundle).not.toMatch(/["']node:/);
  expect(bundle).not.toMatch(/AttestationError|AMD_SEV_SNP|\/node\/quotes/); // attestation is for Node.js
  const kilobytes = gzipSync(bundle).length / 1_000;
  expect(kilobytes).toBeLessThanOrEqual(kilobytesMax);
  expect(kilobytes).toBeGreaterThan(kilobytesMax / 4); // the package is in it
});
