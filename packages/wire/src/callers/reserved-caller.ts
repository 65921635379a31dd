/** The callers that the ledger records in a form of its own (docs/spec/proofs.md §5.8). */
import { migrationOf } from "./migration-caller.js";
import { PROGRAM_SUFFIX } from "./program-caller.js";
import { isStatementCaller } from "./statement-caller.js";

/**
 * Nobody authenticates with a reserved id. So it never stands for a user, even if the ledger has a
 * user with that id.
 * @returns what the id is reserved for, or undefined if a user may have it.
 */
export function reservedFor(id: string): "embedded programs" | "statements" | "migrations" | undefined {
  if (id.endsWith(PROGRAM_SUFFIX)) return "embedded programs";
  if (isStatementCaller(id)) return "statements";
  return migrationOf(id) === undefined ? undefined : "migrations";
}
