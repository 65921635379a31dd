/**
 * Decides which columns name the same persons. Only the catalog and the user can say so. A column
 * of which neither has spoken is a kind of its own, and that is a guess.
 */
import type { Query } from "../database.js";
import {
  type ColumnFacts,
  idOf,
  mayBeMixed,
  type Root,
  readTableFacts,
  rootOf,
  type TableFacts,
} from "./table-facts.js";

export interface Kind {
  readonly id: string;
  readonly by: "catalog" | "settings" | "guess";
  /** It is a guess, and a setting can end that. This names the table to set. */
  readonly toSet?: string;
  /** It is a guess, and the catalog says that one value may stand for several persons. */
  readonly isMixed?: boolean;
}

export interface Column extends ColumnFacts {
  readonly table: string;
  /** It is there only if the catalog proves it. */
  readonly root: Root | undefined;
  readonly kind: Kind;
}

export interface Table extends TableFacts {
  readonly columns: readonly Column[];
}

export function personColumn(table: Table | undefined): Column | undefined {
  return table?.columns.find(({ role }) => role === "person");
}

export async function readKinds(query: Query): Promise<Kinds> {
  return new Kinds(await readTableFacts(query));
}

export class Kinds {
  readonly tables: ReadonlyMap<number, Table>;
  readonly columns: readonly Column[];
  readonly #facts: readonly TableFacts[];
  readonly #roots = new Map<string, Root>();
  /** The kinds that users have stated for the columns of each root. */
  readonly #stated = new Map<string, Set<string>>();
  readonly #known = new Map<string, Kind>();

  constructor(facts: readonly TableFacts[]) {
    this.#facts = facts;
    const all = facts.flatMap((table) => table.columns.map((column) => ({ table, column, root: rootOf(column) })));
    for (const { root } of all) if (root !== undefined) this.#roots.set(idOf(root), root);
    for (const id of this.#roots.keys()) {
      const stating = all.filter(({ column, root }) => column.isStated && root !== undefined && idOf(root) === id);
      const own = stating.filter(({ table, column, root }) => table.table === root?.table && column.isPresent);
      this.#stated.set(id, new Set((own.length > 0 ? own : stating).map(({ column }) => column.label)));
    }
    const tables = facts.map((table) => ({
      ...table,
      columns: table.columns.map((column) => ({
        ...column,
        table: table.table,
        root: rootOf(column),
        kind: this.#kindOf(table, column),
      })),
    }));
    this.tables = new Map(tables.map((table) => [table.id, table]));
    this.columns = tables.flatMap(({ columns }) => columns);
  }

  /** The kinds of all columns that have been the person of a table. */
  get ofPersons(): Kind[] {
    return kindsOf(this.columns.filter(({ role }) => role !== "other"));
  }

  /** The kinds that a user can mean by this name. A guess counts only if no other kind fits. */
  named(name: string): Kind[] {
    const id = this.#idOfStated(name);
    const exact = this.columns.filter(({ kind }) => kind.id === id && kind.by !== "guess");
    if (exact.length > 0) return kindsOf(exact);
    const fitting = kindsOf(
      this.columns.filter(
        ({ kind, root, label, role, isStated }) =>
          kind.id === name ||
          (root !== undefined && this.#fits(name, root)) ||
          (role !== "other" && label === name && (!isStated || kind.by === "guess")),
      ),
    );
    const sure = fitting.filter(({ by }) => by !== "guess");
    return sure.length > 0 ? sure : fitting;
  }

  /** The kind that a program has given to an event. Undefined if the name could mean another. */
  ofLabel(label: string): Kind | undefined {
    const id = this.#idOfStated(label);
    const own = this.columns.find(({ kind }) => kind.id === id && kind.by !== "guess");
    if (own !== undefined) return own.kind;
    const isTaken = this.columns.some((column) => this.#isCalled(column, label));
    return isTaken ? undefined : this.#intern({ id: label, by: "settings" });
  }

  /** Whether this kind has, or once had, that name. */
  wasCalled(kind: Kind, name: string): boolean {
    return kind.id === name || this.columns.some((column) => column.kind === kind && this.#isCalled(column, name));
  }

  /** Whether the catalog proves that both have the same persons, although a user has two names. */
  sharesRoot(one: Kind, other: Kind): boolean {
    const roots = this.rootsOf(one).map(idOf);
    return this.rootsOf(other).some((root) => roots.includes(idOf(root)));
  }

  /**
   * Whether a user may have meant one kind by both names, such as "customer" and "customers". A
   * user who states "north.people" and "south.people" means two.
   */
  areAlike(one: Kind, other: Kind): boolean {
    const prefixes = [one, other].map(({ id, by }) => (by === "settings" ? /^.*\./.exec(id)?.[0] : undefined));
    if (!prefixes.includes(undefined) && prefixes[0] !== prefixes[1]) return false;
    const [a = "", b = ""] = [one, other].map(({ id }) => id.replace(/^.*\./, "").toLowerCase()).sort();
    return one !== other && [one.by, other.by].includes("settings") && [a, `${a}s`, `${a}es`].includes(b);
  }

  rootsOf(kind: Kind): Root[] {
    return this.columns.flatMap((column) => (column.kind === kind ? (column.root ?? []) : []));
  }

  /** The shortest name that means only this kind. */
  nameOf(kind: Kind): string {
    const label = kind.by === "guess" ? this.columns.find((column) => column.kind === kind)?.label : undefined;
    const short = label ?? kind.id.replace(/^public\./, "");
    const [first, ...others] = this.named(short);
    return first === kind && others.length === 0 ? short : kind.id;
  }

  /** The kind of events whose column the log does not know. */
  unknown(table: string, label: string | null): Kind {
    return this.#intern({ id: `${table}:${label ?? ""}`, by: "guess" });
  }

  /**
   * The kind of a column in an event with this label. If the column has left its root, a kind that
   * was stated later may be that of other persons.
   */
  inEvent(table: Table, column: Column, label: string | null): Kind {
    const { kind, root, slot, isStated, isMoved, labels } = column;
    const last = table.lastRoots?.[slot];
    if (!isStated || root !== undefined || last == null) return kind;
    const isSame = (name: string): boolean => {
      const [first, ...others] = name === column.label ? [kind] : this.named(name);
      return first === kind && others.length === 0;
    };
    if (!isMoved && isSame(idOf(last))) return kind;
    const other = (label !== null && labels.includes(label) ? [label] : labels).find((name) => !isSame(name));
    return other === undefined ? kind : this.unknown(table.table, other);
  }

  #kindOf(table: TableFacts, column: ColumnFacts): Kind {
    const root = rootOf(column);
    const guess = (isMixed: boolean): Kind => {
      const canBeSet = table.isWatched && column.role === "person" && column.isPresent;
      // Each guess is a kind of its own, also in two tables that have had the same name.
      const isRepeated = this.#facts.some((later) => later.id > table.id && later.table === table.table);
      const id = `${table.table}${isRepeated ? `#${table.id}` : ""}:${column.name}`;
      return this.#intern({ id, by: "guess", isMixed, ...(canBeSet && { toSet: table.table }) });
    };
    if (column.isStated) {
      if (this.#hasLeftKind(column)) return guess(true);
      const isClaimed = [...this.#stated.values()].some((labels) => labels.has(column.label));
      const isAmbiguous = !isClaimed && this.#rootsCalled(column.label).length > 1;
      return isAmbiguous ? guess(false) : this.#sure(this.#idOfStated(column.label));
    }
    if (root === undefined) return guess(mayBeMixed(table, column));
    // A key is not unique across the tables that inherit from this one, or have replaced it.
    const hasHeir = this.#facts.some((later) => later.family === table.family && later.id > table.id);
    if (hasHeir && column.role !== "other" && column.isPresent && root.table === table.table) return guess(false);
    const [label, ...others] = this.#stated.get(idOf(root)) ?? [];
    return this.#sure(label === undefined || others.length > 0 ? idOf(root) : this.#idOfStated(label));
  }

  /** Whether the stated kind is that of one root, and a foreign key has since moved to another. */
  #hasLeftKind({ isMoved, isPresent, label, roots: [root] }: ColumnFacts): boolean {
    if (!isMoved || !isPresent || root == null || this.#fits(label, root)) return false;
    const home = this.#facts.flatMap(({ table, columns }) => (table === root.table ? columns : []));
    if (home.some((each) => each.name === root.column && each.isStated && each.label === label)) return false;
    return [...this.#roots].some(
      ([id, other]) => id !== idOf(root) && (this.#fits(label, other) || this.#stated.get(id)?.has(label)),
    );
  }

  /** A stated kind may be the name of a table whose key other columns refer to. */
  #idOfStated(label: string): string {
    const [root, ...others] = this.#rootsCalled(label);
    return root === undefined || others.length > 0 ? label : idOf(root);
  }

  #rootsCalled(label: string): Root[] {
    return [...this.#roots].flatMap(([id, root]) => {
      const [stated, ...others] = this.#stated.get(id) ?? [];
      // The table's name with its schema is no new name, so the short one still fits.
      const isRenamed = stated !== undefined && others.length === 0 && !this.#fits(stated, root);
      return this.#fits(label, root) && !isRenamed ? root : [];
    });
  }

  /** A watched table is also known by its earlier names. */
  #fits(name: string, root: Root): boolean {
    if (!root.isPrimary) {
      const hasPrimary = [...this.#roots.values()].some(({ table, isPrimary }) => isPrimary && table === root.table);
      if (name === idOf(root) || `public.${name}` === idOf(root)) return true;
      if (hasPrimary) return false;
    }
    const earlier = this.#facts.flatMap(({ table, names }) => (table === root.table ? names : []));
    return [root.name, root.table, ...earlier].some((each) => each === name || each.endsWith(`.${name}`));
  }

  #isCalled({ role, labels, root }: Column, name: string): boolean {
    return (role !== "other" && labels.includes(name)) || (root !== undefined && this.#fits(name, root));
  }

  #sure(id: string): Kind {
    return this.#intern({ id, by: this.#roots.has(id) ? "catalog" : "settings" });
  }

  /** Two kinds are the same if they are the same object. */
  #intern(kind: Kind): Kind {
    const key = `${kind.by === "guess"} ${kind.id}`;
    const known = this.#known.get(key) ?? kind;
    this.#known.set(key, known);
    return known;
  }
}

function kindsOf(columns: readonly Column[]): Kind[] {
  return [...new Set(columns.map(({ kind }) => kind))];
}
