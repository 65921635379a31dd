/**
 * A ledger remembers its application by name, and a node with another one does not run it
 * (docs/spec/node.md §7). It also remembers whether its owner has made it public.
 */
import { type Reader, type StateReader, type Transaction, u64, utf8Text } from "@sealane/kv";
import { lastChangeOf } from "@sealane/ledger/append";
import { MIGRATIONS_TABLE } from "@sealane/ledger/internal";
import { fromUtf8, safeText } from "@sealane/wire";
import { SINGLE } from "../base/tables.js";
import { hasHadCallers } from "./migration-runs.js";

/** The name of the default application, and of its only map. */
export const DEFAULT_APP = "records";

/** The default application behind a gate that lets only users with an API key in. */
export const LOG_APP = "sealane/log";

const TABLE = "public:sealane.service.application";
const PUBLIC_TABLE = "public:sealane.service.public";
const KEY = u64.encode(SINGLE);

/** The maps of Sealane itself. */
export const OF_SEALANE = /^(public:)?(ccf|sealane)[.:]/;
/** The default application never writes these. */
const OF_AN_APP = [MIGRATIONS_TABLE, "sealane.schedule", "public:sealane.gov.issuers"];
const USERS = "public:sealane.gov.users";

/** What a node says about its application. */
export interface AppClaim {
  /** What a ledger records. */
  readonly name: string;
  /**
   * The applications whose ledgers it runs: its own name, and then its former ones. Undefined if
   * it runs any ledger, as in development.
   */
  readonly names: readonly string[] | undefined;
  /** The operator lets everybody in. The node records that, unless the service is closed. */
  readonly isPublic?: boolean;
  /** The node only looks into a folder. It opens any ledger, and records nothing. */
  readonly isVisitor?: boolean;
}

/** Null stands for an application that is not the default one, but whose name is unknown. */
export type Owner = string | null;

/** @param hasPorts - Without ports, users guard nothing, so they show no application. */
export function ownerOf(state: Reader, hasPorts: boolean): Owner {
  const recorded = recordedApp(state);
  if (recorded !== undefined) return recorded;
  // Releases before 0.6.0 have recorded no name, so the data must tell.
  return state.maps().some(isSign) || (hasPorts && reliesOnUsers(state)) ? null : DEFAULT_APP;
}

function isSign(map: string): boolean {
  return OF_SEALANE.test(map) ? OF_AN_APP.includes(map) : map !== DEFAULT_APP;
}

/** Users and callers prove no application, but they leave a doubt. */
export function isSurelyDefault(state: Reader): boolean {
  return !state.maps().some(isSign) && state.size(USERS) === 0 && !hasHadCallers(state);
}

/** Records that were all written without a caller show that the users have guarded nothing. */
function reliesOnUsers(state: Reader): boolean {
  return state.size(USERS) > 0 && (state.size(DEFAULT_APP) === 0 || hasHadCallers(state));
}

export function recordedApp(state: Reader): string | undefined {
  const bytes = state.get(TABLE, KEY);
  return bytes && fromUtf8(bytes);
}

export function isRecordedPublic(state: Reader): boolean {
  return state.has(PUBLIC_TABLE, KEY) && recordedApp(state) !== LOG_APP;
}

export function recordPublic(tx: Transaction): void {
  tx.put(PUBLIC_TABLE, KEY, utf8Text.encode("true"));
}

/** Any application may take over from the default one. That one also runs a log, with its gate. */
export function mayRun(names: AppClaim["names"], owner: Owner): boolean {
  if (names === undefined || owner === DEFAULT_APP) return true;
  if (owner === null) return names[0] !== DEFAULT_APP && names[0] !== LOG_APP;
  return names.includes(owner) || (owner === LOG_APP && names[0] === DEFAULT_APP);
}

/** Whether any entry has ever added a user. The removal of the last one does not change that. */
export function hasHadUsers(state: StateReader): boolean {
  return lastChangeOf(state, USERS) > 0;
}

export const NOT_DECIDED =
  "The ledger does not say whether its service is public, because a release before 0.7.0 or `open` has written it. " +
  "To let everybody read and write, give --public once (in a program: public: true). " +
  `To demand API keys for good, give --app ${LOG_APP} once.`;

export const CLOSED_FOR_GOOD =
  "The service demands API keys, and nothing can make it public. Leave out --public (in a program: public). " +
  "A public service needs a new data directory.";

/** The default application never replaces the name of another one, so a ledger stays protected. */
export function nameAfter({ name, isVisitor }: AppClaim, before: string | undefined): string {
  return isVisitor || name === DEFAULT_APP ? (before ?? name) : name;
}

/** Writes the name of the application, if it has changed. `mayRun` must hold. */
export function recordApp(tx: Transaction, claim: AppClaim): void {
  const before = recordedApp(tx);
  const name = nameAfter(claim, before);
  if (name === before) return;
  tx.put(TABLE, KEY, utf8Text.encode(name));
  // A service that was closed stays so under its next name.
  if (before === LOG_APP && tx.has(PUBLIC_TABLE, KEY)) tx.remove(PUBLIC_TABLE, KEY);
}

/** @param subject - What belongs to `owner`, such as "The ledger". */
export function otherAppText(subject: string, owner: Owner, name: string): string {
  const whose = owner === null ? "an application of its own" : `the application "${safeText(owner)}"`;
  const give = "Give that one with --app (in a program or a settings file: app).";
  if (name === LOG_APP) return `${subject} belongs to ${whose}, so ${LOG_APP} cannot serve it. ${give}`;
  if (name === DEFAULT_APP) {
    const doubt = owner === null ? " If it has users but has never had an application, give --public once." : "";
    return `${subject} belongs to ${whose}, and none was given. ${give}${doubt}`;
  }
  const renamed = `If you have renamed it, or that name was recorded by mistake, add formerNames: ["${safeText(owner ?? "")}"] to your application.`;
  return `${subject} belongs to ${whose}, and not to "${safeText(name)}". ${give} ${renamed}`;
}
