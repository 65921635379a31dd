import { type Seqno, seqno, type View, view } from "@sealane/wire";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { ViewHistory } from "./view-history.js";

/** The history as CCF writes it: the first seqno of view 1, 2, 3 and so on. */
class ListedHistory {
  views: number[] = [];
  update(from: number, of: number): void {
    while (this.views.length < of) this.views.push(from);
  }
  viewAt(at: number): number {
    return this.views.filter((start) => start <= at).length;
  }
  endOfView(of: number): number {
    const isEmpty = of === 0 || this.views[of] === this.views[of - 1];
    return isEmpty || of >= this.views.length ? 0 : (this.views[of] ?? 0) - 1;
  }
  rollback(to: number): void {
    this.views = this.views.filter((start) => start <= to);
  }
}

/** CCF writes it as `[1, 1, 7]`: view 1 is empty, view 2 has entries 1 to 6, view 3 starts at 7. */
const example = () => ViewHistory.from([start(2, 1), start(3, 7)]);

describe("ViewHistory", () => {
  test("finds the view of an entry, and the end of a view", () => {
    const history = example();
    expect([0, 1, 6, 7, 99].map((at) => history.viewAt(seqno(at)))).toEqual([0, 2, 2, 3, 3]);
    expect([0, 1, 2, 3, 4].map((of) => history.endOfView(view(of)))).toEqual([0, 0, 6, 0, 0]);
    expect(history.lastView).toBe(3);
  });

  test("updating a known view changes nothing, and moving backwards is refused", () => {
    const history = example();
    history.update(seqno(9), view(3));
    history.update(seqno(9), view(2));
    expect(history.starts).toEqual(example().starts);
    expect(() => history.update(seqno(6), view(4))).toThrow();
  });

  test("a very high view takes one element", () => {
    const history = example();
    history.update(seqno(8), view(0x7fff_ffff));
    expect(history.starts).toHaveLength(3);
  });

  test("firstOutside finds the first entry of another view", () => {
    const history = example();
    expect(history.firstOutside(view(2), seqno(0), seqno(6))).toBeUndefined();
    expect(history.firstOutside(view(2), seqno(3), seqno(9))).toBe(7);
    expect(history.firstOutside(view(3), seqno(3), seqno(9))).toBe(4);
    expect(history.firstOutside(view(3), seqno(6), seqno(9))).toBeUndefined();
    expect(history.firstOutside(view(3), seqno(5), seqno(5))).toBeUndefined();
  });

  test("agrees with the list that CCF writes, after any changes", async () => {
    const step = fc.record({ ahead: fc.nat(4), views: fc.nat(3), back: fc.option(fc.nat(6), { freq: 4 }) });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
        const history = new ViewHistory();
        const listed = new ListedHistory();
        let at = 1;
        for (const { ahead, views, back } of steps) {
          at += ahead;
          const of = listed.views.length + views;
          history.update(seqno(at), view(of));
          listed.update(at, of);
          if (back !== null) {
            at = Math.max(at - back, 1);
            history.rollback(seqno(at));
            listed.rollback(at);
          }
          for (let probe = 0; probe <= at + 2; probe++) expect(history.viewAt(seqno(probe))).toBe(listed.viewAt(probe));
          for (let of = 0; of <= listed.views.length + 1; of++) {
            expect(history.endOfView(view(of))).toBe(listed.endOfView(of));
          }
        }
      }),
    );
  });
});

describe("lastUpTo", () => {
  test("finds the last entry up to a limit with a view that is not later", async () => {
    const starts = fc
      .uniqueArray(fc.integer({ min: 1, max: 30 }), { maxLength: 6 })
      .map((list) => list.sort((a, b) => a - b));
    await fc.assert(
      fc.property(starts, fc.nat(8), fc.nat(40), (list, of, limit) => {
        const history = ViewHistory.from(list.map((from, index) => start(index + 1, from)));
        let expected = limit;
        while (history.viewAt(seqno(expected)) > of) expected -= 1;
        expect(history.lastUpTo(view(of), seqno(limit))).toBe(expected);
      }),
    );
  });

  test("two logs find their common part in at most one round trip for each view", async () => {
    const branch = fc.array(fc.record({ entries: fc.integer({ min: 1, max: 4 }), skip: fc.nat(2) }), { maxLength: 6 });
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 5 }), branch, branch, fc.boolean(), (common, a, b, odd) => {
        const left = log(common, a, odd ? 0 : 1);
        const right = log(common, b, odd ? 1 : 0);
        let estimate = { of: left.history.viewAt(left.last), at: left.last };
        let trips = 0;
        for (;;) {
          const reply = right.match(estimate.of, estimate.at);
          const match = left.match(right.history.viewAt(reply), reply);
          trips += 1;
          if (match === reply && left.history.viewAt(match) === right.history.viewAt(match)) break;
          estimate = { of: left.history.viewAt(match), at: match };
        }
        expect(trips).toBeLessThanOrEqual(a.length + b.length + 1);
      }),
    );
  });
});

function start(of: number, from: number) {
  return { view: view(of), seqno: seqno(from) };
}

/**
 * A log with `common` entries of view 1, and then entries whose views are either all even or all
 * odd. So two logs with different parity share only the common part.
 */
function log(common: number, branch: readonly { entries: number; skip: number }[], parity: number) {
  const history = new ViewHistory();
  let last = common;
  if (common > 0) history.update(seqno(1), view(1));
  let of = 2 + parity;
  for (const { entries, skip } of branch) {
    history.update(seqno(last + 1), view(of));
    last += entries;
    of += 2 * (1 + skip);
  }
  const match = (of: View, at: Seqno) => history.lastUpTo(of, seqno(Math.min(at, last)));
  return { history, last: seqno(last), match };
}
