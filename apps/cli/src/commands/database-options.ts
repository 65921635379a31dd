/** The flag of every command that talks to PostgreSQL. `database.ts` makes the connection. */
import { Option } from "commander";

export interface DatabaseFlags {
  readonly database?: string;
  readonly timeout: number;
  /** This is no flag. Soon after it aborts, each connection is closed. */
  readonly stopping?: AbortSignal;
}

export function databaseOption(): Option {
  const help = "a connection string, such as postgresql://admin@db.example.com/shop (default: PGHOST and the like)";
  return new Option("--database <url>", help);
}
