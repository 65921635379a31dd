/** Finds out which sections the page needs. */
import type * as views from "../views.js";
import { listUsers } from "./governance.js";
import type { Link } from "./link.js";
import { listMaps } from "./maps.js";

/** The page waits for this answer, and must show the health of a service that is down. */
const SERVICE_WAIT_MS = 2_000;

/** A failure changes no section. The health of the ledger tells of it. */
export function watchOutline(link: Link): (signal: AbortSignal) => Promise<views.Outline> {
  const { isFolder } = link;
  let [hasEvents, hasUsers] = [false, false];
  return async (gone) => {
    const signal = isFolder ? gone : AbortSignal.timeout(SERVICE_WAIT_MS);
    if (!hasEvents && (await findsEvent(link, signal).catch(() => false))) hasEvents = true;
    if (isFolder && !hasUsers && (await findsUser(link, signal).catch(() => false))) hasUsers = true;
    return { isFolder, hasEvents, hasUsers };
  };
}

async function findsEvent({ client }: Link, signal: AbortSignal): Promise<boolean> {
  // Another application may use the path of events for something else.
  const { maps } = await listMaps(client, signal);
  if (!maps.some(({ name }) => name === "records")) return false;
  const first = await client.events?.({ limit: 1, signal, onRestore() {} }).next();
  return first?.done === false;
}

async function findsUser({ client }: Link, signal: AbortSignal): Promise<boolean> {
  return (await listUsers(client, { fields: {}, signal })).items.length > 0;
}
