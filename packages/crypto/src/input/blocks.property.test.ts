import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createServiceIdentity, endorse } from "../certificates/certificate-create.js";
import { pemEncode } from "../encoding/pem.js";
import { readEncryptionKey, readMemberKey, readPrivateKey } from "../files/keys.js";
import { readServiceCertificate } from "../files/service-certificate.js";
import { nativeSuite as suite } from "../suites/native-suite.js";
import { looksLikeKey } from "./blocks.js";
import { readCertificates, readChain, readPublicKey } from "./certificates.js";
import { InputError } from "./errors.js";
import { decodeText } from "./text.js";

const times = { notBefore: new Date("2025-01-01"), notAfter: new Date("2035-01-01") };
const service = createServiceIdentity(suite, { name: "service", ...times });
const { publicKey, privateKey } = suite.generateKeyPair("P-256");
const node = endorse(suite, service, { publicKey, name: "node", hosts: ["a"], ...times });
const pkcs8 = suite.exportPrivateKey(privateKey);

const styles = fc.record({
  columns: fc.constantFrom(4, 63, 64, 76, 1_000),
  lineEnd: fc.constantFrom("\n", "\r\n", "\r", " \n", "\n\n", "\n\t  ", " ", "\\n", "\\r\\n"),
  before: fc.constantFrom("", "\uFEFF", "\n", "subject=CN = Zoë\n", '"', "0 s:/CN=a\n"),
  after: fc.constantFrom("", "\n", "\n\n", "\0", '"', "\n---\nthe end"),
  encode: fc.constantFrom<(text: string) => Uint8Array | string>(
    (text) => text,
    (text) => Buffer.from(text),
    (text) => Buffer.from(text, "latin1"),
    (text) => Buffer.from(text, "utf16le"),
    (text) => Buffer.from(text, "utf16le").swap16(),
    (text) => Buffer.from(text, "utf16le").toString(),
    (text) => Buffer.from(text).toString("base64"),
  ),
});

function written(style: typeof styles extends fc.Arbitrary<infer T> ? T : never, blocks: [string, Uint8Array][]) {
  const lines = blocks.flatMap(([label, der]) => {
    const body = Buffer.from(der).toString("base64");
    return [
      `-----BEGIN ${label}-----`,
      ...(body.match(new RegExp(`.{1,${style.columns}}`, "g")) ?? []),
      `-----END ${label}-----`,
    ];
  });
  return style.encode(style.before + lines.join(style.lineEnd) + style.after);
}

test("any way to write a key and its chain, in any order, gives the same key and chain", async () => {
  const blocks: [string, Uint8Array][] = [
    ["CERTIFICATE", node],
    ["CERTIFICATE", service.certificate],
    ["X509 CERTIFICATE", node],
    ["PRIVATE KEY", pkcs8],
  ];
  await fc.assert(
    fc.property(styles, fc.shuffledSubarray(blocks, { minLength: blocks.length }), (style, shuffled) => {
      const input = written(style, shuffled);
      expect(readChain(input).map((der) => pemEncode("X", der))).toEqual(
        [node, service.certificate].map((der) => pemEncode("X", der)),
      );
      expect(readServiceCertificate(input)).toBe(pemEncode("CERTIFICATE", service.certificate));
      expect(pemEncode("X", readPublicKey(input))).toBe(pemEncode("X", publicKey.spki));
      expect(suite.importPrivateKey(readPrivateKey(input, "signing")).publicKey.spki).toEqual(publicKey.spki);
      if (typeof input === "string") expect(looksLikeKey(input)).toBe(true);
    }),
    { numRuns: 50 },
  );
});

test("paths do not look like keys", () => {
  for (const path of ["a", "node0/member0.private.pem", "C:\\new\\root.pem", "MIGRATIONS/key", "/dev/fd/63", "data"]) {
    expect(looksLikeKey(path), path).toBe(false);
  }
});

test("a changed input gives a result or an InputError, and nothing else", async () => {
  const samples = [
    node,
    pkcs8,
    publicKey.spki,
    Buffer.from(pemEncode("CERTIFICATE", node) + pemEncode("PRIVATE KEY", pkcs8)),
  ];
  const readers = [
    decodeText,
    readCertificates,
    readChain,
    readPublicKey,
    readMemberKey,
    readEncryptionKey,
    readServiceCertificate,
  ];
  const edits = fc.array(fc.tuple(fc.nat(2_000), fc.nat(2), fc.array(fc.nat(255), { maxLength: 2 })), {
    minLength: 1,
    maxLength: 3,
  });
  await fc.assert(
    fc.property(fc.constantFrom(...samples), edits, (sample, changes) => {
      const bytes = [...sample];
      for (const [at, removed, added] of changes) bytes.splice(at % bytes.length, removed, ...added);
      for (const read of [...readers, (input: Uint8Array) => readPrivateKey(input, "signing")]) {
        try {
          read(Uint8Array.from(bytes));
        } catch (error) {
          expect(error).toBeInstanceOf(InputError);
        }
      }
    }),
    { numRuns: 200 },
  );
});

// A parser with quadratic time would need minutes for each of these.
test.each([
  " ",
  "-",
  "A",
  "\\n",
  "-----BEGIN ",
  "-----BEGIN A-----",
  "-----BEGIN A----------END A-----",
  '"d" ',
  "MIGHAgEA",
])("250 kB of %j is refused", (unit) => {
  const text = `-----BEGIN A-----${unit.repeat(250_000 / unit.length)}`;
  for (const input of [text, text.slice(17)]) {
    expect(() => readCertificates(input)).toThrow(InputError);
    looksLikeKey(input);
  }
});

test("a token and a member's pass count as keys, so that no message shows them", () => {
  const pass = `${"a1".repeat(32)}.1798275168964.${"b2".repeat(96)}\n`;
  for (const text of [pass, "eyJhbGci.eyJpc3Mi.c2ln", "Bearer eyJhbGci.eyJpc3Mi.c2ln"]) {
    expect(looksLikeKey(text)).toBe(true);
  }
});
