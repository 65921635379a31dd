/** The tables that only governance reads (docs/spec/node.md §3). */

import { pemEncode } from "@sealane/crypto";
import { map, rawBytes, type Transaction, u64, utf8Text } from "@sealane/kv";
import { HISTORICAL_SECRET_TABLE, RECOVERY_SHARES_TABLE } from "@sealane/ledger/recovery";
import { shape } from "@sealane/wire/internal";
import { jsonTable, SINGLE } from "../../../base/tables.js";
import { serviceInfo, snapshotEvidences } from "../../state/tables.js";

/** `recovery_threshold` members together can open the ledger with their shares. */
const ServiceConfig = shape.knownFields({ recovery_threshold: shape.integer(1) });
const RecordedBallot = shape.knownFields({
  /** Member id. */
  member: shape.anyText,
  /** When the member signed it, in ms since 1970. */
  signed_at: shape.anyInteger,
  /** Raw r‖s over `ballotBytes`, in base64. */
  signature: shape.base64,
  /**
   * A `spent` ballot never counts again. Either it counted in an earlier round, or both the
   * member's and the primary's clock were ahead when it was cast.
   */
  state: shape.oneOf("cast", "withdrawn", "spent"),
});
export type RecordedBallot = shape.TypeOf<typeof RecordedBallot>;
/** Older records have `signatures` without times, not `ballots`. Such signatures do not count. */
const StoredBallots = shape.knownFields({
  accepted: shape.boolean,
  ballots: shape.optional(shape.anyList(RecordedBallot)),
});
const BallotRecord = (value: unknown) => ({ ballots: [], ...StoredBallots(value) });
export type BallotRecord = shape.TypeOf<typeof BallotRecord>;

/**
 * Maps the id of a removed member to the certificate or public key (PEM) that it had. Such a key
 * can never be a member's again.
 */
export const formerMembers = map("public:sealane.gov.members.former", { key: utf8Text, value: utf8Text });
/** Maps a member id to the name that the members have given it. */
export const memberNames = map("public:sealane.gov.members.names", { key: utf8Text, value: utf8Text });
/** Maps a member id to the member's encryption key (PEM), if the member has one. */
export const memberEncryptionKeys = map("public:ccf.gov.members.encryption_public_keys", {
  key: utf8Text,
  value: utf8Text,
});
/** Set only if members can recover the ledger secrets. */
export const serviceConfig = jsonTable("public:ccf.gov.service.config", u64, ServiceConfig);
/**
 * Maps an action to the members' ballots on it. The key is the name of the action, for example
 * `remove-node:<node id>`.
 */
export const ballots = jsonTable("public:sealane.gov.ballots", utf8Text, BallotRecord);
/** Maps a member id to the names of the actions on which a ballot of this member is on record. */
export const ballotsOfMembers = jsonTable("public:sealane.gov.members.ballots", utf8Text, shape.anyList(shape.anyText));
/**
 * Maps a member id to when this member signed the latest ballot that was deleted to make room, in
 * ms since 1970.
 */
export const forgottenBallots = jsonTable("public:sealane.gov.members.forgotten", utf8Text, shape.anyInteger);
/**
 * Members' shares of the latest ledger secret, and the secret before it (docs/spec/ledger.md
 * §11.2). `makeRecovery` of `@sealane/ledger` makes both values.
 */
export const recoveryShares = map(RECOVERY_SHARES_TABLE, { key: u64, value: rawBytes });
export const historicalSecrets = map(HISTORICAL_SECRET_TABLE, { key: u64, value: rawBytes });

/** @param certificate - DER. */
export function replaceServiceCertificate(tx: Transaction, certificate: Uint8Array): void {
  tx.map(serviceInfo).put(SINGLE, { cert: pemEncode("CERTIFICATE", certificate), status: "Open" });
  // Without this record, a new snapshot is soon due. The new certificate will prove it.
  tx.map(snapshotEvidences).delete(SINGLE);
}
