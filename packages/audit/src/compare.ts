/** Reads the rows of the log beside the digests that the ledger proves. Its memory is bounded. */
import { createHash } from "node:crypto";
import type { Proofs } from "@sealane/client";
import type { ExportPage } from "@sealane/client/proofs";
import { readBatch, readErased } from "@sealane/receipt/audit";
import { equalBytes, utf8 } from "@sealane/wire";
import type { Query } from "./database.js";
import { BATCH_EVENTS_MAX } from "./limits.js";

/** The events of one query have about this size at most, unless it returns only one. */
const READ_BYTES_MAX = 8 * 1024 * 1024;
const ROWS = `select number::text, id::text, encode(salt, 'hex') as salt, event from (
    select *, sum(coalesce(octet_length(event), 0)) over (order by number, id rows between unbounded preceding and 1 preceding) as before
    from (select * from sealane_audit.events where (number, id) > ($1::bigint, $2::bigint) and number <= $3::bigint
          order by number, id limit ${BATCH_EVENTS_MAX}) as next
  ) as sized where coalesce(before, 0) < ${READ_BYTES_MAX} order by sized.number, sized.id`;
const ID_MAX = "9223372036854775807";

export interface Period {
  readonly since: Date;
  readonly until: Date;
  readonly signal: AbortSignal;
  readonly record?: boolean | undefined;
}

interface Row {
  readonly number: string;
  readonly id: string;
  /** In hex. */
  readonly salt: string | null;
  readonly event: string | null;
}

/** One event of the ledger, and what the database has for it. */
export interface Compared {
  readonly number: number;
  /** When the ledger got it, in ms since 1970. */
  readonly time: number;
  /** The row that fits its digest. */
  readonly found: { readonly salt: string; readonly event: string } | undefined;
  /** How many other rows with its number have content. */
  readonly others: number;
}

/** Yields each page of the ledger's export, and after it each event of this log on that page. */
export async function* compare(
  proofs: Proofs,
  query: Query,
  log: string,
  period: Period,
): AsyncGenerator<ExportPage | Compared> {
  for await (const page of proofs.pages({ ...period, endpoint: "/audit/batches" })) {
    yield page;
    for (const { key, value, time } of page.changes) {
      if (!equalBytes(key, utf8(log))) continue;
      const { first, digests } = readBatch(value);
      const rows = rowsOf(query, first, first + digests.length - 1);
      let row = await rows.next();
      for (const [index, digest] of digests.entries()) {
        let [found, others]: [Compared["found"], number] = [undefined, 0];
        for (; row.done !== true && Number(row.value.number) === first + index; row = await rows.next()) {
          const { salt, event } = row.value;
          if (event === null) continue;
          if (found === undefined && salt?.length === 64 && digestOf(salt, event) === digest) found = { salt, event };
          else others += 1;
        }
        yield { number: first + index, time, found, others };
      }
    }
  }
}

/** Yields the pages that prove which events were erased, and adds their numbers to `erased`. */
export async function* erasures(
  proofs: Proofs,
  log: string,
  period: Period,
  erased: Set<number>,
): AsyncGenerator<string> {
  for await (const { page, changes } of proofs.pages({ ...period, endpoint: "/audit/erasures" })) {
    for (const { key, value } of changes)
      if (equalBytes(key, utf8(log))) for (const each of readErased(value)) erased.add(each);
    yield page;
  }
}

async function* rowsOf(query: Query, first: number, last: number): AsyncGenerator<Row, void> {
  for (let after: Pick<Row, "number" | "id"> | undefined = { number: `${first - 1}`, id: ID_MAX }; after; ) {
    const rows: readonly Row[] = await query<Row>(ROWS, after.number, after.id, last);
    yield* rows;
    after = rows.at(-1);
  }
}

/** The database could lie about a digest, so it is computed here. */
function digestOf(saltHex: string, event: string): string {
  return createHash("sha256").update(saltHex, "hex").update(event).digest("base64");
}
