/** Keys and certificates in the forms that the `openssl` command writes. */

import { execSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { need } from "@sealane/test-support/programs";
import { beforeAll, describe, expect, test } from "vitest";
import { readEncryptionKey, readMemberKey, readPrivateKey, readTlsIdentity } from "../src/files.js";
import { pemEncode } from "../src/index.js";
import { readChain } from "../src/input.js";
import { nativeKeyWrapping, nativeSuite as suite } from "../src/native.js";

need("openssl");

let dir = "";
const sh = (command: string): Buffer => execSync(command, { cwd: dir, stdio: "pipe" });
const text = (name: string): string => readFileSync(join(dir, name), "utf8");
const refusal = (code: string, part: string) =>
  expect.objectContaining({ code, message: expect.stringContaining(part) });

describe("OpenSSL", () => {
  beforeAll(() => {
    dir = mkdtempSync(join(tmpdir(), "sealane-openssl-"));
    sh(`set -e
      openssl req -x509 -newkey rsa:2048 -nodes -keyout rsa.key -subj /CN=root -out root.crt
      openssl pkey -in rsa.key -pubout -out rsa.pub
      openssl req -x509 -newkey ed25519 -nodes -keyout middle.key -subj /CN=middle -CA root.crt -CAkey rsa.key -out middle.crt
      for curve in P-384 P-256; do
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:$curve -nodes -keyout $curve.key -subj /CN=ada \\
          -CA middle.crt -CAkey middle.key -out $curve.crt
        openssl pkey -in $curve.key -pubout -out $curve.pub
        openssl pkcs12 -export -inkey $curve.key -in $curve.crt -certfile middle.crt -name Zoë -passout pass:x -out $curve.p12
      done`);
    return () => rmSync(dir, { recursive: true });
  });

  describe.each(["P-384", "P-256"])("a key on %s", (curve) => {
    const make = (command: string): Buffer => sh(command.replaceAll("NAME", curve));
    const publicOf = (pkcs8: Uint8Array) => pemEncode("PUBLIC KEY", suite.importPrivateKey(pkcs8).publicKey.spki);

    test.each([
      "openssl pkey -in NAME.key -text",
      "openssl pkey -in NAME.key -outform DER",
      "openssl pkcs8 -topk8 -nocrypt -in NAME.key -outform DER",
      "openssl pkcs8 -topk8 -nocrypt -in NAME.key -outform DER | openssl base64",
      "openssl ec -in NAME.key",
      "openssl ec -in NAME.key -no_public",
      "openssl ec -in NAME.key -conv_form compressed",
      "openssl ec -in NAME.key -param_enc explicit",
      "openssl ec -in NAME.key -param_out; openssl ec -in NAME.key",
      "openssl pkcs12 -in NAME.p12 -passin pass:x -nodes",
      "openssl pkcs12 -in NAME.p12 -passin pass:x -nodes -nocerts",
    ])("is read from %s", (command) => {
      expect(publicOf(readPrivateKey(make(command), "signing"))).toBe(text(`${curve}.pub`));
    });

    test.each([
      "openssl pkey -in NAME.key -aes256",
      "openssl pkcs8 -topk8 -in NAME.key -outform DER",
      "openssl pkcs8 -topk8 -in NAME.key -scrypt",
      "openssl pkcs8 -topk8 -in NAME.key -v1 PBE-SHA1-3DES",
      "openssl ec -in NAME.key -aes128",
      "openssl ec -in NAME.key -des3",
      "openssl pkcs12 -in NAME.p12 -passin pass:x",
    ])("needs its passphrase after %s", (command) => {
      const key = make(`${command} -passout 'pass:für Zoë'`);
      expect(publicOf(readPrivateKey(key, "signing", "für Zoë"))).toBe(text(`${curve}.pub`));
      expect(() => readPrivateKey(key, "signing")).toThrow(refusal("encrypted", "encrypted"));
      expect(() => readPrivateKey(key, "signing", "other")).toThrow(refusal("wrong-passphrase", "wrong"));
    });

    test.each([
      "openssl pkey -in NAME.key -pubout -text",
      "openssl pkey -in NAME.key -pubout -outform DER",
      "openssl ec -in NAME.key -pubout -conv_form compressed",
      "openssl ec -in NAME.key -pubout -param_enc explicit",
      "openssl x509 -in NAME.crt -text",
      "openssl x509 -in NAME.crt -pubkey",
      "openssl x509 -in NAME.crt -outform DER",
      "openssl x509 -in NAME.crt -addtrust clientAuth",
      "openssl req -new -key NAME.key -subj /CN=v1 | openssl x509 -req -CA root.crt -CAkey rsa.key",
      "cat root.crt NAME.crt middle.crt",
      "openssl crl2pkcs7 -nocrl -certfile middle.crt -certfile NAME.crt",
      "openssl crl2pkcs7 -nocrl -certfile middle.crt -certfile NAME.crt -outform DER",
    ])("is a member's key in %s", (command) => {
      expect(readMemberKey(make(command))).toBe(text(`${curve}.pub`));
    });
  });

  test.each([
    ["cat rsa.key", "cat root.crt"],
    ["openssl rsa -in rsa.key -traditional", "openssl rsa -in rsa.key -RSAPublicKey_out"],
    ["openssl rsa -in rsa.key -traditional -outform DER", "openssl rsa -in rsa.key -RSAPublicKey_out -outform DER"],
    ["openssl rsa -in rsa.key -traditional -aes256 -passout pass:word", "openssl rsa -in rsa.key -pubout -outform DER"],
  ])("the encryption key from %s opens what is sealed for %s", (privateForm, publicForm) => {
    const publicKey = readEncryptionKey(sh(publicForm));
    expect(publicKey).toBe(text("rsa.pub"));
    const wrapped = nativeKeyWrapping.wrap(publicKey, Uint8Array.of(7));
    expect(nativeKeyWrapping.unwrap(readPrivateKey(sh(privateForm), "encryption", "word"), wrapped)).toEqual(
      Uint8Array.of(7),
    );
  });

  test.each(["P-256 middle root", "root middle P-256", "middle root P-256 root"])(
    "the chain %s is put in order",
    (names) => {
      const certificate = names
        .split(" ")
        .map((name) => text(`${name}.crt`))
        .join("");
      const ordered = text("P-256.crt") + text("middle.crt") + text("root.crt");
      expect(
        readChain(certificate)
          .map((der) => pemEncode("CERTIFICATE", der))
          .join(""),
      ).toBe(ordered);
      expect(readTlsIdentity({ certificate, privateKey: text("P-256.key") }).certificate).toBe(ordered);
    },
  );

  test.each([
    ["cat P-256.key", readMemberKey, "wrong-kind", "-pubout"],
    ["cat P-256.p12", readMemberKey, "wrong-kind", "openssl pkcs12"],
    ["cat rsa.pub", readMemberKey, "wrong-kind", "RSA with 2,048 bits, but a member signs"],
    ["cat middle.crt", readMemberKey, "wrong-kind", "ed25519"],
    ["openssl ecparam -name secp521r1 -genkey | openssl pkey -pubout", readMemberKey, "wrong-kind", "secp521r1"],
    ["openssl req -new -key P-256.key -subj /CN=a", readMemberKey, "wrong-kind", "CERTIFICATE REQUEST"],
    ["cat P-256.crt P-384.crt", readMemberKey, "ambiguous", "not one chain"],
    ["cat P-256.pub P-384.pub", readMemberKey, "ambiguous", "several public keys"],
    ["head -n 3 P-256.crt", readMemberKey, "damaged", "cut"],
    ["sed 3d P-256.crt", readMemberKey, "damaged", "not a whole certificate"],
    ["openssl genrsa 3072 | openssl pkey -pubout", readEncryptionKey, "wrong-kind", "3,072 bits, but"],
    ["cat P-256.pub", readEncryptionKey, "wrong-kind", "2,048 bits"],
    ["cat P-256.key P-384.key", (key: Uint8Array) => readPrivateKey(key, "signing"), "ambiguous", "several"],
    [
      "cat rsa.key",
      (privateKey: Uint8Array) => readTlsIdentity({ certificate: text("P-256.crt"), privateKey }),
      "wrong-kind",
      "belong",
    ],
  ])("%s is refused with its cause", (command, read, code, part) => {
    expect(() => read(sh(command))).toThrow(refusal(code, part));
  });
});
