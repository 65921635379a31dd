/** Certificates that other tools issue, and the names that they prove. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readCertificates } from "@sealane/crypto/input";
import { readIssued } from "@sealane/crypto/internal";
import { need, program } from "@sealane/test-support/programs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { checkPeer } from "../../src/tcp/peer.js";
import { dial, errorOf, PEMS, startListener } from "./pair.js";

need("openssl", "python3");

const P256 = "-newkey ec -pkeyopt ec_paramgen_curve:P-256";
const UUID = "2.25.329800735698586629295641978511506172918";
let cwd = "";
const file = (name: string): string => join(cwd, name);
const openssl = (line: string) => execFileSync("openssl", line.trim().split(/ +/), { cwd, stdio: "pipe" });

/** Without a configuration of the system, each certificate has only what the test asks for. */
const REQUEST = "req -config empty.cnf -utf8 -nodes";

function createAuthority(name: string, options: string): void {
  openssl(
    `${REQUEST} -x509 ${options} -subj /CN=CA -keyout ${name}.key -out ${name}.crt -addext basicConstraints=CA:TRUE`,
  );
}

function issue(options: string, authority = "ca"): void {
  const subject = options.includes("-subj") ? "" : "-subj /CN=a";
  const key = options.includes("-key ") ? "" : "-key a.key";
  openssl(`${REQUEST} -x509 ${key} ${subject} -out a.crt -CA ${authority}.crt -CAkey ${authority}.key ${options}`);
}

/** The listener is the judge of the certificate, and the dialler must read it as its own. */
async function meet(authority = "ca", peer?: string) {
  const credentials = { key: PEMS.server, certificate: PEMS.server, authority: file(`${authority}.crt`) };
  const { port, accepted, events } = await startListener({ credentials, ...(peer && { peer }) });
  const dialled = dial(port, {
    credentials: { key: file("a.key"), certificate: file("a.crt"), authority: PEMS.server },
  });
  return { dialled, events, peer: () => dialled.then(async () => (await accepted.find()).peer) };
}

beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), "sealane-issued-"));
  writeFileSync(file("empty.cnf"), "[req]\ndistinguished_name=none\n[none]\n");
  createAuthority("ca", `${P256} -set_serial 0`);
  openssl("ecparam -name prime256v1 -genkey -out a.key");
  openssl("ec -in a.key -conv_form compressed -out compressed.key");
  openssl("ec -in a.key -param_enc explicit -out explicit.key");
});
afterAll(() => rmSync(cwd, { recursive: true }));

test.each([
  "-set_serial 0",
  "-set_serial -5",
  `-set_serial 0x${"ff".repeat(24)}`,
  "-sha512",
  "-subj /O=x+OU=y+CN=a -multivalue-rdn",
  "-key compressed.key",
  "-key explicit.key",
  "-addext basicConstraints=CA:FALSE,pathlen:0",
  "-addext 2.5.29.19=DER:3003010100",
  "-addext 2.5.29.15=DER:0303008000",
  `-addext ${UUID}=ASN1:NULL -addext extendedKeyUsage=${UUID},clientAuth`,
  "-addext 2.5.29.32=critical,DER:3006300406022a03",
])("a certificate from OpenSSL with %s is read", async (options) => {
  issue(options);
  expect((await (await meet()).peer()).name).toBe("a");
});

test.each([
  ["-newkey rsa:2048", ""],
  ["-newkey rsa:2048", "-sigopt rsa_padding_mode:pss -sha384"],
  ["-newkey ed25519", ""],
  ["-newkey ec -pkeyopt ec_paramgen_curve:P-521", "-sha512"],
])("an authority with %s %s can issue, and another one of its name cannot", async (key, options) => {
  createAuthority("other", key);
  issue(options, "other");
  expect((await (await meet("other")).peer()).name).toBe("a");
  expect((await errorOf((await meet("ca")).dialled)).code).toBe("refused");
});

test.each([
  ["/", "DNS:db.example,IP:10.0.0.1", "db.example", ["db.example", "10.0.0.1"], "10.0.0.1"],
  ["/O=Harbour", "URI:spiffe://example/db", "spiffe://example/db", [], "spiffe://example/db"],
  ["/O=Harbour", "URI:spiffe://example/db,DNS:db", "db", ["db"], "spiffe://example/db"],
  ["/O=Harbour", "email:a@example.com", "a@example.com", [], "a@example.com"],
  ["/CN=Users/CN=älice", "DNS:db", "Users/älice", ["db"], "älice"],
])("the subject %s with %s has the name %s", async (subject, names, name, hosts, allowed) => {
  issue(`-subj ${subject} -addext subjectAltName=critical,${names}`);
  expect(await (await meet("ca", allowed)).peer()).toMatchObject({ name, hosts });
});

test("a certificate without a name has that of its key, and its subject's bytes are no name", async () => {
  issue("-subj /");
  const { name, fingerprint } = await (await meet()).peer();
  expect(name).toBe(`sha256:${fingerprint}`);
  expect((await errorOf((await meet("ca", "3000")).dialled)).code).toBe("refused");
});

test.each([
  [P256, "-sha1", /signature must be .*SHA-256/],
  ["-newkey rsa:1024", "", /authority's key must be .*2,048 bits/],
  [`${P256} -addext nameConstraints=critical,permitted;DNS:example`, "", /authority's extension 2.5.29.30 /],
  [`${P256} -addext keyUsage=digitalSignature`, "", /keyCertSign/],
  [P256, `-addext ${UUID}=critical,ASN1:NULL`, new RegExp(`its extension ${UUID} `)],
  [P256, "-addext 2.5.29.17=DER:3003870101", /extension subjectAltName must/],
  [P256, "-addext extendedKeyUsage=codeSigning", /serverAuth or clientAuth/],
  [P256, "-addext basicConstraints=CA:TRUE", /CA:FALSE/],
])("the refusal of %s %s names the field and the rule", (key, options, rule) => {
  createAuthority("other", key);
  issue(options, "other");
  const [leaf, authority] = ["a.crt", "other.crt"].map((name) => readCertificates(readFileSync(file(name)))[0]);
  expect(checkPeer(leaf, [readIssued(authority)], undefined)).toMatchObject({
    error: { message: expect.stringMatching(rule) },
  });
});

test("no changed bit of a certificate's signed part or signature is trusted", () => {
  issue("-addext subjectAltName=DNS:a,IP:::1 -addext keyUsage=critical,digitalSignature");
  const [leaf, authority] = ["a.crt", "ca.crt"].map((name) => readCertificates(readFileSync(file(name)))[0]);
  const isTrusted = (der: Uint8Array) => !("error" in checkPeer(der, [readIssued(authority)], undefined));
  expect(isTrusted(leaf)).toBe(true);
  const trusted = [...leaf.keys()].filter((at) => isTrusted(leaf.with(at, leaf[at] ^ (1 << (at % 8)))));
  expect(trusted).toEqual([]);
});

test("a certificate from Python is read, whose issuer has another case and type of string", async () => {
  const script = `
import datetime
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.x509.name import _ASN1Type as Type
key = lambda name: serialization.load_pem_private_key(open(name, "rb").read(), None)
name = lambda text, kind: x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, text, kind)])
now, year = datetime.datetime.now(), datetime.timedelta(365)
built = x509.CertificateBuilder(
    name("ca", Type.PrintableString), name("船", Type.UniversalString), key("a.key").public_key(),
    x509.random_serial_number(), now - year, now + year,
).add_extension(x509.SubjectAlternativeName([]), False).sign(key("ca.key"), hashes.SHA256())
open("a.crt", "wb").write(built.public_bytes(serialization.Encoding.PEM))`;
  execFileSync(program("python3"), ["-c", script], { cwd, stdio: "pipe" });
  expect((await (await meet()).peer()).name).toBe("船");
});
