/** ML-KEM-1024 of OpenSSL, which `node:crypto` has from Node.js 24.7 on. */
import { createPublicKey, type KeyObject } from "node:crypto";
import { CryptoError } from "../errors.js";
import { ML_KEM_PUBLIC_KEY_BYTES, type MlKem, mlKemKeyPair } from "./ml-kem.js";

/** The SubjectPublicKeyInfo of a key, up to its raw bytes. */
const SPKI_HEAD = Buffer.from("30820632300b06096086480165030404030382062100", "hex");

/** The types of Node.js 20 lack these functions. */
interface KemFunctions {
  generateKeyPairSync(type: "ml-kem-1024"): { readonly publicKey: KeyObject; readonly privateKey: KeyObject };
  encapsulate(publicKey: KeyObject): { readonly sharedKey: Buffer; readonly ciphertext: Buffer };
  decapsulate(privateKey: KeyObject, ciphertext: Uint8Array): Buffer;
}

/** @returns Undefined if this runtime lacks ML-KEM. */
export function nativeMlKem(): MlKem | undefined {
  const functions = process.getBuiltinModule?.("node:crypto");
  if (!hasKem(functions)) return undefined;
  const kem: KemFunctions = functions;
  return {
    generateKeyPair: () => {
      const { publicKey, privateKey } = kem.generateKeyPairSync("ml-kem-1024");
      const raw = new Uint8Array(publicKey.export({ format: "der", type: "spki" }).subarray(SPKI_HEAD.length));
      return mlKemKeyPair(raw, privateKey, (key, ciphertext) => moved(kem.decapsulate(key, ciphertext)));
    },
    encapsulate: (publicKey) => {
      const { sharedKey, ciphertext } = kem.encapsulate(importKey(publicKey));
      return { ciphertext: moved(ciphertext), secret: moved(sharedKey) };
    },
  };
}

/** A Node.js that was built with an older OpenSSL has the functions, but not the algorithm. */
function hasKem(functions: object | undefined): functions is KemFunctions {
  const [major = 0, minor = 0] = (process.versions.openssl ?? "").split(".").map(Number);
  const isNewEnough = major > 3 || (major === 3 && minor >= 5);
  return isNewEnough && functions !== undefined && "encapsulate" in functions && "decapsulate" in functions;
}

/** OpenSSL checks each number of the key while it decodes (FIPS 203 §7.2). */
function importKey(raw: Uint8Array): KeyObject {
  if (raw.length !== ML_KEM_PUBLIC_KEY_BYTES) throw new CryptoError("malformed", "ML-KEM key");
  try {
    return createPublicKey({ key: Buffer.concat([SPKI_HEAD, raw]), format: "der", type: "spki" });
  } catch {
    throw new CryptoError("malformed", "ML-KEM key");
  }
}

/** Returns the bytes as a plain Uint8Array, and wipes the Buffer. */
function moved(buffer: Buffer): Uint8Array {
  const bytes = new Uint8Array(buffer);
  buffer.fill(0);
  return bytes;
}
