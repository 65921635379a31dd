/** Asks the service which keys it has had. An attested node cannot take its host's word for it. */
import { setTimeout as delay } from "node:timers/promises";
import { pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { ReceiptError, suiteCrypto, verifyIdentities } from "@sealane/ledger/receipt";
import { readService } from "../shared/keyring.js";
import { type Asker, accepted, askNode } from "./node-client.js";

/** Each node is asked so often. The service has just answered, so the first round seldom fails. */
const ROUNDS_MAX = 5;
const PAUSE_MS = 1_000;
const ASK = "ask the service for its former keys, without which it skips their snapshots";

/**
 * @param claimed - Certificates in DER.
 * @returns those with the current key, or with a former one for which the current key has signed.
 */
export async function confirmServices(
  claimed: readonly Uint8Array[],
  urls: readonly string[],
  asker: Asker,
): Promise<Uint8Array[]> {
  const idOf = (der: Uint8Array): string => readService(suite, pemEncode("CERTIFICATE", der)).id;
  const { id: current } = readService(suite, asker.serviceCertificate);
  const former = claimed.every((der) => idOf(der) === current) ? [] : await formerIds(urls, asker);
  return claimed.filter((der) => [current, ...former].includes(idOf(der)));
}

async function formerIds(urls: readonly string[], asker: Asker): Promise<string[]> {
  const { serviceCertificate, signal, problems } = asker;
  for (let round = 0; round < ROUNDS_MAX; round++) {
    for (const url of new Set(urls)) {
      const answer = await askNode(url, asker, { path: "/node/identities", what: ASK }, accepted);
      if (answer === undefined) continue;
      try {
        const former = await verifyIdentities(JSON.stringify(answer), {
          serviceCertificate,
          crypto: suiteCrypto(suite),
        });
        return former.map(({ id }) => id);
      } catch (error) {
        if (!(error instanceof ReceiptError)) throw error;
        problems?.missed(ASK, error); // A late node still signs with the key before.
      }
    }
    await delay(PAUSE_MS, undefined, { signal });
  }
  return [];
}
