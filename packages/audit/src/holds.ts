/** Says which events a hold covers. In doubt it covers an event, because that destroys nothing. */
import { safeText } from "@sealane/wire";
import { claimsOn, type Facts } from "./claims.js";
import type { Query } from "./database.js";
import { AuditError } from "./errors.js";
import type { Kind, Kinds } from "./kinds.js";

/** A row of the table `holds`. */
export interface StoredHold {
  readonly name: string;
  readonly table_name: string | null;
  readonly kind: string | null;
  readonly person: string | null;
}

export function readHolds(query: Query): Promise<readonly StoredHold[]> {
  return query("select * from holds order by name");
}

export function covers(kinds: Kinds, { table_name: name, kind, person }: StoredHold, event: Facts): boolean {
  if (person !== null)
    return claimsOn(kinds, event, person).some(
      (claim) => (claim.type !== "mention" || claim.isFormer) && mayBe(kinds, claim.kind, kind),
    );
  if (name === null) return true;
  // The tables that inherit from a held one, or have taken its name, are held with it.
  const own = kinds.tables.get(event.tableId ?? 0);
  return [...kinds.tables.values()].some(
    ({ family, table, names }) => family === own?.family && (table === name || names.includes(name)),
  );
}

export function heldError({ name }: StoredHold): AuditError {
  return new AuditError("held", `the hold "${safeText(name)}" covers events of this person. Nothing was erased`);
}

/** No new name of a kind, and no name that has lost its meaning, ends a hold. */
function mayBe(kinds: Kinds, kind: Kind | undefined, name: string | null): boolean {
  if (name === null || kind === undefined || kind.by === "guess" || kinds.wasCalled(kind, name)) return true;
  const meant = kinds.ofPersons.filter((each) => kinds.wasCalled(each, name));
  return meant.length === 0 || meant.some((each) => each.by === "guess" || kinds.sharesRoot(each, kind));
}
