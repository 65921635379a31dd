/** Casts a member's ballot at a node of this process. */
import { setTimeout as delay } from "node:timers/promises";
import { pemDecode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { base64 } from "@sealane/wire";
import { type Ballot, ballotBytes, type GovernanceAction } from "@sealane/wire/api";
import { type Asker, NodeClient } from "./joining/node-client.js";
import type { RunningNode } from "./running-node.js";
import { readService } from "./shared/keyring.js";

const BALLOT_MS_MAX = 300_000;
const RETRY_MS = 20;

/** Repeats the ballot while the service is not ready for it. */
export async function vote(
  { apiUrl, serviceCertificate = "" }: RunningNode,
  memberKey: string,
  action: GovernanceAction,
  asker: Pick<Asker, "signal" | "standIns"> = { signal: AbortSignal.timeout(BALLOT_MS_MAX) },
): Promise<void> {
  const ballot = signedBallot(serviceCertificate, memberKey, action);
  const { signal } = asker;
  const client = new NodeClient({ ...asker, serviceCertificate });
  try {
    for (;;) {
      const { status, json } = await client.ask(new URL("/governance/ballots", apiUrl), signal, ballot);
      if (status < 300) return;
      // The service does not know a node before its first request to join.
      const comesLater = status === 404 || status >= 500;
      if (!comesLater) throw new Error(`the service refuses a ballot: ${JSON.stringify(json)}`);
      await delay(RETRY_MS, undefined, { signal });
    }
  } finally {
    client.destroy();
  }
}

/** @param memberKey - PKCS#8 in PEM. */
export function signedBallot(serviceCertificate: string, memberKey: string, action: GovernanceAction): Ballot {
  const { privateKey, publicKey } = suite.importPrivateKey(pemDecode("PRIVATE KEY", memberKey));
  const content = { action, signedAtMs: Date.now() };
  const signature = suite.sign(privateKey, ballotBytes(readService(suite, serviceCertificate).id, content));
  suite.wipe(privateKey);
  return { ...content, memberId: spkiHash(suite, publicKey.spki), signature: base64(signature) };
}
