/**
 * Makes the RSA keys of a test run from primes that they share. Each node needs such a key, and the
 * search for two new primes takes most of its start. No two keys of a run are equal, so a secret that
 * is wrapped for one does not open with another. The tests of the installation run without this.
 *
 * Every process of a run loads this file first, through `node --import`.
 */
import crypto from "node:crypto";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";

const BITS = 2_048;
const EXPONENT = 65_537n;
const folder = process.env.SEALANE_WATCH;
const { generateKeyPair, generateKeyPairSync, createPrivateKey, createPublicKey } = crypto;

if (folder !== undefined) {
  crypto.generateKeyPairSync = /** @type {typeof generateKeyPairSync} */ (
    (/** @type {[string, object?]} */ ...args) => {
      return isUsual(...args) ? keyPair(folder) : Reflect.apply(generateKeyPairSync, crypto, args);
    }
  );
  /** @type {(type: string, options: object, done: Function) => void} */
  const later = (type, options, done) => {
    if (!isUsual(type, options)) return void Reflect.apply(generateKeyPair, crypto, [type, options, done]);
    // This is the watched function, if the run watches for keys.
    const { publicKey, privateKey } = crypto.generateKeyPairSync("rsa", { modulusLength: BITS });
    queueMicrotask(() => done(null, publicKey, privateKey));
  };
  // The copy keeps what `promisify` needs.
  crypto.generateKeyPair = Object.setPrototypeOf(later, generateKeyPair);
  syncBuiltinESMExports();
}

/** @param {string} type @param {object} [options] */
function isUsual(type, options) {
  return type === "rsa" && JSON.stringify(options) === JSON.stringify({ modulusLength: BITS });
}

/** The keys take the pairs of primes in turn: (1, 0), (2, 0), (2, 1), (3, 0), and so on. */
function keyPair(/** @type {string} */ folder) {
  const number = nextNumber(folder);
  const first = Math.floor((1 + Math.sqrt(1 + 8 * number)) / 2);
  const p = prime(folder, first);
  const q = prime(folder, number - (first * (first - 1)) / 2);
  const d = inverse(EXPONENT, (p - 1n) * (q - 1n));
  const parts = { n: p * q, e: EXPONENT, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: inverse(q, p) };
  const jwk = Object.fromEntries(Object.entries(parts).map(([name, value]) => [name, base64Url(value)]));
  const privateKey = createPrivateKey({ key: { kty: "RSA", ...jwk }, format: "jwk" });
  return { privateKey, publicKey: createPublicKey(privateKey) };
}

/** Returns a number that no other process gets, because only one can make its file. */
function nextNumber(/** @type {string} */ folder) {
  let number = fs.readdirSync(folder).filter((name) => name.startsWith("rsa-")).length;
  while (!isMade(() => fs.writeFileSync(join(folder, `rsa-${number}`), "", { flag: "wx" }))) number++;
  return number;
}

function prime(/** @type {string} */ folder, /** @type {number} */ index) {
  const file = join(folder, `prime-${index}`);
  while (!fs.existsSync(file)) {
    const found = crypto.generatePrimeSync(BITS / 2, { bigint: true });
    if (found % EXPONENT === 1n) continue;
    // The file appears whole, and the first process wins.
    const own = `${file}-${crypto.randomUUID()}`;
    fs.writeFileSync(own, `${found}`);
    isMade(() => fs.linkSync(own, file));
  }
  return BigInt(fs.readFileSync(file, "utf8"));
}

/** @param {() => void} make - Makes a file. @returns {boolean} false if it was there already. */
function isMade(make) {
  try {
    make();
    return true;
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "EEXIST") return false;
    throw error;
  }
}

/** The extended algorithm of Euclid. */
function inverse(/** @type {bigint} */ value, /** @type {bigint} */ modulus) {
  let [rest, nextRest, factor, nextFactor] = [modulus, value % modulus, 0n, 1n];
  while (nextRest !== 0n) {
    const quotient = rest / nextRest;
    [rest, nextRest] = [nextRest, rest - quotient * nextRest];
    [factor, nextFactor] = [nextFactor, factor - quotient * nextFactor];
  }
  return (factor + modulus) % modulus;
}

function base64Url(/** @type {bigint} */ value) {
  const hex = value.toString(16);
  return Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, "hex").toString("base64url");
}
