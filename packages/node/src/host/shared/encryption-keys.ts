/** Makes RSA keys in the thread pool. Each takes a few hundred ms, which no program should lose. */
import { generateKeyPair, type KeyObject } from "node:crypto";
import type { KeyWrapping } from "@sealane/crypto";

/** What `KeyWrapping` demands. */
const MODULUS_BITS = 2_048;

export type EncryptionPair = ReturnType<KeyWrapping["generateKeyPair"]>;

export async function newEncryptionPair(): Promise<EncryptionPair> {
  const { publicKey, privateKey } = await new Promise<Record<"publicKey" | "privateKey", KeyObject>>(
    (resolve, reject) =>
      generateKeyPair("rsa", { modulusLength: MODULUS_BITS }, (error, publicKey, privateKey) =>
        error === null ? resolve({ publicKey, privateKey }) : reject(error),
      ),
  );
  return {
    publicKey: publicKey.export({ format: "pem", type: "spki" }).toString(),
    privateKey: new Uint8Array(privateKey.export({ format: "der", type: "pkcs8" })),
  };
}
