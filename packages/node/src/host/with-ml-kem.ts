/** Gives the suite of a node ML-KEM, if Node.js has none. An embedded ledger needs none. */
import type { CryptoSuite } from "@sealane/crypto";

/** The library's first calls are slow. They run here, so that no heartbeat waits for them. */
export async function withMlKem(suite: CryptoSuite): Promise<CryptoSuite> {
  if (suite.mlKem !== undefined) return suite;
  const { mlKemOf } = await import("@sealane/crypto/ml-kem/internal");
  const mlKem = mlKemOf(suite);
  const keyPair = mlKem.generateKeyPair();
  keyPair.decapsulate(mlKem.encapsulate(keyPair.publicKey).ciphertext);
  return { ...suite, mlKem };
}
