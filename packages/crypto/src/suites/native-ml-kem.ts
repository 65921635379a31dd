/** ML-KEM-1024 of OpenSSL, through `node:crypto`. */
import { createPublicKey } from "node:crypto";
import { checkMlKemKey, type MlKem, mlKemKeyPair } from "./ml-kem.js";

/** The SubjectPublicKeyInfo of a key, up to its raw bytes. */
const SPKI_HEAD = Buffer.from("30820632300b06096086480165030404030382062100", "hex");

/** Other runtimes may lack these functions, so an import by name could fail. */
type KemFunctions = Pick<typeof import("node:crypto"), "generateKeyPairSync" | "encapsulate" | "decapsulate">;

let tried: { readonly mlKem: MlKem | undefined } | undefined;

/** @returns Undefined if this runtime lacks ML-KEM. The first call finds that out. */
export function nativeMlKem(): MlKem | undefined {
  tried ??= { mlKem: tryMlKem() };
  return tried.mlKem;
}

/**
 * Neither the functions nor the version of OpenSSL show that the algorithm is there. A provider for
 * FIPS mode may be older than its OpenSSL. So this runs one whole exchange.
 */
function tryMlKem(): MlKem | undefined {
  const functions = process.getBuiltinModule?.("node:crypto");
  if (!hasKem(functions)) return undefined;
  const mlKem = mlKemWith(functions);
  try {
    const pair = mlKem.generateKeyPair();
    const { ciphertext, secret } = mlKem.encapsulate(pair.publicKey);
    return Buffer.compare(pair.decapsulate(ciphertext), secret) === 0 ? mlKem : undefined;
  } catch {
    return undefined;
  }
}

function hasKem(functions: object | undefined): functions is KemFunctions {
  return functions !== undefined && "encapsulate" in functions && "decapsulate" in functions;
}

function mlKemWith(kem: KemFunctions): MlKem {
  return {
    generateKeyPair: () => {
      const { publicKey, privateKey } = kem.generateKeyPairSync("ml-kem-1024");
      const raw = new Uint8Array(publicKey.export({ format: "der", type: "spki" }).subarray(SPKI_HEAD.length));
      return mlKemKeyPair(raw, privateKey, (key, ciphertext) => moved(kem.decapsulate(key, ciphertext)));
    },
    encapsulate: (publicKey) => {
      checkMlKemKey(publicKey);
      const key = createPublicKey({ key: Buffer.concat([SPKI_HEAD, publicKey]), format: "der", type: "spki" });
      const { sharedKey, ciphertext } = kem.encapsulate(key);
      return { ciphertext: moved(ciphertext), secret: moved(sharedKey) };
    },
  };
}

/** Returns the bytes as a plain Uint8Array, and wipes the Buffer. */
function moved(buffer: Buffer): Uint8Array {
  const bytes = new Uint8Array(buffer);
  buffer.fill(0);
  return bytes;
}
