/** Keeps the members from removing the last copy of old entries (docs/spec/node.md §8). */
import type { NodeId } from "@sealane/wire";
import { firstHeld, heldOnlyBy } from "@sealane/wire/api";
import { RequestError } from "../../../base/errors.js";
import type { Holdings } from "../../log/holdings.js";
import type { Liveness } from "./living-majority.js";

/**
 * A node that is silent can always be removed: it may be dead, and then it endangers the majority.
 * Its disk stays as it is. That is also the way to give entries up on purpose.
 * @throws RequestError `overloaded`, because the other nodes are fetching those entries, or need
 * a repair.
 */
export function assertNotLastHolder(
  id: NodeId,
  holdings: Holdings,
  livenessOf: (id: NodeId) => Liveness,
  nowMs: number,
): void {
  const past = holdings.state(nowMs);
  if (livenessOf(id) === "silent" || holdings.own === undefined) return;
  // Just after an election, the primary cannot say yet whether the other holders are late.
  const mayHaveGap = past.late === undefined && past.nodes.some(({ holds }) => (holds?.first ?? 1) > 1);
  if (firstHeld(past, id) === 1 && !mayHaveGap) return;
  const answering = past.nodes.filter((node) => livenessOf(node.id) !== "silent");
  const unknown = answering.filter(({ holds }) => holds === null);
  const awaited = unknown.filter((node) => holdings.isAwaited(node.id, nowMs));
  // A node of an earlier release says nothing, and nobody can fetch from it.
  if (unknown.length > awaited.length) return;
  const only = heldOnlyBy(past, id);
  const isUnclear = (mayHaveGap || firstHeld(past, id) === undefined) && answering.length > 1;
  if (only === undefined && !isUnclear) return;
  const otherWay = "To remove it all the same, stop it first.";
  if (firstHeld(past, id) !== 1 && answering.some((node) => node.id !== id && node.holds?.damaged)) {
    const what = "Another node has a damaged file, and this one may have the last good copy";
    throw new RequestError(
      "overloaded",
      `${what}. Vote again when "sealane status" shows another whole node. ${otherWay}`,
    );
  }
  const what =
    only === undefined
      ? "The other nodes are lagging, or have not said yet which entries they hold"
      : `Only this node holds the entries ${only.first} to ${only.last}, which the other nodes are still fetching`;
  const advice = 'Vote again when "sealane status" shows that another node has them';
  throw new RequestError("overloaded", `${what}. ${advice}. ${otherWay}`);
}
