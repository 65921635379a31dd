/** Shows ballots with the words of `sealane ballot show`, and the members and users. */
import type { Client } from "@sealane/client";
import { safeText } from "@sealane/wire";
import { consortiumOf, parseUsersPage } from "@sealane/wire/api";
import type * as views from "../views.js";
import {
  ballotId,
  changeText,
  consortiumLines,
  countingVotes,
  effectLines,
  memberNames,
  missingVotes,
  moreMembers,
  openNow,
} from "../wording.js";
import type { Question } from "./server.js";
import { shownName } from "./shown.js";

export async function showGovernance(client: Client, signal: AbortSignal): Promise<views.Governance> {
  const state = await client.governance({ signal });
  const names = await memberNames((name, request) => client.call(name, { ...request, signal }));
  const nameOf = (id: string) => (names.has(id) ? shownName(names.get(id) ?? "") : null);
  const timeMs = Date.now();
  const ballots = openNow(state, timeMs).map((open) => ({
    id: ballotId(open.action),
    change: safeText(changeText(open.action, state)),
    effects: effectLines(open.action, state),
    votes: countingVotes(open, timeMs).map((vote) => ({ ...vote, name: nameOf(vote.memberId) })),
    missing: `${moreMembers(missingVotes(open, state, timeMs))} must sign`,
  }));
  const members = state.members.map((member) => ({ ...member, name: nameOf(member.id) }));
  return { ballots, members, rules: consortiumLines(consortiumOf(state)) };
}

export async function listUsers(client: Client, { fields, signal }: Question): Promise<views.Page<views.User>> {
  const { users, next } = parseUsersPage(
    await client.call("GET /governance/users", { query: { after: fields.next }, signal }),
  );
  const items = users.map(({ id, user }) => ({
    id: shownName(id),
    roles: user.roles.map(shownName),
    credentials: user.credentials.map(({ type, until }) => ({ type, until: until ?? null })),
  }));
  return { items, next };
}
