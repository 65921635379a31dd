/**
 * A node that continues may get the options with which it began. Other ones would change nothing,
 * so they are refused.
 */
import { pemDecode } from "@sealane/crypto";
import type { Reader } from "@sealane/kv";
import { equalBytes } from "@sealane/wire";
import { SINGLE } from "../../base/tables.js";
import { formerMembers, memberEncryptionKeys, serviceConfig } from "../../core/features/governance/tables.js";
import type { Member } from "../../core/state/identity.js";
import { memberCertificates } from "../../core/state/tables.js";
import type { HeldNode } from "../directory/survey.js";
import { NodeError } from "../shared/errors.js";
import { readService } from "../shared/keyring.js";
import type { Beginning, Site } from "./beginning.js";
import { readMembers } from "./members.js";
import type { NewService, NodeOptions } from "./options.js";

/** @throws NodeError `wrong-service`. */
export function requireSameService({ settings, dataDir }: Site, held: HeldNode, service: NodeOptions["service"]): void {
  const refuse = (what: string, how: string) =>
    new NodeError("wrong-service", `The node in ${dataDir.path} ${what}. ${how}.`);
  if (
    service.type === "join" &&
    !held.serviceIds.includes(readService(settings.suite, service.serviceCertificate).id)
  ) {
    const resume = 'If its own service has a new key, continue it with `sealane start` (in a program: "resume")';
    throw refuse("belongs to a service with another certificate", `Join in a new directory. ${resume}`);
  }
  const { curve } = readService(settings.suite, held.file.serviceCertificate);
  if (service.type === "new" && (service.curve ?? curve) !== curve)
    throw refuse(`keeps the curve ${curve}`, "Leave out --curve (in a program: curve), or choose a new directory");
}

/** Closes the ledger if it refuses. @throws NodeError `bad-members`. */
export async function requireSameFounding({ dataDir }: Site, begun: Beginning, service: NewService): Promise<void> {
  const state = "replay" in begun.start ? begun.start.replay.state.store.read("latest") : undefined;
  // A joiner may not have the first entry yet.
  if (state === undefined || state.map(memberCertificates).size === 0) return;
  try {
    const flag = otherFlag(state, readMembers(service.members ?? [], dataDir.environment), service.recoveryThreshold);
    if (flag === undefined) return;
    const what = `The service in ${dataDir.path} was founded with another ${flag}, and only a vote changes that`;
    throw new NodeError("bad-members", `${what}. Leave the option out, and use \`sealane member\`.`);
  } catch (cause) {
    await begun.ledger.close();
    throw cause;
  }
}

function otherFlag(state: Reader, members: readonly Member[], threshold: number | undefined): string | undefined {
  const current = members.filter(({ id }) => !state.map(formerMembers).has(id));
  if (current.some(({ id }) => !state.map(memberCertificates).has(id))) return "--member-cert (in a program: members)";
  if (current.some((member) => !hasEncryptionKey(state, member)))
    return "--member-encryption-key (in a program: members)";
  // After a vote, the state cannot tell the first threshold.
  const config = state.map(serviceConfig);
  const isFirst = (config.versionOf(SINGLE)?.seqno ?? 1) === 1;
  const isOther = threshold !== undefined && isFirst && config.get(SINGLE)?.recovery_threshold !== threshold;
  return isOther ? "--recovery-threshold (in a program: recoveryThreshold)" : undefined;
}

/** A key that a vote has replaced may have been the given one. */
function hasEncryptionKey(state: Reader, { id, encryptionKey }: Member): boolean {
  const keys = state.map(memberEncryptionKeys);
  const stored = keys.get(id);
  if (encryptionKey === undefined || (keys.versionOf(id)?.seqno ?? 1) > 1) return true;
  return stored !== undefined && equalBytes(pemDecode("PUBLIC KEY", stored), pemDecode("PUBLIC KEY", encryptionKey));
}
