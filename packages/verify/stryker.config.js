import shared from "@sealane/tidy/stryker";

const mutate = ["src/merkle/{tree,hash-rules}.ts", "src/receipt/{read,verify}-receipt.ts", "src/standing.ts"];

// The tests make their evidence with the fixtures of the ledger, which a copy of this package lacks.
export default { ...shared, mutate, inPlace: true };
