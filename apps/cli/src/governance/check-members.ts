/** `sealane member check`: reads the keys that a member expects, and prints each difference. */
import { createPrivateKey, createPublicKey } from "node:crypto";
import { pemEncode } from "@sealane/crypto";
import { type ConsortiumDifference, checkConsortium, type ExpectedMember } from "@sealane/operate";
import { errorCode, formatTxId, type TxId } from "@sealane/wire";
import { CliError, usageError } from "../cli-error.js";
import { type ServiceOptions, withService } from "../commands/service-options.js";
import {
  readMember,
  readPrivateEncryptionKey,
  readPrivateKey,
  readPublicEncryptionKey,
  nativeSuite as suite,
} from "../inputs.js";
import type { Io } from "../io.js";
import { pathOf } from "../paths.js";
import { listOf, memberLines } from "./lists.js";

export interface CheckFlags extends ServiceOptions {
  readonly encryptionKey?: string;
  readonly other?: readonly string[];
  readonly recoveryThreshold?: number;
  readonly since?: TxId;
}

const FINGERPRINT = /^[0-9a-f]{64}$/i;
const UNATTESTED =
  "sealane: without --attested, this is only the word of a node, and whoever runs the node has the ledger secrets.";

/** @throws {CliError} if there is a difference. */
export async function checkMembers(io: Io, flags: CheckFlags): Promise<void> {
  const { demand, recoveryThreshold, since } = flags;
  const members = [await ownKeys(flags)];
  for (const other of flags.other ?? []) members.push(await otherKeys(other));
  const isFounding = demand !== undefined && since === undefined;
  const checked = await withService(flags, async (client, { pem }) => {
    // A mistyped id would accept changes that nobody has seen yet.
    if (since !== undefined && (await client.status(formatTxId(since))) !== "committed")
      throw new CliError(`--since ${formatTxId(since)} is not a committed transaction of this service`);
    return checkConsortium({ client, members, recoveryThreshold, since, founded: isFounding ? pem : undefined });
  });
  if (flags.json === true) await io.printLine(JSON.stringify(checked));
  if (!checked.ok) {
    for (const { message } of checked.differences) io.warnLine(`sealane: ${message}.`);
    throw new CliError(`this is not the service that you expect. ${adviceOn(checked.differences)}`);
  }
  if (demand === undefined) io.warnLine(UNATTESTED);
  if (flags.json === true) return;
  const lines = [
    "the members, their keys and the threshold are those that you expect",
    ...memberLines(listOf(checked)),
    `changed:   ${checked.changedIn === null ? "never since the founding" : `last in ${checked.changedIn}`}`,
  ];
  for (const line of lines) await io.printLine(line);
}

function adviceOn(differences: readonly ConsortiumDifference[]): string {
  const codes = new Set(differences.map(({ code }) => code));
  const refuse = "write no data to it, and have it founded again";
  const hasChanged = codes.delete("changed");
  const isElsewhere = codes.delete("key-made-elsewhere");
  if (codes.size > 0) return `Check your flags. If they are right, ${refuse}`;
  if (isElsewhere && !hasChanged) return `Ask the first node with --url. If this is the first node, ${refuse}`;
  return `If you have agreed to every change so far, add --since with that transaction. Otherwise ${refuse}`;
}

async function ownKeys({ memberKey, member, encryptionKey }: CheckFlags): Promise<ExpectedMember> {
  return {
    key: await ownSigningKey(memberKey, member),
    encryptionKey: encryptionKey === undefined ? undefined : await ownEncryptionKey(encryptionKey),
  };
}

async function ownSigningKey(privatePath: string | undefined, publicPath: string | undefined): Promise<string> {
  if (privatePath !== undefined) {
    const { privateKey, publicKey } = await readPrivateKey(privatePath);
    suite.wipe(privateKey);
    return pemEncode("PUBLIC KEY", publicKey.spki);
  }
  if (publicPath !== undefined) return (await readMember(publicPath)).pem;
  throw usageError("give --member-key or --member, so that the command knows your own key");
}

/** Takes either half of the key, because the private one may be kept elsewhere. */
async function ownEncryptionKey(path: string): Promise<string> {
  try {
    return await readPublicEncryptionKey(path);
  } catch (error) {
    if (!(error instanceof CliError) || errorCode(error.cause) !== "wrong-kind") throw error;
  }
  const der = await readPrivateEncryptionKey(path);
  const publicKey = createPublicKey(createPrivateKey(pemEncode("PRIVATE KEY", der)));
  suite.wipe(der);
  return publicKey.export({ type: "spki", format: "pem" }).toString();
}

/** @param text - `KEY` or `KEY,ENCRYPTION-KEY`. Each is a file or a fingerprint. */
async function otherKeys(text: string): Promise<ExpectedMember> {
  const [key = "", encryptionKey, ...more] = text.split(",");
  if (key === "" || encryptionKey === "" || more.length > 0) {
    throw usageError("--other takes a member's key, a comma, and its encryption key. Repeat it for each member");
  }
  const read = async (given: string, fromFile: (path: string) => Promise<string>): Promise<string> =>
    FINGERPRINT.test(given) ? given : fromFile(pathOf(given, "--other"));
  return {
    key: await read(key, async (path) => (await readMember(path)).pem),
    encryptionKey: encryptionKey === undefined ? undefined : await read(encryptionKey, readPublicEncryptionKey),
  };
}
