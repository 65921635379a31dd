/** OpenSSL reads our certificates as we do, and its TLS accepts them. */

import { createPublicKey, X509Certificate } from "node:crypto";
import type { AddressInfo } from "node:net";
import { connect, createServer, type TLSSocket } from "node:tls";
import { describe, expect, test } from "vitest";
import { createSelfSigned, createServiceIdentity, endorse, nobleSuite, pemEncode } from "../src/index.js";
import { nativeSuite } from "../src/native.js";

const YEAR_MS = 365 * 86_400_000;
const times = { notBefore: new Date(Date.now() - YEAR_MS), notAfter: new Date(Date.now() + YEAR_MS) };

describe.each([
  { suite: nativeSuite, curve: "P-384" },
  { suite: nobleSuite, curve: "P-256" },
] as const)("certificates of the $suite.name suite on $curve", ({ suite, curve }) => {
  const service = createServiceIdentity(suite, { name: "Test service", curve, ...times });
  const node = suite.generateKeyPair(curve);
  const options = { publicKey: node.publicKey, name: "node", hosts: ["127.0.0.1", "::1", "localhost"], ...times };
  const endorsed = endorse(suite, service, options);
  const serviceX509 = new X509Certificate(service.certificate);

  test("OpenSSL reads them as we do", () => {
    const x509 = new X509Certificate(endorsed);
    expect(x509.checkIssued(serviceX509)).toBe(true);
    expect(x509.verify(serviceX509.publicKey)).toBe(true);
    expect(serviceX509.verify(serviceX509.publicKey)).toBe(true);
    expect([x509.ca, serviceX509.ca]).toEqual([false, true]);
    expect(x509.subject).toBe("CN=node");
    expect(x509.issuer).toBe("CN=Test service");
    expect(new Date(x509.validTo).getTime()).toBe(Math.floor(times.notAfter.getTime() / 1_000) * 1_000);
    expect([x509.checkIP("127.0.0.1"), x509.checkIP("::1"), x509.checkHost("localhost")]).not.toContain(undefined);
    expect([x509.checkIP("127.0.0.2"), x509.checkHost("example.org")]).toEqual([undefined, undefined]);
    expect(
      x509.publicKey.equals(createPublicKey({ key: Buffer.from(node.publicKey.spki), format: "der", type: "spki" })),
    ).toBe(true);
  });

  test.each(["127.0.0.1", "localhost"])("mutual TLS works if both ends trust the service, for %s", async (host) => {
    const ca = pemEncode("CERTIFICATE", service.certificate);
    const key = pemEncode("PRIVATE KEY", suite.exportPrivateKey(node.privateKey));
    const cert = pemEncode("CERTIFICATE", endorsed);
    expect(await handshake({ ca, key, cert }, { ca, key, cert }, host)).toEqual({ client: true, server: true });
  });

  test("TLS refuses a certificate of another service", async () => {
    const stranger = createServiceIdentity(suite, { name: "Test service", curve, ...times });
    const key = pemEncode("PRIVATE KEY", suite.exportPrivateKey(node.privateKey));
    const cert = pemEncode("CERTIFICATE", endorse(suite, stranger, options));
    const ca = pemEncode("CERTIFICATE", service.certificate);
    await expect(handshake({ ca, key, cert }, { ca }, "127.0.0.1")).rejects.toThrow(/verify|signature|certificate/);
  });

  test("a client that trusts a self-signed certificate accepts it", async () => {
    const key = pemEncode("PRIVATE KEY", suite.exportPrivateKey(node.privateKey));
    const cert = pemEncode(
      "CERTIFICATE",
      createSelfSigned(suite, node, { ...options, publicKey: undefined, name: "node" }),
    );
    expect(await handshake({ ca: cert, key, cert }, { ca: cert, key, cert }, "127.0.0.1")).toMatchObject({
      client: true,
    });
  });
});

interface TlsIdentity {
  readonly ca: string;
  readonly key?: string;
  readonly cert?: string;
}

/**
 * Makes one TLS 1.3 handshake on this machine.
 * @returns Whether each end accepted the other's certificate.
 */
async function handshake(
  serverIdentity: TlsIdentity,
  clientIdentity: TlsIdentity,
  host: string,
): Promise<{ client: boolean; server: boolean }> {
  const server = createServer({
    ...serverIdentity,
    requestCert: true,
    rejectUnauthorized: false,
    minVersion: "TLSv1.3",
  });
  const accepted = new Promise<TLSSocket>((resolve, reject) => {
    server.once("secureConnection", resolve);
    server.once("tlsClientError", reject);
  });
  accepted.catch(() => undefined); // The client's error is reported instead.
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  // A listening TCP server has an address of this form (node:net documentation).
  const { port } = server.address() as AddressInfo;
  const servername = host === "127.0.0.1" ? "" : host;
  // Node checks that the certificate names `servername`, or the address if that is empty.
  const client = connect({ ...clientIdentity, host: "127.0.0.1", port, servername });
  try {
    await new Promise<void>((resolve, reject) => {
      client.once("secureConnect", resolve);
      client.once("error", reject);
    });
    const serverSide = await accepted;
    const result = { client: client.authorized, server: serverSide.authorized };
    serverSide.destroy();
    return result;
  } finally {
    client.destroy();
    await new Promise<void>((resolve) => server.close(() => resolve()));
  }
}
