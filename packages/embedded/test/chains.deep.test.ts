/** Compares our verdict on generated chains with OpenSSL's. SEALANE_SEED draws other mixes. */
import { createHash } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { type Chain, ec, type Link, rsa, Workshop } from "./chains.js";
import { newFolder } from "./support.js";

const SEED = process.env.SEALANE_SEED ?? "1";
const MIXES = 200;
const LONG = { timeout: 600_000 };
const each = (field: string, ...values: string[]): Link[] => values.map((value) => ({ [field]: value }));

const TRAITS = [
  ...each("key", rsa(1_024), rsa(1_536), rsa(2_048), ...["P-192", "P-224", "P-521", "brainpoolP256r1"].map(ec)),
  ...each("key", `${ec("P-256")} -pkeyopt ec_param_enc:explicit`),
  ...each("flags", "-md sha1", "-md sha224", "-md sha512", "-enddate 20210101000000Z"),
  ...each("flags", "-startdate 20900101000000Z -enddate 20910101000000Z"),
  ...each("basicConstraints", "", "CA:false", "CA:true", ...[-1, 0, 1, 2].map((most) => `CA:true,pathlen:${most}`)),
  ...each("keyUsage", "", "digitalSignature", "nonRepudiation", "digitalSignature,keyCertSign", "cRLSign"),
  ...each("keyUsage", "digitalSignature,decipherOnly", "DER:030100", "ASN1:NULL"),
  ...each("extendedKeyUsage", "", "timeStamping", "critical,serverAuth", "critical,timeStamping,codeSigning"),
  ...each("1.2.3", "ASN1:NULL", "critical,ASN1:NULL"),
  ...each("subjectAltName", "critical,DNS:a.test", "DNS:b.test", "ASN1:NULL"),
  ...each("nameConstraints", "critical,permitted;DNS:a.test", "permitted;dirName:acme", "excluded;dirName:other"),
  ...each("subject", "/O=Other/CN=x", "/O=Acme Ltd/CN=root"),
  { certificatePolicies: "critical,1.2.3" },
  { policyConstraints: "critical,requireExplicitPolicy:0" },
  { inhibitAnyPolicy: "critical,0" },
  { crlDistributionPoints: "critical,URI:http://a.test/" },
  { authorityInfoAccess: "critical,OCSP;URI:http://a.test/" },
  { subjectKeyIdentifier: "critical,hash" },
  { proxyCertInfo: "language:id-ppl-inheritAll" },
];
const names = (...values: string[]) => each("subjectAltName", ...values);
/** Each constraint meets each name of its row. */
const NAMES: [string[], Link[]][] = [
  [
    ["DNS:a.test", "DNS:.a.test"],
    [
      ...names("DNS:A.test", "DNS:x.a.test", "DNS:xa.test", "DNS:a.test,DNS:b.test"),
      ...each("subject", "/CN=x.a.test", "/CN=b.test"),
      { subject: "/CN=b.test", subjectAltName: "DNS:x.a.test" },
    ],
  ],
  [
    ["email:a.test", "email:.a.test", "email:u@a.test"],
    [
      ...names("email:u@A.test", "email:U@a.test", "email:u@x.a.test", "email:none"),
      { subject: "/CN=x/emailAddress=u@a.test" },
    ],
  ],
  [["URI:a.test", "URI:.a.test"], names("URI:http://a.test:80/x", "URI:http://x.a.test", "URI:urn:a.test")],
  [
    ["IP:192.0.2.0/255.255.255.128", "IP:2001:db8::/ffff:ffff::"],
    names("IP:192.0.2.1", "IP:192.0.2.129", "IP:2001:db8::1"),
  ],
  [
    ["dirName:acme"],
    [...each("subject", "/O= acme LTD/CN=x", "/O=Acme Ltd2", "/O=Äcme Ltd", "/CN=x"), ...names("dirName:other")],
  ],
  [["RID:1.2.3", "otherName:1.2.3;UTF8:x"], names("RID:1.2.3", "otherName:1.2.3;UTF8:x", "otherName:1.2.4;UTF8:x")],
];

async function compare(cases: readonly { chain: Chain; trusted?: number }[]): Promise<void> {
  const workshop = new Workshop(await newFolder());
  const differences: string[] = [];
  let accepted = 0;
  for (const { chain, trusted = 0 } of cases) {
    const { ours, openssl } = workshop.judge(chain, { trusted });
    if (ours === "accepted") accepted++;
    // OpenSSL lets a trusted certificate issue others without the CA flag. We do not.
    const isStricter = chain[trusted === 0 ? "root" : "middle"]?.basicConstraints === "" && /may not issue/.test(ours);
    if ((ours === "accepted") !== (openssl === "accepted") && !isStricter)
      differences.push(JSON.stringify({ SEED, chain, trusted, ours, openssl }));
    await nextTurn(); // The test runner needs to hear from this worker.
  }
  expect(differences).toEqual([]);
  expect(Math.min(accepted, cases.length - accepted)).toBeGreaterThan(cases.length / 10);
}

test("each trait in each position", LONG, () =>
  compare(["root", "middle", "signer"].flatMap((name) => TRAITS.map((trait) => ({ chain: { [name]: trait } })))),
);

test("each algorithm of an issuer", LONG, () => {
  const hashes = ["md5", "sha1", "sha224", "sha384", "sha3-256"].map((hash) => `-md ${hash}`);
  const padded = ["sha1", "sha256", "sha512"].map((hash) => `-md ${hash} -sigopt rsa_padding_mode:pss`);
  return compare([
    ...each("flags", ...hashes, ...padded).map((signer) => ({ chain: { middle: { key: rsa(2_048) }, signer } })),
    ...each("key", "ED25519", "ED448", "RSA-PSS").map((middle) => ({ chain: { middle } })),
  ]);
});

test.each(["permitted", "excluded"])("each name against each %s subtree", LONG, (list) =>
  compare(
    NAMES.flatMap(([bases, signers]) =>
      bases.flatMap((base) =>
        signers.map((signer) => ({ chain: { middle: { nameConstraints: `${list};${base}` }, signer } })),
      ),
    ),
  ),
);

test("mixes of traits, with a root or an issuer below it as the trusted certificate", LONG, () => {
  let draws = 0;
  const below = (count: number) => createHash("sha256").update(`${SEED} ${draws++}`).digest().readUInt32BE() % count;
  const link = () => (below(3) === 0 ? {} : TRAITS[below(TRAITS.length)]);
  const draw = () => ({ chain: { root: link(), middle: link(), lower: link(), signer: link() }, trusted: below(2) });
  return compare(Array.from({ length: MIXES }, draw));
});
