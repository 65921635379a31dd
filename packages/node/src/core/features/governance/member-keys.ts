/** What `GET /governance/members` shows: whose keys decide, and whose keys get the shares. */
import { type CryptoSuite, pemDecode } from "@sealane/crypto";
import type { Reader } from "@sealane/kv";
import { formatTxId, hex, type TxId } from "@sealane/wire";
import type { MemberKeys } from "@sealane/wire/api";
import { SINGLE } from "../../../base/tables.js";
import { formerServices, memberCertificates } from "../../state/tables.js";
import { formerMembers, memberEncryptionKeys, serviceConfig } from "./tables.js";

/**
 * A change that was undone still shows in these tables. A member who leaves gets a row for good, a
 * service key too, and each change of an encryption key writes the threshold again.
 */
const CHANGED_TABLES = [memberCertificates, formerMembers, memberEncryptionKeys, serviceConfig, formerServices];

export function memberKeysIn(reader: Reader, suite: CryptoSuite): MemberKeys {
  const changed = lastChange(reader);
  return { ...currentKeysIn(reader, suite), changedIn: changed === undefined ? null : formatTxId(changed) };
}

export function currentKeysIn(reader: Reader, suite: CryptoSuite): Omit<MemberKeys, "changedIn"> {
  const members = [...reader.map(memberCertificates).entries()].map(([id]) => {
    const pem = reader.map(memberEncryptionKeys).get(id);
    return { id, encryptionKey: pem === undefined ? null : hex(suite.sha256(pemDecode("PUBLIC KEY", pem))) };
  });
  return { members, recoveryThreshold: reader.map(serviceConfig).get(SINGLE)?.recovery_threshold ?? null };
}

/** @returns undefined if only the founding has written these tables. */
function lastChange(reader: Reader): TxId | undefined {
  let last: TxId | undefined;
  for (const { name } of CHANGED_TABLES) {
    for (const [key] of reader.entries(name)) {
      const written = reader.versionOf(name, key);
      if (written !== undefined && written.seqno > (last?.seqno ?? 1)) last = written;
    }
  }
  return last;
}
