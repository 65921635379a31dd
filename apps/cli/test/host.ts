/** The files with which a host starts an attested node. */
import { generateKeyPairSync } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const pem = ({ publicKey }): string => publicKey.export({ type: "spki", format: "pem" });

export const ANY_PORTS = { version: 1, node: "127.0.0.1:0", api: "127.0.0.1:0" };
export const FOUNDING = {
  ...ANY_PORTS,
  way: "start",
  "member-cert": [pem(generateKeyPairSync("ec", { namedCurve: "P-256" }))],
  "member-encryption-key": [pem(generateKeyPairSync("rsa", { modulusLength: 2048 }))],
};

/** Writes `host.json`. @returns the arguments that boot a node in this directory. */
export function hostAsks(dataDir: string, settings: unknown): string[] {
  mkdirSync(dataDir, { recursive: true });
  writeFileSync(join(dataDir, "host.json"), typeof settings === "string" ? settings : JSON.stringify(settings));
  return ["boot", "--attestation", "snp", "--data-dir", dataDir, "--json"];
}
