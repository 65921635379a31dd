/** A real service with one user, and its setting. */
import { createHash, X509Certificate } from "node:crypto";
import { apiKey, recordsApp } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { formatSetting } from "@sealane/wire/internal";
import { onTestFinished } from "vitest";
import { connect } from "../../src/index.js";

export const KEY = "c0ffee12".repeat(8);
export const app = { ...recordsApp, authenticate: [apiKey()] };

export async function served(options = {}) {
  const users = { web: { apiKey: KEY, roles: [] } };
  const cluster = await startCluster({ app, nodes: 1, curve: "P-256", users, ...options });
  onTestFinished(() => cluster.stop());
  return cluster;
}

export function fingerprintOf(pem: string): string {
  const spki = new X509Certificate(pem).publicKey.export({ type: "spki", format: "der" });
  return createHash("sha256").update(spki).digest("hex");
}

/** It names only one address. */
export function settingOf({ nodes, serviceCertificate }, address = nodes[0].apiAddress): string {
  return formatSetting({ key: KEY, addresses: [address], fingerprint: fingerprintOf(serviceCertificate) });
}

export function connected(setting: string, options = {}) {
  const ledger = connect(setting, options);
  onTestFinished(() => ledger.close().catch(() => {}));
  return ledger;
}
