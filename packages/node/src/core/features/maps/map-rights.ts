/**
 * Decides what an inspector may see of a map (docs/spec/node.md §5.8). The decision depends on the
 * map's name, and never on whether the map exists. So a refusal confirms no guess of a name.
 */
import { isPublicMap, MAP_NAME_CHARS_MAX } from "@sealane/kv";
import { isProvable } from "@sealane/ledger/append";
import type { RoutedRequest } from "../../../app/accept.js";
import { type Caller, requireAllowed } from "../../../app/callers.js";
import { migrationProgress } from "../../../app/migrations.js";
import { malformed, RequestError } from "../../../base/errors.js";
import { patternOf } from "../../../base/routing.js";
import { callerOfEntry } from "../../../base/tables.js";
import type { NodeParts } from "../../requests/node-parts.js";

/** The store keeps indexes under names that are not printable, so no request can name one. */
const MAP_NAME = new RegExp(`^[ -~]{1,${MAP_NAME_CHARS_MAX}}$`);
const ROUTE = patternOf("GET /node/maps");
const NOBODY = "This application lets nobody browse private maps and callers. Give `browse` to its `defineApp`.";

/** The rights of one request, at one moment. */
export function mapRights({ config, execution, log }: NodeParts, request: RoutedRequest, nowMs: number) {
  const state = log.store.read("committed");
  /** A token costs a signature, so the list of maps identifies its caller only once. */
  let identified: { readonly caller: Caller | undefined } | RequestError | undefined;

  /** @returns why the request may not see the keys and values of a map; undefined if it may. */
  function refusalOfData(map: string): RequestError | undefined {
    if (!MAP_NAME.test(map))
      return malformed(`The name of a map has 1 to ${MAP_NAME_CHARS_MAX} printable ASCII characters.`);
    if (!isProvable(map)) return new RequestError("forbidden", "Nodes keep the maps sealane.* for themselves.");
    return isPublicMap(map) || config.app.shownMaps.has(map) ? undefined : refusalOfBrowsing(map);
  }

  /** Who has changed a map is private, even if the map is public. */
  function refusalOfCallers(map: string): RequestError | undefined {
    return config.app.shownMaps.has(callerOfEntry.name) ? undefined : refusalOfBrowsing(map);
  }

  function refusalOfBrowsing(map: string): RequestError | undefined {
    const { browse, browsedMaps, inspect, migrations } = config.app;
    if (config.development === true) return undefined;
    // An inspector of a log may read all its callers, so it may also see who has changed the users.
    if (isPublicMap(map) && execution.isLog) return undefined;
    // `inspect: everyone` in a copy of the default application opens no records.
    const isBrowsed =
      browsedMaps?.has(map) && (typeof inspect === "function" || execution.fitness.needsNoCaller(state));
    // A node that was started without its `--app` must not show the records of that application.
    if (isBrowsed && migrationProgress(state).done.length <= migrations.length) return undefined;
    if (browse === undefined) return new RequestError("forbidden", NOBODY);
    if (typeof browse !== "function") return undefined;
    const known = identity();
    if (known instanceof RequestError) return known;
    return refusing(() => void requireAllowed(browse, state, known.caller, { map }));
  }

  function identity(): NonNullable<typeof identified> {
    identified ??= refusing(() => ({ caller: execution.identify(state, request, false, nowMs) }));
    return identified;
  }

  function refusing<T>(run: () => T): T | RequestError {
    try {
      return execution.orExplain(ROUTE, run);
    } catch (error) {
      // A map must not look hidden because of a failure or a short overload.
      if (error instanceof RequestError && error.status < 500) return error;
      throw error;
    }
  }

  /** The user whose rights these are, if the request proves one. */
  function caller(): Pick<Caller, "id" | "roles"> | undefined {
    const known = identity();
    const found = known instanceof RequestError ? undefined : known.caller;
    return found && { id: found.id, roles: found.roles };
  }

  return { refusalOfData, refusalOfCallers, caller };
}
