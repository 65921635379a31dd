/**
 * Notes all that a process seals with AES-GCM: a digest of key and nonce, a digest of the text, and
 * what kind of text it is. It knows nothing of how Sealane chooses them. Load it with `--import`.
 */
import crypto from "node:crypto";
import { openSync, writeSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";

const log = openSync(process.env.SEALS, "a");
const { createCipheriv, createHash } = crypto;

crypto.createCipheriv = (algorithm, key, nonce, options) => {
  const cipher = createCipheriv(algorithm, key, nonce, options);
  const { setAAD, update, final } = cipher;
  const use = createHash("sha256")
    .update(key instanceof Uint8Array ? key : key.export())
    .update(nonce);
  const [aad, text] = [createHash("sha256"), createHash("sha256")];
  let kind;
  cipher.setAAD = (bytes) => {
    kind ??= kindOf(bytes);
    aad.update(bytes);
    return setAAD.call(cipher, bytes);
  };
  cipher.update = (bytes) => {
    text.update(bytes);
    return update.call(cipher, bytes);
  };
  cipher.final = () => {
    writeSync(log, `${use.digest("hex")} ${aad.update(text.digest()).digest("hex")} ${kind ?? "other"}\n`);
    return final.call(cipher);
  };
  return cipher;
};
syncBuiltinESMExports();

function kindOf(aad) {
  if (aad.length === 12) return "page";
  if (aad.length >= 65 && aad[0] === 1 && aad[17] === 32) return "snapshot";
  return aad.length >= 81 && aad[0] === 4 ? "entry" : "other";
}
