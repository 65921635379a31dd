/**
 * An identity provider that changes its key every few seconds. Its tokens protect nothing: the
 * signature is the name of the key.
 */
import type { TokenSignatures } from "@sealane/crypto";
import { base64, fromUtf8, utf8 } from "@sealane/wire";
import type { Cluster } from "../../src/cluster/cluster.js";
import { trueTimeOfDay } from "../../src/cluster/node-clock.js";

export const ISSUER = "https://issuer.sim";
export const AUDIENCE = "simulation";
const KEY_MS = 4_000;
const FETCH_EVERY_MS = 1_000;
const TOKEN_S = 3_600;

export const tokens: TokenSignatures = {
  verify: (_algorithm, key, _message, signature) => fromUtf8(signature) === key.x,
};

/** Gives all nodes the current and the next key, again and again, as their hosts would. */
export function publishKeys(cluster: Cluster): void {
  const { nowMs } = cluster;
  const keys = [keyAt(nowMs), keyAt(nowMs + KEY_MS)].map((kid) => ({ kty: "OKP", kid, x: kid }) as const);
  for (const node of cluster.places) if (!node.isPaused) node.handleIssuerKeys(ISSUER, { keys }, nowMs);
  cluster.at(nowMs + FETCH_EVERY_MS, () => publishKeys(cluster));
}

export function tokenFor(subject: string, nowMs: number): string {
  const kid = keyAt(nowMs);
  const claims = { iss: ISSUER, aud: AUDIENCE, sub: subject, exp: Math.floor(trueTimeOfDay(nowMs) / 1_000) + TOKEN_S };
  return [JSON.stringify({ alg: "EdDSA", kid }), JSON.stringify(claims), kid].map(base64Url).join(".");
}

function keyAt(nowMs: number): string {
  return `key${Math.floor(nowMs / KEY_MS)}`;
}

function base64Url(text: string): string {
  return base64(utf8(text)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
