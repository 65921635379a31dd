/** Shows a member what an attested node is about to recover, and gives it her share. */
import { checkClaims, parseQuote, verifyQuote } from "@sealane/attestation";
import { serviceIdOf } from "@sealane/console/wording";
import { spkiHash } from "@sealane/crypto";
import { shownPath } from "@sealane/crypto/files";
import { nativeKeyWrapping } from "@sealane/crypto/native";
import { base64, fromBase64 } from "@sealane/wire";
import { type GivenShare, givenShareBytes, parseRecoveryState, parseShareAnswer } from "@sealane/wire/api";
import { CliError, usageError } from "../cli-error.js";
import { type SignerOptions, withKey } from "../governance/signer.js";
import { readPrivateEncryptionKey, readServicePem, nativeSuite as suite } from "../inputs.js";
import type { Io } from "../io.js";
import { readPolicyFile } from "../quote/policy-file.js";
import { ask } from "./recovering-node.js";
import { type LedgerDemands, reviewLedger } from "./review-ledger.js";

export interface ShareFlags extends Pick<SignerOptions, "memberKey" | "member" | "signWith">, LedgerDemands {
  readonly url: string;
  readonly serviceCert: string;
  readonly attested: string;
  readonly encryptionKey?: string;
  readonly timeout: number;
}

/** @throws {CliError} or `AttestationError`. Then the share was not sent. */
export async function giveShare(io: Io, flags: ShareFlags): Promise<void> {
  const { url, timeout } = flags;
  const encryptionKey = flags.preview === true ? undefined : requireKeys(flags);
  if (flags.preview !== true && flags.root === undefined && flags.contains === undefined) {
    const how = "Give --contains with your newest receipt or proof, or --root with the root that --preview shows";
    throw usageError(`the node could have an old ledger, with the members and rules of its time. ${how}`);
  }
  const policy = await readPolicyFile(flags.attested);
  const pem = await readServicePem(flags.serviceCert);
  const { nodeId, json } = await ask({ url, timeout }, "/node/recovery");
  const { quoteInfo, serviceId, shares } = parseRecoveryState(json);
  const claims = (io.attestation?.verifyQuote ?? verifyQuote)(parseQuote(quoteInfo), Date.now());
  checkClaims(claims, policy, nodeId);
  if (serviceId !== serviceIdOf(pem)) {
    throw new CliError(
      `this node has the ledger of the service ${serviceId}, not that of --service-cert. It gets no share`,
    );
  }
  const node = { url, timeout, nodeId };
  await reviewLedger(io, node, pem, flags);
  if (encryptionKey === undefined) return;
  const given = await withKey(flags, async ({ publicKey: { spki }, sign }): Promise<GivenShare> => {
    const own = shares.find(({ memberId }) => memberId === spkiHash(suite, spki));
    if (own === undefined) throw new CliError("this member has no share in the ledger of that node");
    const share = await decrypted(encryptionKey, fromBase64(own.encrypted));
    const signature = base64(await sign(givenShareBytes(nodeId, share)));
    return { publicKey: base64(spki), share: base64(share), signature };
  });
  const answer = parseShareAnswer((await ask(node, "/node/recovery/shares", given)).json);
  const count = answer.given === 1 ? "1 share" : `${answer.given} shares`;
  const next = answer.isEnough ? "and recovers the service now" : "and waits for more";
  await io.printLine(`the node ${nodeId} has ${count}, ${next}`);
  await io.printLine(
    "trust the new service.pem only if `sealane attestation show --attested` says that this node made it",
  );
}

/** @returns the path of the encryption key. */
function requireKeys({ memberKey, signWith, encryptionKey }: ShareFlags): string {
  if (encryptionKey === undefined) throw usageError("give --encryption-key, or --preview to only look");
  if (memberKey !== undefined || signWith !== undefined) return encryptionKey;
  throw usageError("give --member-key or --sign-with, so that the member can sign");
}

async function decrypted(path: string, encrypted: Uint8Array): Promise<Uint8Array> {
  const key = await readPrivateEncryptionKey(path);
  const share = nativeKeyWrapping.unwrap(key, encrypted);
  suite.wipe(key);
  if (share !== undefined) return share;
  throw new CliError(`${shownPath(path)} does not decrypt this member's share. Use the member's own encryption key`);
}
