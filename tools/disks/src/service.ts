/** Founds a service on virtual machines, and is its client. */
import { createECDH } from "node:crypto";
import {
  type CryptoSuite,
  createSelfSigned,
  type KeyPair,
  parseCertificate,
  pemDecode,
  pemEncode,
  spkiHash,
} from "@sealane/crypto";
import type { RestoreService } from "@sealane/node";
import {
  base64,
  concatBytes,
  fieldsOf,
  fromBase64,
  fromUtf8,
  type NodeId,
  parseTxId,
  seqno,
  type TxId,
  utf8,
} from "@sealane/wire";
import { ballotBytes } from "@sealane/wire/api";
import { DATA_DIR, Machine, type World } from "./machine.js";
import { Violation } from "./violation.js";

/** A node answers a write after three seconds at the latest. */
const ANSWER_MS_MAX = 4_000;
const SETTLED_MS = 1_000;
const FOUNDING_MS_MAX = 30_000;

export interface Answered {
  readonly status: number;
  readonly json: Readonly<Record<string, unknown>>;
}

/** @returns the machines, each with a node that votes. */
export async function foundService(world: World, count: number): Promise<readonly Machine[]> {
  const { suite, time } = world;
  const machines = Array.from({ length: count }, (_, index) => new Machine(`n${index}`, world));
  const keyPair = memberKeys(suite);
  const validity = { notBefore: new Date(0), notAfter: new Date("9999-01-01") };
  const member = pemEncode("CERTIFICATE", createSelfSigned(suite, keyPair, { name: "member", hosts: [], ...validity }));
  const found = async (founder: Machine): Promise<true> => {
    await founder.start({ type: "new", members: [member] });
    const serviceCertificate = founder.node?.serviceCertificate ?? "";
    for (const machine of machines.slice(1)) {
      await machine.start({ type: "join", url: `https://${founder.name}:2`, serviceCertificate });
      while (machine.node !== undefined && !(await trust(world, founder, keyPair, machine.node.nodeId, machine.name)))
        await time.sleep(50);
      await machine.node?.ready;
    }
    // Until a node knows that its last change of nodes is committed, it needs the nodes before.
    await time.sleep(SETTLED_MS);
    return true;
  };
  const isFounded = machines[0] && (await time.within(FOUNDING_MS_MAX, found(machines[0])));
  if (!isFounded || machines.some(({ node }) => node === undefined))
    throw new Violation("progress", "the service cannot be founded");
  return machines;
}

/** @returns undefined if the node is down, or does not answer in time. */
export async function ask(
  { time }: World,
  machine: Machine,
  method: "GET" | "POST",
  path: string,
  body?: object,
): Promise<Answered | undefined> {
  const request = { method, path, headers: {}, body: utf8(body === undefined ? "" : JSON.stringify(body)) };
  const reply = await time.within(ANSWER_MS_MAX, machine.serve(request));
  return reply && { status: reply.status, json: fieldsOf(JSON.parse(fromUtf8(concatBytes(...reply.pieces)))) };
}

/** The service never changes them, so those of any node will do. */
export function secretsOf({ disk, node }: Machine): Pick<RestoreService, "serviceCertificate" | "ledgerSecrets"> {
  const file = fromUtf8(disk.file(`${DATA_DIR}/node.private.json`).cached);
  const stored: readonly { readonly key: string }[] = JSON.parse(file).ledgerSecrets;
  const ledgerSecrets = stored.map(({ key }) => ({ from: seqno(1), key: fromBase64(key) }));
  return { serviceCertificate: node?.serviceCertificate ?? "", ledgerSecrets };
}

export function txIdIn({ json }: Answered): TxId {
  return parseTxId(String(json.txId));
}

/** OpenSSL reads the key of a member, so this simulated key gets a point that is on its curve. */
function memberKeys(suite: CryptoSuite): KeyPair {
  const real = createECDH("prime256v1");
  real.setPrivateKey(suite.randomBytes(16));
  const point = new Uint8Array(real.getPublicKey());
  const privateKey = { ...suite.generateKeyPair("P-256").privateKey, point };
  return { privateKey, publicKey: suite.importPoint("P-256", point) };
}

async function trust(world: World, founder: Machine, member: KeyPair, nodeId: NodeId, host: string): Promise<boolean> {
  const { suite, time } = world;
  const service = parseCertificate(suite, pemDecode("CERTIFICATE", founder.node?.serviceCertificate ?? ""));
  const content = { action: { type: "trust-node", nodeId, host } as const, signedAtMs: time.newProcess().nowMs() };
  const signature = suite.sign(member.privateKey, ballotBytes(spkiHash(suite, service.publicKey.spki), content));
  const ballot = { ...content, memberId: spkiHash(suite, member.publicKey.spki), signature: base64(signature) };
  return ((await ask(world, founder, "POST", "/governance/ballots", ballot))?.status ?? 500) < 300;
}
