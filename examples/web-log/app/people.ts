/** Stands in for two tables of your database. Only they know who is who. It suits one process. */
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";

type Row = { digest: string; salt: string; text: string };
type Tables = { users: { name: string; id: string }[]; rows: (Row & { id: string })[] };

const { PEOPLE = "./people.json" } = process.env;

/** An unknown user gets an id that no event has. */
export function idOf(name: string): string {
  return read().users.find((user) => user.name === name)?.id ?? `user-${randomBytes(6).toString("hex")}`;
}

/** Stores the details of an event. @returns the id of their user. */
export function keep(name: string, row: Row): string {
  const [id, { users, rows }] = [idOf(name), read()];
  write({ users: [...users.filter((user) => user.id !== id), { name, id }], rows: [...rows, { ...row, id }] });
  return id;
}

export function rowsOf(digests: string[]): Row[] {
  return read().rows.filter((row) => digests.includes(row.digest));
}

export function digestsOf(name: string): string[] {
  const id = idOf(name);
  return read().rows.flatMap((row) => (row.id === id ? [row.digest] : []));
}

/** Deletes these rows, and each user who has no other. */
export function remove(digests: string[]): void {
  const { users, rows: all } = read();
  const rows = all.filter((row) => !digests.includes(row.digest));
  write({ users: users.filter(({ id }) => rows.some((row) => row.id === id)), rows });
}

function read(): Tables {
  // The comments keep Next.js from copying this file into a build.
  return existsSync(/* turbopackIgnore: true */ PEOPLE)
    ? JSON.parse(readFileSync(/* turbopackIgnore: true */ PEOPLE, "utf8"))
    : { users: [], rows: [] };
}

function write(tables: Tables): void {
  const draft = `${PEOPLE}.${process.pid}`;
  writeFileSync(draft, JSON.stringify(tables), { mode: 0o600, flush: true });
  renameSync(draft, PEOPLE);
}
