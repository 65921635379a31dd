/** The caller of an entry in which the primary records a statement (docs/spec/proofs.md §5.6). */

/** The digest of the statement follows. Nodes refuse a user whose id begins so. */
export const STATEMENT_PREFIX = "statement\t";

export function isStatementCaller(id: string | undefined): boolean {
  return id?.startsWith(STATEMENT_PREFIX) === true;
}
