/**
 * Gives a member's share to an attested node that recovers its service. No service vouches for that
 * node yet, so only its quote says whose key is at the other end of TLS.
 */
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { isIP } from "node:net";
import { connect } from "node:tls";
import { checkClaims, parseQuote, verifyQuote } from "@sealane/attestation";
import { serviceIdOf } from "@sealane/console/wording";
import { parseCertificate, spkiHash } from "@sealane/crypto";
import { shownPath } from "@sealane/crypto/files";
import { nativeKeyWrapping } from "@sealane/crypto/native";
import { base64, fromBase64 } from "@sealane/wire";
import {
  type GivenShare,
  givenShareBytes,
  parseErrorAnswer,
  parseRecoveryState,
  parseShareAnswer,
} from "@sealane/wire/api";
import { CliError, usageError } from "../cli-error.js";
import { type SignerOptions, withKey } from "../governance/signer.js";
import { readPrivateEncryptionKey, readServicePem, nativeSuite as suite } from "../inputs.js";
import type { Io } from "../io.js";
import { readPolicyFile } from "../quote/policy-file.js";
import { sentenceOf } from "../sentence.js";

export interface ShareFlags extends Pick<SignerOptions, "memberKey" | "member" | "signWith"> {
  readonly url: string;
  readonly serviceCert: string;
  readonly attested: string;
  readonly encryptionKey: string;
  readonly timeout: number;
}

/** A quote, and the shares of a thousand members. */
const ANSWER_BYTES_MAX = 1024 * 1024;

/** @throws {CliError} or `AttestationError`. Then the share was not sent. */
export async function giveShare(io: Io, flags: ShareFlags): Promise<void> {
  if (flags.memberKey === undefined && flags.signWith === undefined) {
    throw usageError("give --member-key or --sign-with, so that the member can sign");
  }
  const policy = await readPolicyFile(flags.attested);
  const pem = await readServicePem(flags.serviceCert);
  const { nodeId, json } = await ask(flags, "/node/recovery");
  const { quoteInfo, serviceId, shares } = parseRecoveryState(json);
  const claims = (io.attestation?.verifyQuote ?? verifyQuote)(parseQuote(quoteInfo), Date.now());
  checkClaims(claims, policy, nodeId);
  if (serviceId !== serviceIdOf(pem)) {
    throw new CliError(
      `this node has the ledger of the service ${serviceId}, not that of --service-cert. It gets no share`,
    );
  }
  const given = await withKey(flags, async ({ publicKey: { spki }, sign }): Promise<GivenShare> => {
    const own = shares.find(({ memberId }) => memberId === spkiHash(suite, spki));
    if (own === undefined) throw new CliError("this member has no share in the ledger of that node");
    const share = await decrypted(flags.encryptionKey, fromBase64(own.encrypted));
    const signature = base64(await sign(givenShareBytes(nodeId, share)));
    return { publicKey: base64(spki), share: base64(share), signature };
  });
  const answer = parseShareAnswer((await ask(flags, "/node/recovery/shares", { nodeId, given })).json);
  const count = answer.given === 1 ? "1 share" : `${answer.given} shares`;
  const next = answer.isEnough ? "and recovers the service now" : "and waits for more";
  await io.printLine(`the node ${nodeId} has ${count}, ${next}`);
  await io.printLine(
    "trust the new service.pem only if `sealane attestation show --attested` says that this node made it",
  );
}

async function decrypted(path: string, encrypted: Uint8Array): Promise<Uint8Array> {
  const key = await readPrivateEncryptionKey(path);
  const share = nativeKeyWrapping.unwrap(key, encrypted);
  suite.wipe(key);
  if (share !== undefined) return share;
  throw new CliError(`${shownPath(path)} does not decrypt this member's share. Use the member's own encryption key`);
}

/**
 * Sends one request.
 * @param secret - It is sent only if TLS proves the key of this node.
 * @returns the answer, and the id of the key that TLS has proven.
 */
async function ask(
  { url, timeout }: ShareFlags,
  path: string,
  secret?: { readonly nodeId: string; readonly given: GivenShare },
): Promise<{ readonly nodeId: string; readonly json: unknown }> {
  const { host, hostname, port } = new URL(url);
  const name = hostname.replace(/^\[|\]$/g, "");
  const server = { host: name, port: Number(port || 443), ...(isIP(name) === 0 && { servername: name }) };
  const socket = connect({ ...server, rejectUnauthorized: false, minVersion: "TLSv1.3" });
  const timer = setTimeout(() => socket.destroy(new CliError("there is no answer in time (--timeout)")), timeout);
  try {
    await once(socket, "secureConnect");
    const nodeId = spkiHash(suite, parseCertificate(suite, socket.getPeerCertificate().raw).publicKey.spki);
    if (secret !== undefined && secret.nodeId !== nodeId) throw new CliError("another node answers there now");
    const headers = { host, "content-type": "application/json" };
    const sent = request({ createConnection: () => socket, method: secret ? "POST" : "GET", path, headers });
    const [answer]: IncomingMessage[] = await once(sent.end(secret && JSON.stringify(secret.given)), "response");
    const json = await jsonOf(answer ?? []);
    if (answer?.statusCode !== 200) throw new CliError(parseErrorAnswer(json).error.message);
    return { nodeId, json };
  } catch (cause) {
    throw new CliError(`${url} takes no share: ${sentenceOf(cause)}`, { cause });
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}

async function jsonOf(body: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<unknown> {
  const decoder = new TextDecoder();
  let text = "";
  for await (const piece of body) {
    text += decoder.decode(piece, { stream: true });
    if (text.length > ANSWER_BYTES_MAX) throw new CliError("its answer is too long");
  }
  return JSON.parse(text);
}
