/**
 * The roles of a user of `sealane/log`. Roles limit a key, so a key without a role may do
 * everything. `append` and `read` say what it may do, and `log:NAME` says where.
 */
import { prefixOfLog } from "@sealane/wire/internal";

const LOG_ROLE = "log:";

export interface KeyRights {
  /** Whether it may also write and remove ordinary records. */
  readonly isUnlimited: boolean;
  readonly mayAppend: boolean;
  readonly mayRead: boolean;
  /** The prefixes of its logs. Undefined stands for all logs, and for the ordinary records. */
  readonly logs: readonly string[] | undefined;
}

/** A role that this release does not know may be meant as a limit. So it allows nothing. */
export function rightsOf(roles: readonly string[]): KeyRights {
  const [appends, reads] = [roles.includes("append"), roles.includes("read")];
  const isKnown = roles.every(isRole);
  const logs = roles.filter(namesLog).flatMap((role) => prefixOfLog(role.slice(LOG_ROLE.length)) ?? []);
  return {
    isUnlimited: roles.length === 0,
    mayAppend: isKnown && (appends || !reads),
    mayRead: isKnown && (reads || !appends),
    logs: logs.length === 0 ? undefined : logs,
  };
}

/** @returns undefined if all roles are known, and otherwise a message. */
export function unknownRoleText(roles: readonly string[]): string | undefined {
  const unknown = roles.find((role) => !isRole(role));
  if (unknown === undefined) return undefined;
  return `A log has no role ${JSON.stringify(unknown)}. Give the user "append", "read", "log:NAME", or no role at all.`;
}

function isRole(role: string): boolean {
  return role === "append" || role === "read" || namesLog(role);
}

function namesLog(role: string): boolean {
  return role.startsWith(LOG_ROLE) && prefixOfLog(role.slice(LOG_ROLE.length)) !== undefined;
}
