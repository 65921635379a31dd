/** The signed votes of members: `POST /governance/ballots`. */
import { ADDRESS_CHARS_MAX, formatAddress, splitAddress } from "../base/address.js";
import { fromHex, utf8 } from "../base/bytes.js";
import { WireError } from "../base/errors.js";
import { isNodeId } from "../base/ids.js";
import { Writer } from "../codec.js";
import {
  base64Text,
  documentParser,
  NodeIdText,
  type Parser,
  SeqnoNumber,
  Sha256Text,
  TxIdText,
  ViewNumber,
} from "./document.js";
import { SPKI_BYTES_MAX, SPKI_BYTES_MIN } from "./join.js";
import { boolean, integer, list, nullable, object, oneOf, optional, type TypeOf, text, variant } from "./shape.js";
import { type Credential, User, UserId } from "./users.js";

/** The last moment that a `Date` can hold, in ms since 1970. */
const TIME_MS_MAX = 8_640_000_000_000_000;

/** The host part of an address. An IPv6 address has no brackets. */
const HostText = text(
  ADDRESS_CHARS_MAX,
  (host) => splitAddress(formatAddress({ host, port: 1 }))?.host === host,
  "expected a host name or IP address",
);

/**
 * A ballot counts for 7 days after it was signed, so that members who meet once a week can decide
 * together.
 */
export const BALLOT_MS = 7 * 86_400_000;
/** The most members of one service. */
export const MEMBERS_MAX = 1024;
/** `GET /governance` shows at most this many open actions. */
export const OPEN_ACTIONS_MAX = 128;
/** A public RSA key with 2,048 bits has 294 bytes in DER (SPKI). */
const ENCRYPTION_KEY_BYTES_MAX = 300;

const GovernanceAction = variant("type", {
  /**
   * Admits a node and endorses its certificate for `host`, the name that clients use for it. For a
   * node that is already trusted, it changes that name.
   */
  "trust-node": { nodeId: NodeIdText, host: HostText },
  /**
   * Admits a node as a spare: it counts for no majority until it takes the place of
   * another node. If the node is a voter, it leaves the configuration.
   */
  "trust-spare": { nodeId: NodeIdText, host: HostText },
  "remove-node": { nodeId: NodeIdText },
  /** `current` is the first seqno that the current secret encrypts. */
  "rotate-ledger-secret": { current: SeqnoNumber },
  /**
   * Gives the service a new key, and the ledger a new secret. `current` is the id of the service
   * until then.
   */
  "rotate-service-key": { current: Sha256Text },
  /** Hands the role of primary to a node. The ballot counts only in this view. */
  "transfer-primary": { nodeId: NodeIdText, view: ViewNumber },
  /**
   * Adds a member. Both keys are SPKI in DER, in base64. The member gets a share of the ledger
   * secrets if it has an encryption key. For a key that is a member already, this changes the
   * encryption key.
   */
  "add-member": {
    publicKey: base64Text(SPKI_BYTES_MIN, SPKI_BYTES_MAX),
    encryptionKey: optional(base64Text(1, ENCRYPTION_KEY_BYTES_MAX)),
    /** The id of a member that leaves at the same time. */
    replaces: optional(Sha256Text),
  },
  "remove-member": { memberId: Sha256Text },
  /** Gives a member a name for people. It is public, and no rule depends on it. */
  "name-member": { memberId: Sha256Text, name: UserId },
  /** Adds a user of the application, or replaces everything that is known of one. */
  "set-user": { userId: UserId, user: User },
  "remove-user": { userId: UserId },
  /** Sets how many members together can recover the ledger secrets. */
  "set-recovery-threshold": { threshold: integer(1, MEMBERS_MAX) },
  /**
   * Changes what an attested service admits. A rule is `measurement=HEX`, `host-data=HEX`,
   * `firmware=CPUID:TCB` (only `firmware=CPUID` to disallow it), `without=REMEDY` or `returns`.
   */
  allow: { rule: text(128) },
  disallow: { rule: text(128) },
});
export type GovernanceAction = TypeOf<typeof GovernanceAction>;

const Ballot = object({
  action: GovernanceAction,
  /**
   * The member's clock when it signed, in ms since 1970. A member's latest ballot on an
   * action counts.
   */
  signedAtMs: integer(0, TIME_MS_MAX),
  /** Set if the member withdraws its earlier ballot on this action. */
  withdrawn: optional(oneOf(true)),
  memberId: Sha256Text,
  /** r ‖ s over `ballotBytes`, in base64. 96 bytes with P-384, 64 with P-256. */
  signature: base64Text(64, 96),
});
export type Ballot = TypeOf<typeof Ballot>;

const BallotAnswer = object({ txId: TxIdText, status: oneOf("open", "accepted", "withdrawn") });
export type BallotAnswer = TypeOf<typeof BallotAnswer>;

const GovernanceState = object({
  members: list(object({ id: Sha256Text, hasShare: boolean }), MEMBERS_MAX),
  /** How many members together can recover the ledger secrets. Null if no member has a share. */
  recoveryThreshold: nullable(integer(1)),
  /**
   * The actions that are not decided yet, the latest first. Some of their ballots may have expired.
   */
  open: list(
    object({
      action: GovernanceAction,
      /** The members that have signed for the action, and when by their clocks. */
      votes: list(object({ memberId: Sha256Text, signedAtMs: integer() }), MEMBERS_MAX + 1),
    }),
    OPEN_ACTIONS_MAX,
  ),
});
/** `GET /governance`. */
export type GovernanceState = TypeOf<typeof GovernanceState>;
export type OpenAction = GovernanceState["open"][number];

export const parseGovernanceState: Parser<GovernanceState> = documentParser("governance state", GovernanceState);
export const parseBallot: Parser<Ballot> = documentParser("ballot", Ballot);
export const parseBallotAnswer: Parser<BallotAnswer> = documentParser("answer to a ballot", BallotAnswer);

const BALLOT_LABEL = "sealane/governance/ballot/2";

/**
 * Returns an action as one line of text, such as `remove-node:<node id>`: its type, then its
 * fields. Members sign this text, and the ledger stores their ballots under it. Only the last field
 * may contain a colon. In the id and the roles of a user, `%`, `:` and `,` are percent-encoded.
 */
export function actionName(action: GovernanceAction): string {
  switch (action.type) {
    case "trust-node":
    case "trust-spare":
      return `${action.type}:${action.nodeId}:${action.host}`;
    case "remove-node":
      return `${action.type}:${action.nodeId}`;
    case "rotate-ledger-secret":
    case "rotate-service-key":
      return `${action.type}:${action.current}`;
    case "transfer-primary":
      return `${action.type}:${action.nodeId}:${action.view}`;
    case "add-member":
      return `${action.type}:${action.publicKey}:${action.encryptionKey ?? ""}:${action.replaces ?? ""}`;
    case "remove-member":
      return `${action.type}:${action.memberId}`;
    case "name-member":
      return `${action.type}:${action.memberId}:${escaped(action.name)}`;
    case "set-user":
      return `${action.type}:${escaped(action.userId)}:${action.user.roles.map(escaped).join()}:${action.user.credentials.map(credentialText).join()}`;
    case "remove-user":
      return `${action.type}:${escaped(action.userId)}`;
    case "set-recovery-threshold":
      return `${action.type}:${action.threshold}`;
    case "allow":
    case "disallow":
      return `${action.type}:${action.rule}`;
  }
}

/**
 * Reads the text that `actionName` made.
 * @throws {WireError} `malformed`
 */
export function parseActionName(name: string): GovernanceAction {
  const [type = "", first = "", second = "", third = ""] = name.split(":");
  const given = (text: string, field: string): object => (text === "" ? {} : { [field]: text });
  const fields: Readonly<Record<string, object>> = {
    "trust-node": { nodeId: first, host: name.slice(`${type}:${first}:`.length) },
    "trust-spare": { nodeId: first, host: name.slice(`${type}:${first}:`.length) },
    "remove-node": { nodeId: first },
    "rotate-ledger-secret": { current: Number(first) },
    "rotate-service-key": { current: first },
    "transfer-primary": { nodeId: first, view: Number(second) },
    "add-member": { publicKey: first, ...given(second, "encryptionKey"), ...given(third, "replaces") },
    "remove-member": { memberId: first },
    "name-member": { memberId: first, name: unescaped(second) },
    "set-user": {
      userId: unescaped(first),
      user: { roles: listOf(second).map(unescaped), credentials: listOf(third).map(credentialIn) },
    },
    "remove-user": { userId: unescaped(first) },
    "set-recovery-threshold": { threshold: Number(first) },
    allow: { rule: name.slice("allow:".length) },
    disallow: { rule: name.slice("disallow:".length) },
  };
  const action = parseAction({ type, ...(Object.hasOwn(fields, type) ? fields[type] : {}) });
  if (actionName(action) !== name) throw new WireError("malformed", "this is not the name of an action");
  return action;
}

function escaped(name: string): string {
  return name.replace(/[%:,]/g, encodeURIComponent);
}

function unescaped(text: string): string {
  return text.replace(/%(?:25|3A|2C)/g, decodeURIComponent);
}

/** `api-key=<digest>`, and `@<until>` if it ends. */
function credentialText({ type, digest, until }: Credential): string {
  return `${type}=${digest}${until === undefined ? "" : `@${until}`}`;
}

function credentialIn(text: string): object {
  const [type, digest = "", until] = text.split(/[=@]/);
  return { type, digest, ...(until !== undefined && { until: Number(until) }) };
}

function listOf(text: string): string[] {
  return text === "" ? [] : text.split(",");
}

const parseAction = documentParser("action", GovernanceAction);

/**
 * Returns what a member signs: `"sealane/governance/ballot/2" ‖ 0x00 ‖ service id (32) ‖ u64
 * signedAtMs ‖ u8 withdrawn ‖ blob32(action name)`. Because of the service id, no other service
 * accepts the ballot. Because of the time, an old ballot expires.
 * @param serviceId - 64 lower-case hex digits.
 * @throws {RangeError} when the service id is invalid. That is a bug in the caller.
 */
export function ballotBytes(
  serviceId: string,
  { action, signedAtMs, withdrawn }: Pick<Ballot, "action" | "signedAtMs" | "withdrawn">,
): Uint8Array {
  if (!isNodeId(serviceId)) throw new RangeError("a service id is 64 lower-case hex digits");
  const writer = new Writer().bytes(utf8(BALLOT_LABEL)).u8(0).bytes(fromHex(serviceId));
  writer.u64(signedAtMs).u8(withdrawn ? 1 : 0);
  return writer.blob32(utf8(actionName(action))).done();
}
