/**
 * What real pages load, in kB after gzip. Each bound has some room above the measured size, so it
 * catches an accident, such as a new library, and never decides an API. If a feature needs more,
 * measure again and set a new bound.
 */
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { bundlePage } from "@sealane/test-support/bundle";
import { expect, test } from "vitest";

const CONNECT = `const client = connect({ urls: [location.origin], serviceCertificate: document.title });`;

const PAGES = [
  {
    page: "reads and writes",
    folder: "client",
    code: `import { connect } from "@sealane/client"; ${CONNECT}
      await client.put("ship-1", { name: "Vega" });
      for await (const { writes } of client.changes({ watch: true })) document.body.append(writes.length);`,
    kilobytesMax: 32,
    isVerifierLater: true,
  },
  {
    page: "shows a proof",
    folder: "client",
    code: `import { connect } from "@sealane/client"; ${CONNECT}
      document.body.append((await client.proof("ship-1")).verdict.title);`,
    kilobytesMax: 115,
  },
  {
    page: "checks a file without a node",
    folder: "receipt",
    code: `import "@sealane/receipt";`,
    kilobytesMax: 84,
  },
];

test.each(PAGES)("a page that $page loads at most $kilobytesMax kB", async ({ folder, code, ...expected }) => {
  const { first, later } = await bundlePage(
    code,
    fileURLToPath(new URL(`../../../packages/${folder}`, import.meta.url)),
  );
  const loaded = expected.isVerifierLater ? first : [...first, ...later];
  expect(loaded.join().includes("false-proof")).toBe(!expected.isVerifierLater);
  // Attestation is for Node.js.
  expect([...first, ...later].join()).not.toMatch(/["'`]node:|AttestationError|AMD_SEV_SNP|\/node\/quotes/);
  const kilobytes = loaded.reduce((sum, file) => sum + gzipSync(file).length, 0) / 1_000;
  expect(kilobytes).toBeLessThanOrEqual(expected.kilobytesMax);
  expect(kilobytes).toBeGreaterThan(expected.kilobytesMax / 2); // A bound with so much room catches nothing.
});

test("consensus runs in a page, and has at most 20 kB", async () => {
  const folder = fileURLToPath(new URL("../../../packages/consensus", import.meta.url));
  const { first } = await bundlePage(`export * from "@sealane/consensus"`, folder);
  expect(first.join()).not.toMatch(/["'`]node:/);
  expect(gzipSync(first.join()).length / 1_000).toBeLessThanOrEqual(20);
});
