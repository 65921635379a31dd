/** Web pages load the element, so it must stay small. */
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { bundleForWeb } from "@sealane/tidy/bundle";
import { expect, test } from "vitest";

const BYTES_MAX = 17_500;

test("the element has at most 17.5 kB after gzip", async () => {
  const bundle = await bundleForWeb(`import "@sealane/receipt"`, fileURLToPath(new URL("..", import.meta.url)));
  expect(bundle).toContain("sealane-receipt");
  expect(bundle).not.toMatch(/AttestationError|AMD_SEV_SNP/); // attestation is for Node.js
  expect(gzipSync(bundle, { level: 9 }).length).toBeLessThanOrEqual(BYTES_MAX);
});
