/**
 * Records the keys that a process uses in `node:crypto`, and everything that it prints. Every process of
 * a test run loads this file first, through `node --import`. It writes two files to the folder in
 * SEALANE_WATCH, and `search.ts` compares them later.
 *
 * It replaces functions in Node's own modules, so it works for every way to import them.
 */
import crypto from "node:crypto";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import path from "node:path";
import { threadId } from "node:worker_threads";

const folder = process.env.SEALANE_WATCH;
/** Sealane has no shorter secrets, and a search would find short ones by chance. */
const KEY_BYTES_MIN = 16;
/** Longer values are not keys. */
const KEY_BYTES_MAX = 66;
/** The curves that Sealane uses. The code below cannot read the private keys of all others. */
const CURVES = ["prime256v1", "secp384r1"];

if (folder !== undefined) watch(folder);

/** @param {string} to */
function watch(to) {
  const { openSync, writeSync, write } = fs;
  const name = `${process.pid}-${threadId}`;
  const keys = openSync(path.join(to, `keys-${name}`), "a", 0o600);
  const output = openSync(path.join(to, `output-${name}`), "a", 0o600);
  /** @type {Set<string>} */
  const seen = new Set();

  /** @param {unknown} key */
  const noteKey = (key) => {
    if (!ArrayBuffer.isView(key) || key.byteLength < KEY_BYTES_MIN || key.byteLength > KEY_BYTES_MAX) return;
    const text = Buffer.from(key.buffer, key.byteOffset, key.byteLength).toString("hex");
    if (seen.has(text)) return;
    seen.add(text);
    writeSync(keys, `${text}\n`);
  };
  /** @param {crypto.KeyObject} key */
  const notePrivateKey = (key) => {
    if (!CURVES.includes(key.asymmetricKeyDetails?.namedCurve ?? "")) return;
    // An export as JWK can cause a deadlock in Node.js. In SEC1, the scalar is an OCTET STRING after a
    // SEQUENCE and the INTEGER 1 (RFC 5915 §3).
    const sec1 = key.export({ format: "der", type: "sec1" });
    const at = (sec1[1] ?? 0) < 0x80 ? 5 : 6;
    noteKey(sec1.subarray(at + 2, at + 2 + (sec1[at + 1] ?? 0)));
  };
  /** @param {unknown} printed */
  const noteOutput = (printed) => {
    if (typeof printed === "string") writeSync(output, printed);
    else if (printed instanceof Uint8Array) writeSync(output, printed);
  };

  /**
   * @param {Record<string, any>} owner
   * @param {string} method
   * @param {(args: any[], result: any) => void} note
   */
  const after = (owner, method, note) => {
    const original = owner[method];
    owner[method] = function watched(/** @type {any[]} */ ...args) {
      const result = original.apply(this, args);
      note(args, result);
      return result;
    };
  };

  after(crypto, "createSecretKey", ([key]) => noteKey(key));
  after(crypto, "createCipheriv", ([, key]) => noteKey(key));
  after(crypto, "createDecipheriv", ([, key]) => noteKey(key));
  after(crypto, "diffieHellman", (_, shared) => noteKey(shared));
  after(crypto, "createPrivateKey", (_, key) => notePrivateKey(key));
  after(crypto, "generateKeyPairSync", (_, { privateKey }) => {
    if (privateKey instanceof crypto.KeyObject) notePrivateKey(privateKey);
  });
  after(process.stdout, "write", ([printed]) => noteOutput(printed));
  after(process.stderr, "write", ([printed]) => noteOutput(printed));
  fs.writeSync = /** @type {typeof fs.writeSync} */ (
    (/** @type {[number, any]} */ ...args) => {
      if (args[0] === 1 || args[0] === 2) noteOutput(args[1]);
      return Reflect.apply(writeSync, fs, args);
    }
  );
  fs.write = Object.assign(
    /** @type {any} */ (
      (/** @type {[number, any]} */ ...args) => {
        if (args[0] === 1 || args[0] === 2) noteOutput(args[1]);
        return Reflect.apply(write, fs, args);
      }
    ),
    write,
  );
  syncBuiltinESMExports();
}
