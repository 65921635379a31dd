/**
 * Samples of the JSON that nodes send each other, and of ballots. A node refuses a field that it
 * does not know, so even an optional new field is a change. `Required` makes the compiler ask for
 * such a field here, and then the sample differs from its record.
 */
import { pemEncode } from "@sealane/crypto";
import { base64, fromUtf8, seqno, view } from "@sealane/wire";
import {
  ballotBytes,
  type GovernanceAction,
  type JoinedNetwork,
  type JoinRequest,
  type NetworkNode,
  type NodeAddresses,
  parseActionName,
  parseBinding,
  parseJoinRequest,
  parseJoinResponse,
  parseNodeAddresses,
  parseNodeRelease,
  parseTxStatusResponse,
} from "@sealane/wire/api";
import { alice, service } from "./identities.js";
import { FORMATS, filled, type Sample } from "./sample.js";

const nodeId = alice.id;
const publicKey = base64(alice.keyPair.publicKey.spki);
const DIGEST = "d1".repeat(32);
/** The parsers check only the form of a PEM block. */
const pem = (label: string): string => pemEncode(label, filled(3, 0));

const ADDRESSES: Required<NodeAddresses> = { nodeAddress: "127.0.0.1:7001", apiAddress: "127.0.0.1:8001" };
const JOIN: Required<Omit<JoinRequest, "quoteInfo">> = {
  publicKey,
  encryptionKey: pem("PUBLIC KEY"),
  ...ADDRESSES,
  startupSeqno: seqno(13),
};
const NODE: Required<NetworkNode> = {
  id: nodeId,
  status: "trusted",
  spare: true,
  retiredCommitted: true,
  ...ADDRESSES,
};
const NETWORK: Required<JoinedNetwork> = {
  serviceCertificate: pem("CERTIFICATE"),
  servicePrivateKey: pem("PRIVATE KEY"),
  endorsedCertificate: pem("CERTIFICATE"),
  ledgerSecrets: [{ from: seqno(1), key: base64(filled(32, 0x51)) }],
  nodes: [NODE],
  trustSeqno: seqno(19),
  view: view(7),
};
const ACTIONS: { readonly [Action in GovernanceAction as Action["type"]]: Required<Action> } = {
  "trust-node": { type: "trust-node", nodeId, host: "127.0.0.1" },
  "trust-spare": { type: "trust-spare", nodeId, host: "127.0.0.1" },
  "remove-node": { type: "remove-node", nodeId },
  "rotate-ledger-secret": { type: "rotate-ledger-secret", current: seqno(13) },
  "rotate-service-key": { type: "rotate-service-key", current: service.id },
  "transfer-primary": { type: "transfer-primary", nodeId, view: view(7) },
  "add-member": { type: "add-member", publicKey, encryptionKey: base64(filled(3, 0)), replaces: DIGEST },
  "remove-member": { type: "remove-member", memberId: DIGEST },
  "name-member": { type: "name-member", memberId: DIGEST, name: "alice" },
  "set-user": {
    type: "set-user",
    userId: "ada",
    user: { roles: ["clerk"], credentials: [{ type: "api-key", digest: DIGEST, until: 5 }] },
  },
  "remove-user": { type: "remove-user", userId: "ada" },
  "set-recovery-threshold": { type: "set-recovery-threshold", threshold: 2 },
  allow: { type: "allow", rule: "firmware=00a10f11:541700000000000a" },
  disallow: { type: "disallow", rule: "returns" },
};
/** A ballot has its label, the service's id, a time, a flag and a length before its action. */
const ACTION_AT = 28 + 32 + 8 + 1 + 4;

export function documentSamples(): readonly Sample[] {
  const document = (name: string, value: object, parse: (value: unknown) => unknown): Sample => ({
    format: FORMATS.documents,
    name,
    value,
    encoded: JSON.stringify(value),
    decode: (bytes) => parse(JSON.parse(fromUtf8(bytes))),
  });
  return [
    document("join-request", JOIN, parseJoinRequest),
    document(
      "join-request-attested",
      { ...JOIN, quoteInfo: { format: "AMD_SEV_SNP_v1", quote: "AAAA", endorsements: "AAAA" } },
      parseJoinRequest,
    ),
    document("join-pending", { status: "pending", nodeId }, parseJoinResponse),
    document("join-trusted", { status: "trusted", nodeId, network: NETWORK }, parseJoinResponse),
    document("addresses", ADDRESSES, parseNodeAddresses),
    document("release", { release: "0.2.0", formats: 2, boundTo: 1, migrations: 3 }, parseNodeRelease),
    document("binding", { bindTo: 2 }, parseBinding),
    document("commit", { txId: "7.13", status: "committed" }, parseTxStatusResponse),
    ...Object.values(ACTIONS).map(
      (action): Sample => ({
        format: FORMATS.ballot,
        name: action.type,
        value: action,
        encoded: ballotBytes(service.id, { action, signedAtMs: 1_700_000_000_000 }),
        decode: (bytes) => parseActionName(fromUtf8(bytes.subarray(ACTION_AT))),
      }),
    ),
  ];
}
