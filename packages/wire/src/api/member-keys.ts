/** The keys of the members, so that each member can check their own. */
import { documentParser, type Parser, Sha256Text, TxIdText } from "./document.js";
import { MEMBERS_MAX } from "./governance.js";
import { integer, list, nullable, object, type TypeOf } from "./shape.js";

/** `encryptionKey` is the SHA-256 of that key's SPKI. It is null if the member has no share. */
export const Members = list(object({ id: Sha256Text, encryptionKey: nullable(Sha256Text) }), MEMBERS_MAX);

const MemberKeys = object({
  members: Members,
  recoveryThreshold: nullable(integer(1)),
  /**
   * The last transaction that changed a member, the threshold or the service key. Null if none has
   * done so since the founding.
   */
  changedIn: nullable(TxIdText),
});
/** `GET /governance/members`. */
export type MemberKeys = TypeOf<typeof MemberKeys>;

export const parseMemberKeys: Parser<MemberKeys> = documentParser("list of members", MemberKeys);
