/** Each rule for a token's chain has a case here. `chains.deep.test.ts` combines many more. */
import { expect, test } from "vitest";
import { type Chain, ec, rsa, Workshop } from "./chains.js";
import { newFolder } from "./support.js";

const ENDED = { flags: "-enddate 20210101000000Z" };
const CASES: [string, Chain][] = [
  ["accepted", { root: { flags: "-md sha1" }, middle: { basicConstraints: "CA:true,pathlen:0" } }],
  ["accepted", { root: { nameConstraints: "critical,permitted;dirName:acme" } }],
  ["accepted", { middle: { basicConstraints: "CA:true,pathlen:0" }, lower: { subject: "/O=Acme Ltd/CN=middle" } }],
  ["weak algorithm", { middle: { flags: "-md sha1" } }],
  ["too weak", { root: { key: rsa(1_024) } }],
  ["too weak", { signer: { key: ec("P-192") } }],
  ["so many issuers", { root: { basicConstraints: "CA:true,pathlen:0" } }],
  ["allow a name", { middle: { nameConstraints: "excluded;dirName:acme" } }],
  ["allow a name", { root: { nameConstraints: "permitted;DNS:a.test" }, signer: { subject: "/CN=ba.test" } }],
  ["extension 1.2.3", { middle: { "1.2.3": "critical,ASN1:NULL" } }],
  ["may not issue", { middle: { basicConstraints: "CA:false" } }],
  ["none of your certificates", { middle: { keyUsage: "digitalSignature" } }],
  ["not for time stamps", { signer: { keyUsage: "digitalSignature,keyAgreement" } }],
  ["not valid at", { middle: ENDED }],
];

test("a chain gets the verdict of OpenSSL, and a reason", async () => {
  const workshop = new Workshop(await newFolder());
  for (const [expected, chain] of CASES) {
    const { ours, openssl } = workshop.judge(chain);
    expect.soft(ours, JSON.stringify(chain)).toContain(expected);
    expect.soft(openssl).toContain(expected === "accepted" ? expected : "certificate verify error");
  }
});

test("the content of a token may be a constructed string", async () => {
  expect(new Workshop(await newFolder()).judge({}, { flags: "-stream" })).toEqual({
    ours: "accepted",
    openssl: "accepted",
  });
});

test("a bad certificate of an issuer does not hide its good one", async () => {
  const workshop = new Workshop(await newFolder());
  const others = [workshop.issue({ middle: ENDED })[1].certificate];
  // The list in a token is sorted, so the longer certificate comes later.
  const { ours, openssl } = workshop.judge({ middle: { nsComment: "renewed in time" } }, { others });
  expect([ours, openssl]).toEqual(["accepted", "accepted"]);
});

test("the search ends among certificates that all vouch for each other", async () => {
  const workshop = new Workshop(await newFolder());
  const others = Array.from(
    { length: 12 },
    (_, index) => workshop.issue({ root: { nsComment: `${index}` } })[0].certificate,
  );
  expect(workshop.judge({ root: ENDED }, { others }).ours).toContain("not valid at");
});
