/** Tells the other nodes which entries this one holds, and fetches those that it lacks. */
import { WireError } from "@sealane/wire";
import { type PastState, parseExactJson, parseHolding, parseJson, parsePastState } from "@sealane/wire/api";
import { RequestError, unlessThrown } from "../../../base/errors.js";
import type { Feature } from "../../feature.js";
import type { Holdings } from "../../log/holdings.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { FORMATS_WITH_GAPS } from "../../state/formats.js";
import { Backfill, type FetchPastOutput } from "./backfill.js";
import { LateNodes } from "./late-nodes.js";
import { LogTroubles } from "./log-troubles.js";
import { SkipAhead, type SkipAheadOutput } from "./skip-ahead.js";

export function holdings(parts: NodeParts<FetchPastOutput | SkipAheadOutput>, known: Holdings): Feature {
  const { config, log, forwarder } = parts;
  const backfill = new Backfill(parts, known);
  const troubles = new LogTroubles(parts.outputs);
  const late = new LateNodes(config.id, log, known, troubles);
  const skipAhead = new SkipAhead(parts, known);
  /** The view whose primary has this node's last report. */
  let reportedIn: number | undefined;
  let reportedMs = Number.NEGATIVE_INFINITY;
  /** Whether the last report is out of date, or has got no list in return. */
  let isUrgent = true;
  let isAsking = false;
  let wantsSnapshot = false;

  function dueMs(): number {
    const { primary, view } = log.replica;
    const isIdle = known.own === undefined || primary === undefined || primary === config.id || log.standing.isRetired;
    if (isIdle || (isAsking && reportedIn === view)) return Number.POSITIVE_INFINITY;
    // A node wants to know soon who has the entries that it lacks, and when writes commit again.
    const isSoon = isUrgent || reportedIn !== view || known.waitsFor !== undefined;
    return reportedMs + (isSoon ? config.timing.heartbeatMs : known.reportEveryMs);
  }

  function report(nowMs: number): void {
    const holding = known.report && { ...known.report, ...(wantsSnapshot && { wantsSnapshot }) };
    if (holding === undefined) return;
    wantsSnapshot = false;
    reportedIn = log.replica.view;
    reportedMs = nowMs;
    isUrgent = false;
    isAsking = true;
    forwarder.ask("PUT /node/past", holding, nowMs, ({ status, body }) => {
      isAsking = false;
      // A primary of an earlier release does not know the route.
      if (status === 200) unlessThrown(WireError, () => handleList(parsePastState(parseJson(body)), nowMs));
      else isUrgent ||= status === 503;
    });
  }

  function handleList(list: PastState, nowMs: number): void {
    known.handleList(list, nowMs);
    late.handleList(list);
  }

  function followGap(): void {
    isUrgent ||= known.hasGap !== log.hasGap;
    known.hasGap = log.hasGap;
    troubles.handleGap(log.hasGap);
    troubles.handleElection(log.replica.wonInDoubt);
  }

  return {
    waiting: [
      backfill,
      {
        get waitUntilMs() {
          return dueMs();
        },
      },
    ],
    routes: {
      "GET /node/past": { type: "local", run: (_, nowMs) => known.state(nowMs) },
      "PUT /node/past": {
        type: "local",
        run({ body, node }, nowMs) {
          if (node === undefined) throw new RequestError("forbidden", "Only a node can say which entries it holds.");
          const holding = parseHolding(parseExactJson(body));
          known.handleReport(node, holding, nowMs);
          if (holding.wantsSnapshot) log.snapshots.hurry();
          return known.state(nowMs);
        },
      },
    },
    on: {
      start: followGap,
      held({ type: _, ...held }) {
        const before = JSON.stringify(known.report);
        known.own = held;
        isUrgent ||= JSON.stringify(known.report) !== before;
      },
      "files-damaged"({ isOfState }) {
        known.isDamaged = true;
        isUrgent = true;
        const leads = log.standing.role === "primary";
        const isAlone = log.replica.activeNodes.join() === config.id;
        // Only a primary can write the evidence, and one of an earlier release ignores the request.
        if (!isOfState || !(leads || isAlone || log.formats >= FORMATS_WITH_GAPS)) return;
        log.snapshots.hurry();
        wantsSnapshot = !leads && !isAlone;
      },
      "past-fetched": ({ hasWorked }, nowMs) => backfill.handleFetched(hasWorked, nowMs),
      "snapshot-missed": (_, nowMs) => skipAhead.handleMissed(nowMs),
      membership: () => {
        isUrgent = true;
      },
      flush(_, nowMs) {
        followGap();
        if (nowMs >= dueMs()) report(nowMs);
        backfill.handleTurn(nowMs);
        late.handleTurn(nowMs);
        skipAhead.handleTurn(nowMs);
      },
    },
  };
}
