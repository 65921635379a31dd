/** Reads the real reports, which are beside the repository. */
import { readFileSync } from "node:fs";
import { readEndorsements } from "../src/index.js";
import { sharedPath } from "./shared.js";

export const FOLDER = sharedPath("attestation");
/** All real certificates are valid then. */
export const AT_MS = Date.UTC(2027, 0, 1);
export const NAMES = ["milan", "genoa", "turin"] as const;

export function file(name: string): Uint8Array {
  return Uint8Array.from(readFileSync(`${FOLDER}/${name}`));
}

/** @param vcek - The file of another certificate than that of the product's own report. */
export function chainOf(product: string, vcek = `${product}/vcek.pem`): string {
  return readEndorsements([file(vcek), file(`${product}/ask.pem`), file(`${product}/ark.pem`)]);
}
