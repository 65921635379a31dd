/** Reads the ledger's index of tables and rows (docs/spec/audit-log.md §2.1). */
import type { ExportPage, ProvenChange } from "@sealane/client/proofs";
import { Notices } from "@sealane/receipt/audit";
import { addNotices, INDEX_MAP, indexKeys, type Part, type Reading, rangeOf } from "@sealane/verify/internal";
import { fieldsOf } from "@sealane/wire";
import { RANGES_ASKED_MAX } from "../limits.js";
import { groupsOf, headOf, type OpenLog } from "../log.js";

const ENDPOINTS = new Map([
  ["audit", "/audit/batches"],
  ["audit.notices", "/audit/notices"],
  [INDEX_MAP, "/audit/index"],
]);

export function pagesOf({ proofs, signal }: OpenLog, part: Part, record?: boolean): AsyncGenerator<ExportPage> {
  const period = { since: new Date(part.since), until: new Date(part.until) };
  return proofs.pages({
    ...period,
    endpoint: ENDPOINTS.get(part.map),
    ...(part.prefix && { prefix: part.prefix }),
    record,
    signal,
  });
}

/**
 * Gets each export that `reading` asks for, and returns their pages with its result.
 * @returns undefined if the index lacks a batch, because a relay or a node is of release 0.4.0.
 */
export async function fromIndex<Result extends { readonly from: number }>(
  log: OpenLog,
  reading: Reading<Result>,
  record?: boolean,
): Promise<(Result & { readonly pages: readonly string[] }) | undefined> {
  // A node of release 0.4.0 does not record that the index has paused, so only the head shows it.
  const { indexedFrom } = await headOf(log, log.signal);
  if (typeof indexedFrom !== "number") return undefined;
  let pages: readonly string[] = [];
  let step = reading.next();
  while (step.done !== true) {
    const whole = await readWhole(log, step.value, record);
    pages = pages.concat(whole.pages);
    step = reading.next(whole.changes);
  }
  return step.value?.from === indexedFrom ? { ...step.value, pages } : undefined;
}

/** Reads the erasures and expiries in the index that name one of these events. */
export async function removalsOf(
  log: OpenLog,
  numbers: readonly number[],
  until: Date,
): Promise<{ readonly removals: Notices; readonly pages: readonly string[] }> {
  const { name, ledger, signal } = log;
  const removals = new Notices();
  let pages: readonly string[] = [];
  for (const ranges of groupsOf([...new Set(numbers.map(rangeOf))], RANGES_ASKED_MAX)) {
    const asked = { params: { log: name }, query: { ranges: ranges.join(".") }, signal };
    const { untouched } = fieldsOf(await ledger.call("GET /audit/logs/:log/removals", asked));
    for (const range of ranges.filter((each) => !(Array.isArray(untouched) && untouched.includes(each)))) {
      const part = { map: INDEX_MAP, prefix: indexKeys.removals(name, range), since: 0, until: until.getTime() };
      const whole = await readWhole(log, part);
      addNotices(removals, whole.changes);
      if (numbers.some((number) => rangeOf(number) === range && isRemoved(removals, number)))
        pages = pages.concat(whole.pages);
    }
  }
  return { removals, pages };
}

export function isRemoved(notices: Notices, number: number): boolean {
  return (notices.naming("erase", number) ?? notices.naming("expire", number)) !== undefined;
}

async function readWhole(log: OpenLog, part: Part, record?: boolean) {
  const pages: string[] = [];
  const changes: (readonly ProvenChange[])[] = [];
  for await (const each of pagesOf(log, part, record)) {
    pages.push(each.page);
    changes.push(each.changes);
  }
  return { pages, changes: changes.flat() };
}
