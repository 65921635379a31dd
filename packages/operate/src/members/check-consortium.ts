/**
 * Compares the members of a service with those that one of them expects. No quote covers what the
 * founder gave to the first node, so it could have named its own keys.
 */
import { errorCode, fieldsOf, formatTxId, parseTxId, type TxId } from "@sealane/wire";
import { type MemberKeys, moreThanHalf, parseMemberKeys } from "@sealane/wire/api";
import { OperateError, requireOptions } from "../errors.js";
import { type ExpectedMember, fingerprintsOf, serviceIdOf } from "./fingerprints.js";

export interface CheckConsortiumOptions {
  /** From `connect`. Its node's word counts only if the client demands attested nodes. */
  readonly client: { call(endpoint: string): Promise<unknown> };
  /** All members, with the caller among them. */
  readonly members: readonly ExpectedMember[];
  /** Default: more than half of the members with an encryption key. */
  readonly recoveryThreshold?: number | undefined;
  /**
   * The service certificate in PEM. If given, the node that answers must have made its key. Anybody
   * else could have made up the ledger. Give it at the founding of an attested service.
   */
  readonly founded?: string | undefined;
  /** The caller accepts all changes up to this transaction. Default: only the founding. */
  readonly since?: TxId | undefined;
}

export type ConsortiumDifferenceCode =
  | "missing-member"
  | "unexpected-member"
  | "other-encryption-key"
  | "shared-encryption-key"
  | "other-threshold"
  | "changed"
  | "key-made-elsewhere";

export interface ConsortiumDifference {
  readonly code: ConsortiumDifferenceCode;
  readonly memberId?: string;
  /** One sentence for the member. */
  readonly message: string;
}

export interface CheckedConsortium extends MemberKeys {
  /** Whether there is no difference. */
  readonly ok: boolean;
  readonly differences: readonly ConsortiumDifference[];
}

type Members = MemberKeys["members"];

/**
 * @returns what the service has, and each difference. A difference is a result, not an exception.
 * @throws {OperateError} `bad-option`, `old-release`. Also the errors of the client.
 * @example
 * const alice = { key: signingPem, encryptionKey: encryptionPem };
 * const { ok, differences } = await checkConsortium({ client, members: [alice, bob] });
 */
export async function checkConsortium(options: CheckConsortiumOptions): Promise<CheckedConsortium> {
  requireOptions("checkConsortium", options, ["client", "members"], ["recoveryThreshold", "founded", "since"]);
  const { client, founded, since } = options;
  const expected = fingerprintsOf(options.members);
  const holders = expected.filter(({ encryptionKey }) => encryptionKey !== null).length;
  const { recoveryThreshold = holders === 0 ? null : moreThanHalf(holders) } = options;
  const shown = await memberKeysOf(client);
  if (shown === undefined) {
    const message = "this service runs a release that does not show the members' keys. Upgrade its nodes first";
    throw new OperateError("old-release", message);
  }
  const differences = [
    ...memberDifferences(shown.members, expected),
    ...sharedKeys(shown.members),
    ...thresholdDifference(shown.recoveryThreshold, recoveryThreshold),
    ...laterChange(shown.changedIn, since),
    ...(founded === undefined ? [] : await otherMaker(client, serviceIdOf(founded))),
  ];
  return { ok: differences.length === 0, ...shown, differences };
}

/** @returns undefined if the node that answers is of release 0.3.0 or older. */
export async function memberKeysOf(client: CheckConsortiumOptions["client"]): Promise<MemberKeys | undefined> {
  try {
    return parseMemberKeys(await client.call("GET /governance/members"));
  } catch (error) {
    if (errorCode(error) === "not-found") return undefined;
    throw error;
  }
}

function memberDifferences(shown: Members, expected: Members): ConsortiumDifference[] {
  const keys = new Map(shown.map(({ id, encryptionKey }) => [id, encryptionKey]));
  const differences: ConsortiumDifference[] = [];
  for (const { id: memberId, encryptionKey } of expected) {
    const found = keys.get(memberId);
    keys.delete(memberId);
    if (found === undefined) {
      differences.push({ code: "missing-member", memberId, message: `${memberId} is not a member` });
    } else if (found !== encryptionKey) {
      const has = found === null ? "no encryption key" : `the encryption key ${found}`;
      const message = `the member ${memberId} has ${has}, but you expect ${encryptionKey ?? "none"}`;
      differences.push({ code: "other-encryption-key", memberId, message });
    }
  }
  for (const memberId of keys.keys()) {
    const message = `the service has the member ${memberId}, which you do not expect`;
    differences.push({ code: "unexpected-member", memberId, message });
  }
  return differences;
}

/** The holder of such a key has several shares, so the threshold says too much. */
function sharedKeys(shown: Members): ConsortiumDifference[] {
  const owners = new Map<string, string>();
  const differences: ConsortiumDifference[] = [];
  for (const { id: memberId, encryptionKey } of shown) {
    if (encryptionKey === null) continue;
    const owner = owners.get(encryptionKey);
    owners.set(encryptionKey, memberId);
    if (owner === undefined) continue;
    const message = `the members ${owner} and ${memberId} have one encryption key, so its holder has both shares`;
    differences.push({ code: "shared-encryption-key", memberId, message });
  }
  return differences;
}

function thresholdDifference(shown: number | null, expected: number | null): ConsortiumDifference[] {
  if (shown === expected) return [];
  const message = `the recovery threshold is ${shown ?? "not set"}, but you expect ${expected ?? "none"}`;
  return [{ code: "other-threshold", message }];
}

/**
 * A change brings a new ledger secret, but earlier shares still open the earlier entries. Earlier
 * members could also have let in a node of their own, which got the service key.
 */
function laterChange(changedIn: string | null, since: TxId | undefined): ConsortiumDifference[] {
  if (changedIn === null) return [];
  const { view, seqno } = parseTxId(changedIn);
  if (since !== undefined && seqno <= since.seqno && view <= since.view) return [];
  const after = since === undefined ? "the founding" : formatTxId(since);
  const what = `the members, the threshold or the service key changed in ${changedIn}, after ${after}`;
  return [{ code: "changed", message: `${what}, so others may have had shares or votes before` }];
}

async function otherMaker(client: CheckConsortiumOptions["client"], id: string): Promise<ConsortiumDifference[]> {
  if (fieldsOf(await client.call("GET /node/quotes/self")).made_service === id) return [];
  const message = "the node that answers has not made the service key, so the founder may have it";
  return [{ code: "key-made-elsewhere", message }];
}
