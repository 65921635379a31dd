/** What `GET /governance` shows: the members, and what they have not decided yet. */
import type { Reader, Store } from "@sealane/kv";
import type { Seqno } from "@sealane/wire";
import { type GovernanceState, OPEN_ACTIONS_MAX, type OpenAction, parseActionName } from "@sealane/wire/api";
import { consortiumIn } from "./members.js";
import { ballots } from "./tables.js";

/**
 * At most this many records are searched for one answer, in the order of their names. Anyone may
 * ask, and this takes 15 ms. Forty members together cannot have more.
 */
const RECORDS_SEARCHED_MAX = 4_000;
/**
 * A record is JSON with sorted keys, so it begins with `{"accepted":true` or `{"accepted":false`.
 */
const ACCEPTED_AT = '{"accepted":'.length;
const TRUE = "t".charCodeAt(0);

/**
 * Remembers the answer until the next commit. One message of a session can hold a thousand
 * questions, and the node answers them in one turn.
 */
export function untilNextCommit<State>(
  store: Pick<Store, "committedSeqno">,
  read: (committed: Reader) => State,
): (committed: Reader) => State {
  let known: { readonly at: Seqno; readonly state: State } | undefined;
  return (committed) => {
    const at = store.committedSeqno;
    if (known?.at !== at) known = { at, state: read(committed) };
    return known.state;
  };
}

export function governanceState(reader: Reader): GovernanceState {
  const { members, recoveryThreshold } = consortiumIn(reader);
  return {
    members: [...members].map(([id, hasShare]) => ({ id, hasShare })),
    recoveryThreshold: recoveryThreshold ?? null,
    open: openActions(reader),
  };
}

function openActions(reader: Reader): OpenAction[] {
  const { name, key, value } = ballots;
  const open: OpenAction[] = [];
  let searched = 0;
  for (const [action, record] of reader.entries(name)) {
    if (++searched > RECORDS_SEARCHED_MAX || open.length === OPEN_ACTIONS_MAX) break;
    // Most records are of the past, and decoding one takes longer than all else.
    if (record[ACCEPTED_AT] === TRUE) continue;
    const votes = value.decode(record).ballots.filter(({ state }) => state === "cast");
    if (votes.length === 0) continue;
    open.push({
      action: parseActionName(key.decode(action)),
      votes: votes.map(({ member, signed_at }) => ({ memberId: member, signedAtMs: signed_at })),
    });
  }
  const signedAt = ({ votes }: OpenAction): number => Math.max(...votes.map(({ signedAtMs }) => signedAtMs));
  return open.sort((a, b) => signedAt(b) - signedAt(a));
}
