/** Decides whether the folder of an embedded ledger may get an application, or ports. */
import type { Reader } from "@sealane/kv";
import { safeText } from "@sealane/wire";
import type { App } from "../../app/app.js";
import { openPartsOf } from "../../app/app-claim.js";
import { migrationProgress } from "../../app/migrations.js";
import { type AppClaim, CLOSED_FOR_GOOD, DEFAULT_APP, LOG_APP, mayRun, otherAppText } from "../../app/ownership.js";
import { NodeError } from "../shared/errors.js";
import type { DataDir } from "./data-dir.js";

const NAMED_MAX = 3;

/**
 * The operator must confirm the parts of an application that are open to everybody.
 * @returns whether the directory was embedded so far.
 * @throws NodeError `other-app`, `not-public`.
 */
export async function requireMayGrow(
  dataDir: DataDir,
  { app, appClaim }: { readonly app: App; readonly appClaim: AppClaim },
): Promise<boolean> {
  const before = await dataDir.readEmbedded();
  if (before === undefined) return false;
  requireSameApp(dataDir, before, appClaim);
  const { name, isPublic = false } = appClaim;
  if (before === LOG_APP && name === DEFAULT_APP && isPublic) throw new NodeError("not-public", CLOSED_FOR_GOOD);
  const open = openPartsOf(app);
  if (isPublic || open.length === 0 || name === DEFAULT_APP || name === LOG_APP) return true;
  const more = open.length > NAMED_MAX ? ` and ${open.length - NAMED_MAX} more` : "";
  const what = `So far only its owner could use the ledger in ${dataDir.path}. With ports, everybody who reaches them`;
  const how = "Give it an application with users, or confirm this with --public (in a program: public: true).";
  throw new NodeError("not-public", `${what} can use ${open.slice(0, NAMED_MAX).join(", ")}${more}. ${how}`);
}

/**
 * @param before - The name in `embedded.json`. A ledger of a release before 0.6.0 has no other.
 * @throws NodeError `other-app`.
 */
export function requireSameApp({ path }: DataDir, before: string, { name, names }: AppClaim): void {
  if (!mayRun(names, before)) throw new NodeError("other-app", otherAppText(`The ledger in ${path}`, before, name));
}

/**
 * A node of a service waits for a primary whose application fits the data. A folder has no other.
 * @throws NodeError `other-app`.
 */
export function requireMigrations({ path }: DataDir, state: Reader, { migrations }: App): void {
  const { done, current } = migrationProgress(state);
  const begun = current === undefined ? done : [...done, current.name];
  const at = begun.findIndex((name, index) => migrations[index]?.name !== name);
  if (at < 0) return;
  const isUnfinished = at === done.length;
  const what = `The ledger in ${path} has ${isUnfinished ? "begun" : "run"} "${safeText(begun[at] ?? "")}" as migration ${at + 1}`;
  const other = migrations[at]?.name;
  const later = isUnfinished
    ? "and has not finished it. Use a version of this application in which a migration of that name works"
    : "so a later version of this application has migrated the data. Use that one";
  const why =
    other === undefined
      ? later
      : `but this application has "${safeText(other)}" there. Keep the names and their order, and add new ones at the end`;
  throw new NodeError("other-app", `${what}, ${why}.`);
}
