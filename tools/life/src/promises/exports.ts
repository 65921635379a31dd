/** An export has exactly the changes of its period. */
import { fieldsOf } from "@sealane/wire";
import type { Change } from "../model.js";
import type { Service } from "../service.js";
import { exportOf, type Period, provenRow, requireNamed, rowOf, same } from "./evidence.js";
import type { Check } from "./promise.js";

const PROMISE = "exports";

/** A period that reaches from one change to another. Either may be lost. */
export interface Span extends Period {
  /** Undefined if the period begins before the service. */
  readonly first: Change | undefined;
  readonly last: Change;
}

export function anyPeriod({ model, random }: Service): Span {
  const timed = model.everything.filter(({ time }) => time !== undefined);
  // Only the ledger knows whether the lost time begins with the last kept change, or a bit later.
  const ends = timed.filter((change) => !model.isLastKept(change));
  const last = random.pick(random.chance(0.5) ? ends.slice(-1) : ends);
  // Entries without a time may lie anywhere before the first change that has one.
  const starts = timed.slice(1, timed.indexOf(last) + 1);
  const first = starts.length === 0 || random.chance(0.3) ? undefined : random.pick(starts);
  return { first, last, since: new Date(first?.time ?? 0), until: new Date((last.time ?? 0) + 1) };
}

export function periods(service: Service): Check {
  const { model, random, world } = service;
  return {
    async check({ node, client }) {
      const period = anyPeriod(service);
      const [since, until] = [period.since.getTime(), period.until.getTime()];
      const all = model.changes(PROMISE);
      const rows = all
        .filter(({ time = -1 }) => time >= since && time < until)
        .flatMap((change) => [...change.values.keys()].map((key) => rowOf(change, key)));
      const hasOlder = since === 0 && all.some((change) => model.isTooOld(PROMISE, change));
      const about = `the export from ${period.since.toISOString()} to ${period.until.toISOString()}`;
      const { changes, facts } = await exportOf(client, service.crypto, period);
      same(about, changes.map(provenRow), rows);
      same(about, { isOver: facts.isOver, hasOlder: facts.hasOlder }, { isOver: true, hasOlder });
      const named = model.named(PROMISE, period.first, period.last);
      requireNamed(about, facts.recoveries, named);

      const { shell } = world;
      if (shell === undefined) return;
      const { exitCode, lines } = await shell.verdict(
        ...["proof", "export", "--endpoint", "/changes", "--out", shell.newPath()],
        ...["--from", period.since.toISOString(), "--to", period.until.toISOString()],
        ...shell.asking(node, random.pick(service.users)),
      );
      same(
        about,
        { exitCode, changes: fieldsOf(lines[0]).changes },
        { exitCode: hasOlder || named.length > 0 ? 1 : 0, changes: rows.length },
      );
    },
  };
}
