/**
 * The `openssl` command reads what this package makes, and this package reads what the command
 * makes. Both give the same verdict on each bad certificate, except where the tables say why not.
 */

import { execFile, execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { need } from "@sealane/test-support/programs";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import {
  CertificateError,
  createServiceIdentity,
  endorse,
  endorseService,
  nobleSuite,
  parseCertificate,
  pemDecode,
  pemEncode,
  verifyEndorsement,
} from "../src/index.js";
import { nativeSuite } from "../src/native.js";
import { CHAIN_CASES } from "./certificates/chain-cases.js";
import { CONTENT_CASES } from "./certificates/content-cases.js";
import { ENCODING_CASES } from "./certificates/encoding-cases.js";
import { EXTENSION_CASES } from "./certificates/extension-cases.js";
import { NOW_MS, type Shown, shown } from "./certificates/issue.js";

need("openssl");

const isOpenssl30 = execFileSync("openssl", ["version"], { encoding: "utf8" }).startsWith("OpenSSL 3.0.");
const YEAR_MS = 365 * 86_400_000;
const times = { notBefore: new Date(Date.now() - YEAR_MS), notAfter: new Date(Date.now() + YEAR_MS) };

describe("the openssl command", () => {
  let folder = "";
  const openssl = (...words: string[]) => execFileSync("openssl", words, { cwd: folder, stdio: "pipe" }).toString();
  const readPem = (label: string, file: string) => pemDecode(label, readFileSync(join(folder, file), "latin1"));
  const suite = nativeSuite;

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), "sealane-crypto-"));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  test("verifies our chain under its strict rules", () => {
    const service = createServiceIdentity(suite, { name: "Test service", ...times });
    const { publicKey } = suite.generateKeyPair("P-384");
    const endorsed = endorse(suite, service, { publicKey, name: "node", hosts: ["node.example"], ...times });
    writeFileSync(join(folder, "service.pem"), pemEncode("CERTIFICATE", service.certificate));
    writeFileSync(join(folder, "node.pem"), pemEncode("CERTIFICATE", endorsed));
    for (const purpose of ["sslserver", "sslclient"]) {
      const words = ["-x509_strict", "-check_ss_sig", "-purpose", purpose, "-CAfile", "service.pem", "node.pem"];
      expect(openssl("verify", ...words)).toContain("node.pem: OK");
    }
  });

  test("verifies a chain through the identities that a service had before, and none that is longer", () => {
    const identity = (name: string, pathLength: number) => createServiceIdentity(suite, { name, pathLength, ...times });
    const services = [identity("one", 0), identity("two", 1), identity("three", 2)] as const;
    const [first, second, third] = services;
    const { publicKey } = suite.generateKeyPair("P-384");
    const node = endorse(suite, first, { publicKey, name: "node", hosts: [], ...times });
    const links = [
      endorseService(suite, second, first.certificate, { pathLength: 0, ...times }),
      endorseService(suite, third, second.certificate, { pathLength: 1, ...times }),
    ];
    const pem = (der: Uint8Array) => pemEncode("CERTIFICATE", der);
    writeFileSync(join(folder, "node.pem"), pem(node));
    writeFileSync(join(folder, "links.pem"), links.map(pem).join(""));
    writeFileSync(join(folder, "third.pem"), pem(third.certificate));
    const words = ["-x509_strict", "-untrusted", "links.pem", "-CAfile", "third.pem", "node.pem"];
    expect(openssl("verify", ...words)).toContain("node.pem: OK");

    const short = endorseService(suite, third, second.certificate, { pathLength: 0, ...times });
    writeFileSync(join(folder, "links.pem"), [links[0] ?? node, short].map(pem).join(""));
    expect(() => openssl("verify", ...words)).toThrow();
    const service = createServiceIdentity(suite, { name: "s", ...times });
    expect(() => endorseService(suite, service, node, { pathLength: 0, ...times })).toThrow(CertificateError);
  });

  test("makes keys we read, and reads the ones we make", () => {
    openssl("genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-384", "-out", "key.pem");
    const pkcs8 = readPem("PRIVATE KEY", "key.pem");
    for (const each of [nobleSuite, nativeSuite]) {
      const { privateKey, publicKey } = each.importPrivateKey(pkcs8);
      expect(each.exportPrivateKey(privateKey)).toEqual(pkcs8);
      writeFileSync(join(folder, "ours.pem"), pemEncode("PRIVATE KEY", each.exportPrivateKey(privateKey)));
      expect(openssl("pkey", "-in", "ours.pem", "-check", "-noout")).toContain("Key is valid");
      openssl("pkey", "-in", "ours.pem", "-pubout", "-out", "public.pem");
      expect(readPem("PUBLIC KEY", "public.pem")).toEqual(publicKey.spki);
    }
  });

  test("makes endorsements we believe, with every form of authority key identifier", () => {
    const curve = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:secp384r1", "-nodes", "-sha384"];
    const usage = ["-addext", "keyUsage=critical,keyCertSign,cRLSign"];
    openssl("req", "-x509", ...curve, ...usage, "-subj", "/O=Test/CN=service", "-keyout", "ca.key", "-out", "ca.pem");
    openssl("req", "-new", ...curve, "-subj", "/CN=node", "-keyout", "node.key", "-out", "node.csr");
    for (const authority of ["keyid", "issuer:always", "keyid:always,issuer:always"]) {
      const lines = [
        `authorityKeyIdentifier=${authority}`,
        "subjectAltName=IP:10.0.0.1,DNS:node.example,email:a@example.org",
      ];
      writeFileSync(join(folder, "node.cnf"), lines.join("\n"));
      const issue = ["-in", "node.csr", "-CA", "ca.pem", "-CAkey", "ca.key", "-sha384", "-extfile", "node.cnf"];
      openssl("x509", "-req", ...issue, "-days", "30", "-CAcreateserial", "-out", "endorsed.pem");
      const endorsed = readPem("CERTIFICATE", "endorsed.pem");
      const anchor = readPem("CERTIFICATE", "ca.pem");
      for (const each of [nobleSuite, nativeSuite]) {
        const certificate = verifyEndorsement(each, endorsed, anchor, { nowMs: Date.now() });
        expect(certificate).toMatchObject({ subject: "node", issuer: "service", hosts: ["10.0.0.1", "node.example"] });
      }
    }
  });

  test("makes RSA certificates, which are refused", () => {
    openssl(
      "req",
      "-x509",
      "-newkey",
      "rsa:2048",
      "-nodes",
      "-subj",
      "/CN=rsa",
      "-keyout",
      "rsa.key",
      "-out",
      "rsa.pem",
    );
    const der = readPem("CERTIFICATE", "rsa.pem");
    expect(() => parseCertificate(suite, der)).toThrow(expect.objectContaining({ code: "unsupported-algorithm" }));
  });
});

test("OpenSSL accepts what we accept, except where the table says why not", async () => {
  const all = [...ENCODING_CASES, ...CONTENT_CASES, ...EXTENSION_CASES, ...CHAIN_CASES];
  const verdicts = await opensslVerdicts(all.map(([, , make]) => shown(make())));
  const differences: string[] = [];
  for (const [index, [verdict, name, , departure]] of all.entries()) {
    const ours = verdict === "accepted";
    const theirs = verdicts[index] === true;
    const reason = ours
      ? departure !== undefined && "looser" in departure
      : departure !== undefined && "stricter" in departure;
    if (ours !== theirs && !reason)
      differences.push(`${name}: we say ${verdict}, OpenSSL ${theirs ? "accepts" : "refuses"}`);
    // The reasons are those for OpenSSL 3.0. A later version may refuse more.
    if (ours === theirs && departure !== undefined && isOpenssl30) {
      differences.push(`${name}: OpenSSL agrees, so there is nothing to explain`);
    }
  }
  expect(differences.join("\n")).toBe("");
});

/** Runs the command once for all certificates with one anchor, because starting it takes long. */
async function opensslVerdicts(all: readonly Required<Shown>[]): Promise<readonly boolean[]> {
  const folder = mkdtempSync(join(tmpdir(), "sealane-certificates-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const write = (name: string, der: Uint8Array) => writeFileSync(join(folder, name), pemEncode("CERTIFICATE", der));
  const byAnchor = new Map<string, { readonly anchor: string; readonly files: string[] }>();
  for (const [index, { leaf, anchor }] of all.entries()) {
    const key = Buffer.from(anchor).toString("hex");
    const group = byAnchor.get(key) ?? { anchor: `anchor-${index}.pem`, files: [] };
    if (group.files.length === 0) write(group.anchor, anchor);
    byAnchor.set(key, group);
    write(`${index}.pem`, leaf);
    group.files.push(`${index}.pem`);
  }
  const accepted = new Set<string>();
  for (const { anchor, files } of byAnchor.values()) {
    for (const purpose of ["sslserver", "sslclient"]) {
      const words = ["-auth_level", "2", "-attime", String(NOW_MS / 1_000), "-purpose", purpose, "-CAfile", anchor];
      const output = await run(folder, ["verify", "-no-CApath", "-no-CAstore", ...words, ...files]);
      for (const [, file = ""] of output.matchAll(/^(\S+): OK$/gm)) accepted.add(file);
    }
  }
  return all.map((_, index) => accepted.has(`${index}.pem`));
}

/**
 * Returns the standard output. The exit code only says that one of many certificates was refused.
 */
function run(folder: string, words: readonly string[]): Promise<string> {
  return new Promise((resolve) => {
    execFile("openssl", words, { cwd: folder }, (_, stdout) => resolve(stdout));
  });
}
