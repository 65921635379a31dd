/** What `sealane member` and `sealane ballot` read and show. */
import type { Client } from "@sealane/client";
import {
  ballotId,
  changeText,
  consortiumLines,
  countingVotes,
  effectLines,
  memberNames,
  missingVotes,
  moreMembers,
  openNow,
} from "@sealane/console/wording";
import { pemDecode } from "@sealane/crypto";
import { base64 } from "@sealane/wire";
import {
  consortiumOf,
  type GovernanceAction,
  type GovernanceState,
  type MemberKeys,
  type OpenAction,
} from "@sealane/wire/api";
import { CliError } from "../cli-error.js";
import { readMember, readPublicEncryptionKey } from "../inputs.js";

/** A member as `sealane member list` shows it. A node of release 0.3.0 names no encryption key. */
interface ListedMember {
  readonly id: string;
  readonly hasShare: boolean;
  readonly encryptionKey?: string | null;
  readonly name?: string | undefined;
}

export interface MemberList {
  readonly members: readonly ListedMember[];
  readonly recoveryThreshold: number | null;
}

export function listOf({ members, recoveryThreshold }: Omit<MemberKeys, "changedIn">): MemberList {
  const listed = members.map(({ id, encryptionKey }) => ({ id, hasShare: encryptionKey !== null, encryptionKey }));
  return { members: listed, recoveryThreshold };
}

export async function withNames(client: Client, list: MemberList): Promise<MemberList> {
  const names = await namesAt(client);
  return { ...list, members: list.members.map((member) => ({ ...member, name: names.get(member.id) })) };
}

export function namesAt(client: Client): Promise<ReadonlyMap<string, string>> {
  return memberNames((name, request) => client.call(name, request));
}

/**
 * A name and a fingerprint have lines of their own, because scripts read the line of the member.
 */
export function memberLines(list: MemberList): string[] {
  const [members, recovery] = consortiumLines(consortiumOf({ ...list, open: [] }));
  const lines = list.members.flatMap(({ id, hasShare, encryptionKey, name }) => [
    `  ${id}  ${hasShare ? "has a share" : "no share"}`,
    ...(name ? [`    name ${name}`] : []),
    ...(encryptionKey ? [`    encryption key ${encryptionKey}`] : []),
  ]);
  return [members, ...lines, recovery];
}

/** One line for each ballot that is open now. */
export function ballotLines(state: GovernanceState, timeMs: number): string[] {
  const lines = openNow(state, timeMs).map((open) => {
    const missing = moreMembers(missingVotes(open, state, timeMs));
    return `${ballotId(open.action)}  ${missing} must sign to ${changeText(open.action, state)}`;
  });
  return lines.length > 0 ? lines : ["no ballot is open"];
}

/** Everything about one ballot. @param effects - What follows from it beside the members. */
export function ballotText(
  open: OpenAction,
  state: GovernanceState,
  timeMs: number,
  effects: readonly string[] = [],
  names: ReadonlyMap<string, string> = new Map(),
): string[] {
  return [
    `this ballot is to ${changeText(open.action, state)}`,
    ...[...effectLines(open.action, state), ...effects].map((line) => `  ${line}`),
    `signed by:`,
    ...countingVotes(open, timeMs).map(({ memberId, signedAtMs }) =>
      `  ${memberId}  ${new Date(signedAtMs).toISOString()}  ${names.get(memberId) ?? ""}`.trimEnd(),
    ),
    `${moreMembers(missingVotes(open, state, timeMs))} must sign`,
  ];
}

/** @param id - The beginning of a ballot's id is enough. */
export function findBallot(state: GovernanceState, id: string, timeMs: number): OpenAction {
  const found = openNow(state, timeMs).filter(({ action }) => ballotId(action).startsWith(id));
  const [ballot] = found;
  if (ballot !== undefined && found.length === 1) return ballot;
  const what =
    ballot === undefined
      ? `no open ballot is called ${id}. It was decided, withdrawn or has expired`
      : `several ballots begin with ${id}`;
  throw new CliError(`${what}. \`sealane ballot list\` shows all open ballots`);
}

/** @throws {CliError} when there is no such member. */
export async function requireMember(client: Client, id: string): Promise<void> {
  const { members } = await client.governance();
  if (!members.some((member) => member.id === id))
    throw new CliError(`no member has the id ${id}. \`sealane member list\` shows all members`);
}

export async function additionOf(file: string, encryptionKey?: string, replaces?: string): Promise<GovernanceAction> {
  const { spki } = (await readMember(file)).publicKey;
  const pem = encryptionKey === undefined ? undefined : await readPublicEncryptionKey(encryptionKey);
  return {
    type: "add-member",
    publicKey: base64(spki),
    ...(pem !== undefined && { encryptionKey: base64(pemDecode("PUBLIC KEY", pem)) }),
    ...(replaces !== undefined && { replaces }),
  };
}
