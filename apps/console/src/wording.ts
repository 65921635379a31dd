/**
 * Puts ballots and the state of a service certificate into words. The console and the command show
 * the same ones.
 */
import { type PublicKey, parseCertificate, pemDecode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { errorCode, fieldsOf, fromBase64, hex, safeText, utf8 } from "@sealane/wire";
import {
  actionName,
  BALLOT_MS,
  type Consortium,
  consortiumAfter,
  consortiumOf,
  countShares,
  type GovernanceAction,
  type GovernanceState,
  moreThanHalf,
  type NetworkState,
  type OpenAction,
} from "@sealane/wire/api";

/** Enough to tell the open ballots of a service apart, and short enough to type. */
const ID_CHARS = 12;

/** The name of a ballot on the command line: the beginning of the hash of what members sign. */
export function ballotId(action: GovernanceAction): string {
  return hex(suite.sha256(utf8(actionName(action)))).slice(0, ID_CHARS);
}

/**
 * The names that members have got, by id. A node before release 0.3.0 knows none.
 * @param ask - Sends a request to a node, as `call` of a client does.
 */
export async function memberNames(
  ask: (name: `GET /${string}`, request: { readonly query: Record<string, string> }) => Promise<unknown>,
): Promise<ReadonlyMap<string, string>> {
  const page = await ask("GET /node/maps/public%3Asealane.gov.members.names", { query: { limit: "1000" } }).catch(
    (error: unknown) => (errorCode(error) === "not-found" ? {} : Promise.reject(error)),
  );
  const { entries } = fieldsOf(page);
  const rows = Array.isArray(entries) ? entries.map(fieldsOf) : [];
  return new Map(rows.map(({ key, value }) => [String(key), safeText(String(value))]));
}

/** One line, such as "remove the member 3f…e1 for good". */
export function changeText(action: GovernanceAction, { members }: GovernanceState): string {
  switch (action.type) {
    case "trust-node":
      return `trust the node ${action.nodeId} at the host ${action.host}`;
    case "trust-spare":
      return `make the node ${action.nodeId} at the host ${action.host} a spare`;
    case "remove-node":
      return `remove the node ${action.nodeId} for good`;
    case "transfer-primary":
      return `make the node ${action.nodeId} the primary`;
    case "rotate-ledger-secret":
      return "encrypt all later entries with a new ledger secret";
    case "rotate-service-key":
      return "give the service a new key, and the ledger a new secret";
    case "add-member": {
      const id = memberId(action.publicKey);
      if (action.replaces !== undefined) return `replace the member ${action.replaces} with ${id}`;
      return members.some((member) => member.id === id)
        ? `change the encryption key of the member ${id}`
        : `add the member ${id}`;
    }
    case "remove-member":
      return `remove the member ${action.memberId} for good`;
    case "name-member":
      return `give the member ${action.memberId} the name ${action.name}`;
    case "set-user":
      return `let ${action.userId} in as a user with the roles: ${action.user.roles.join(", ") || "none"}`;
    case "remove-user":
      return `remove the user ${action.userId}`;
    case "set-recovery-threshold":
      return `let any ${action.threshold} members with a share recover the ledger secrets`;
    case "allow":
    case "disallow":
      return ruleText(action.type === "allow", action.rule);
  }
}

function ruleText(allows: boolean, rule: string): string {
  const [kind = "", value, level] = rule.split(/[=:]/);
  if (kind === "returns") {
    return allows
      ? "let a node that has stopped take its place again without a vote, on the same chip"
      : "demand a vote for each node that returns";
  }
  if (kind === "without")
    return `${allows ? "let in" : "refuse"} new nodes without the remedy ${rule.slice(kind.length + 1)}`;
  const what = kind === "firmware" ? "processor" : kind.replace("-", " ");
  return `${allows ? "let in" : "refuse"} new nodes with the ${what} ${value}${level ? ` from the TCB ${level} on` : ""}`;
}

/** What the service will be like after an action that changes its members. Empty for others. */
export function effectLines(action: GovernanceAction, state: GovernanceState): string[] {
  const now = consortiumOf(state);
  const after = consortiumAfter(now, action, memberId);
  if (after === now) return [];
  const secrets = "the ledger gets a new secret, so the shares from before open nothing that is written later";
  return [
    `${consortiumLines(after)[0]} (now ${decidingShare(now)})`,
    `${consortiumLines(after)[1]} (now ${recoveringShare(now)})`,
    ...(after.recoveryThreshold === undefined ? [] : [`secrets:   ${secrets}`]),
  ];
}

/** How many members decide, and how many can recover the ledger. */
export function consortiumLines(consortium: Consortium): readonly [members: string, recovery: string] {
  const shares = recoveringShare(consortium);
  return [
    `members:   ${decidingShare(consortium)} decide`,
    `recovery:  ${shares === "none" ? "no member has a share" : `${shares} shares open the ledger`}`,
  ];
}

function decidingShare({ members }: Consortium): string {
  return `${moreThanHalf(members.size)} of ${members.size}`;
}

function recoveringShare({ members, recoveryThreshold }: Consortium): string {
  return recoveryThreshold === undefined ? "none" : `${recoveryThreshold} of ${countShares(members)}`;
}

export function openNow(state: GovernanceState, timeMs: number): OpenAction[] {
  return state.open.filter((open) => countingVotes(open, timeMs).length > 0);
}

/** The votes that count now, and when the first of them is over. */
export function countingVotes({ votes }: OpenAction, timeMs: number): OpenAction["votes"] {
  return votes.filter(({ signedAtMs }) => signedAtMs + BALLOT_MS > timeMs);
}

/**
 * How many more members must sign. If an action changes the members, it needs more than half of
 * those before it and of those after it.
 */
export function missingVotes(open: OpenAction, state: GovernanceState, timeMs: number): number {
  const now = consortiumOf(state);
  const votes = countingVotes(open, timeMs);
  const missing = [now, consortiumAfter(now, open.action, memberId)].map(
    ({ members }) => moreThanHalf(members.size) - votes.filter((vote) => members.has(vote.memberId)).length,
  );
  return Math.max(0, ...missing);
}

/** For users whose `--service-cert` is out of date. */
export const NEW_SERVICE_KEY =
  "the service has a new key since --service-cert was made. Get the new service.pem from a node's directory, in a way that you can trust";

/** @param pinned - The service certificate that the user gave, PEM. */
export function isCurrentService(pinned: string, { serviceCertificate }: NetworkState): boolean {
  return pinned === serviceCertificate || serviceIdOf(pinned) === serviceIdOf(serviceCertificate);
}

const DAY_MS = 86_400_000;
/** Long enough to bring a file to every client. */
const WARN_DAYS = 90;

/**
 * Only services of release 0.1.0 have certificates that end. Their nodes have replaced them, but
 * clients may still have the old file.
 * @param pinned - The service certificate that the user gave, PEM.
 * @returns what to do; undefined while there is time.
 */
export function endingCertificate(pinned: string, timeMs: number): string | undefined {
  const { notAfter } = parseCertificate(suite, pemDecode("CERTIFICATE", pinned));
  const days = Math.floor((notAfter.getTime() - timeMs) / DAY_MS);
  if (days >= WARN_DAYS) return undefined;
  const what = `the certificate in --service-cert ends in ${days} days, and then nobody can connect with it`;
  return `${what}. Give the current service.pem from a node's directory to all clients`;
}

/** @param certificate - PEM. */
export function serviceIdOf(certificate: string): string {
  return idOf(parseCertificate(suite, pemDecode("CERTIFICATE", certificate)).publicKey);
}

export function memberId(publicKey: string): string {
  return idOf(suite.importPublicKey(fromBase64(publicKey)));
}

export function idOf({ spki }: PublicKey): string {
  return spkiHash(suite, spki);
}

/** "1 more member", "2 more members". */
export function moreMembers(count: number): string {
  return count === 1 ? "1 more member" : `${count} more members`;
}

export function curveOf(certificate: string): string {
  return parseCertificate(suite, pemDecode("CERTIFICATE", certificate)).publicKey.curve;
}
