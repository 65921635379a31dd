/** An authority that keeps its key, so that a test can renew certificates. */
import { createServiceIdentity, endorse, type KeyPair, pemEncode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { onTestFinished, vi } from "vitest";

export const DAY_MS = 86_400_000;

interface Order {
  readonly fromMs?: number;
  readonly forMs?: number;
  readonly keyPair?: KeyPair;
  readonly hosts?: readonly string[];
}

/** Times count from now. */
function timesOf({ fromMs = 0, forMs = 365 * DAY_MS }: Order) {
  return { notBefore: new Date(Date.now() + fromMs), notAfter: new Date(Date.now() + forMs) };
}

export function createAuthority(name = "authority", order: Order = { forMs: 3650 * DAY_MS }) {
  const service = createServiceIdentity(suite, { name, curve: "P-256", ...timesOf({ fromMs: -DAY_MS, ...order }) });
  const authority = pemEncode("CERTIFICATE", service.certificate);
  const issue = (holder: string, order: Order = {}) => {
    const { keyPair = suite.generateKeyPair("P-256"), hosts = [] } = order;
    const times = timesOf(order);
    const der = endorse(suite, service, { publicKey: keyPair.publicKey, name: holder, hosts, ...times });
    return {
      key: pemEncode("PRIVATE KEY", suite.exportPrivateKey(keyPair.privateKey)),
      certificate: pemEncode("CERTIFICATE", der),
      authority,
      keyPair,
      fingerprint: spkiHash(suite, keyPair.publicKey.spki),
      endMs: Math.floor(times.notAfter.getTime() / 1000) * 1000 + 1000,
    };
  };
  return { authority, issue };
}

/** Collects the warnings of the process, and does not print them. */
export function catchWarnings(): string[] {
  const warnings: string[] = [];
  const spy = vi.spyOn(process, "emitWarning").mockImplementation((warning) => void warnings.push(String(warning)));
  onTestFinished(() => spy.mockRestore());
  return warnings;
}
