/**
 * Step 1: one node founds the service, and the other joins it (docs/spec/ledger.md §12). A token in
 * an invitation takes the place of the members' ballots.
 *
 *     request   node key | encryption key | HMAC of both with the token
 *     answer    certificate | ledger secret under the encryption key | the service's signature of both
 */
import { createServiceIdentity, endorse, type PublicKey, parseCertificate, spkiHash } from "@sealane/crypto";
import { nativeKeyWrapping, nativeSuite as suite } from "@sealane/crypto/native";
import { fromUtf8, type NodeId, parseNodeId, utf8 } from "@sealane/wire";
import { Reader, Writer } from "@sealane/wire/codec";

/** No clock takes part in a certificate. docs/design.md says why. */
const ALWAYS = { notBefore: new Date(0), notAfter: new Date("9999-12-31T23:59:59Z") };

export interface Invitation {
  readonly founder: NodeId;
  readonly address: string;
  readonly serviceCertificate: Uint8Array;
  readonly token: Uint8Array;
}

/** What a node needs to take part. The certificate proves its id to the other node. */
export interface Membership {
  readonly certificate: Uint8Array;
  readonly ledgerSecret: Uint8Array;
}

/** The secrets of a node. Private keys are PKCS#8. */
export type Keys = { readonly nodeKey: Uint8Array; readonly invitation: Invitation } & (
  | ({ readonly type: "founder"; readonly serviceKey: Uint8Array } & Membership)
  | { readonly type: "joiner"; readonly encryptionKey: Uint8Array; readonly request: Uint8Array }
);

export function idOf(publicKey: PublicKey): NodeId {
  return parseNodeId(spkiHash(suite, publicKey.spki));
}

export function founderKeys(address: string): Keys {
  const service = createServiceIdentity(suite, { name: "Pair", curve: "P-256", ...ALWAYS });
  const { publicKey, privateKey } = suite.generateKeyPair("P-256");
  const founder = idOf(publicKey);
  return {
    type: "founder",
    nodeKey: suite.exportPrivateKey(privateKey),
    serviceKey: suite.exportPrivateKey(service.keyPair.privateKey),
    certificate: endorse(suite, service, { publicKey, name: founder, hosts: [], ...ALWAYS }),
    ledgerSecret: suite.randomBytes(32),
    invitation: { founder, address, serviceCertificate: service.certificate, token: suite.randomBytes(32) },
  };
}

export function joinerKeys(invitation: Invitation): Keys {
  const { publicKey, privateKey } = suite.generateKeyPair("P-256");
  const { publicKey: wrappingKey, privateKey: encryptionKey } = nativeKeyWrapping.generateKeyPair();
  const body = new Writer().blob32(publicKey.spki).blob32(utf8(wrappingKey)).done();
  const request = new Writer().blob32(body).bytes(suite.hmacSha256(invitation.token, body)).done();
  return { type: "joiner", nodeKey: suite.exportPrivateKey(privateKey), invitation, encryptionKey, request };
}

/** The founder endorses the joiner's key. It returns nothing to a node without the token. */
export function admit(keys: Keys & { type: "founder" }, request: Uint8Array) {
  const { token, serviceCertificate: certificate } = keys.invitation;
  const outer = new Reader(request);
  const body = outer.blob32();
  if (!suite.equal(outer.rest(), suite.hmacSha256(token, body))) return undefined;
  const fields = new Reader(body);
  const publicKey = suite.importPublicKey(fields.blob32());
  const id = idOf(publicKey);
  const keyPair = suite.importPrivateKey(keys.serviceKey);
  const grant = new Writer()
    .blob32(endorse(suite, { keyPair, certificate }, { publicKey, name: id, hosts: [], ...ALWAYS }))
    .blob32(nativeKeyWrapping.wrap(fromUtf8(fields.blob32()), keys.ledgerSecret))
    .done();
  return { id, answer: new Writer().blob32(grant).bytes(suite.sign(keyPair.privateKey, grant)).done() };
}

/** The joiner believes only an answer that the service has signed and made for this node. */
export function readAnswer(keys: Keys & { type: "joiner" }, answer: Uint8Array): Membership | undefined {
  const outer = new Reader(answer);
  const grant = outer.blob32();
  const service = parseCertificate(suite, keys.invitation.serviceCertificate);
  if (!suite.verify(service.publicKey, grant, outer.rest())) return undefined;
  const fields = new Reader(grant);
  const certificate = fields.blob32().slice();
  const ledgerSecret = nativeKeyWrapping.unwrap(keys.encryptionKey, fields.blob32());
  return ledgerSecret && { certificate, ledgerSecret };
}
