import shared from "@sealane/tidy/stryker";

/** The files that give the ledger's bytes their meaning: entries and the Merkle tree. */
const mutate = [
  "src/entry/{encode-entry,decode-entry,decode-maps,entry-header,leaf-hash,commit-evidence}.ts",
  "src/tree/merkle-tree.ts",
];

export default { ...shared, mutate, vitest: { ...shared.vitest, configFile: "vitest.stryker.config.ts" } };
