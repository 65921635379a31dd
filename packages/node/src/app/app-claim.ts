/** Says under which names an application runs a ledger. `ownership.ts` has the rules. */
import { safeText } from "@sealane/wire";
import { nameOf } from "../base/routing.js";
import type { App } from "./app.js";
import { logApp } from "./log/log-app.js";
import { type AppClaim, DEFAULT_APP, LOG_APP } from "./ownership.js";
import { recordsApp } from "./records-app.js";

/** @param app - Undefined if the operator has given none. */
export function claimOf(app: App | undefined): AppClaim {
  if (app === undefined) return { name: DEFAULT_APP, names: [DEFAULT_APP] };
  if (app === logApp) return { name: LOG_APP, names: [LOG_APP] };
  if (isDefault(app)) return { name: DEFAULT_APP, names: undefined };
  const name = app.name === LOG_APP ? `${LOG_APP} (not the built-in one)` : ownName(app.name);
  return { name, names: [name, ...(app.formerNames ?? []).map(ownName)] };
}

/**
 * The claim of a node with ports. Naming the default application opens nothing there.
 * @throws {RangeError} if `isPublic` cannot have an effect.
 */
export function servingClaimOf(app: App | undefined, isPublic: boolean): AppClaim {
  const claim = claimOf(app !== undefined && isDefault(app) ? undefined : app);
  if (!isPublic) return claim;
  if (app === undefined || mayBePublic(app)) return { ...claim, isPublic };
  const what = `The application "${safeText(app.name)}" decides by itself who may call it`;
  throw new RangeError(`${what}. Leave out --public (in a program: public).`);
}

/** Whether a stranger could use any part of an application. */
export function mayBePublic(app: App): boolean {
  const hasBuiltIn = app.inspect === recordsApp.inspect || app.routes.some(({ description }) => description?.isBuiltIn);
  return app !== logApp && (app.authenticate.length === 0 || hasBuiltIn || openPartsOf(app).length > 0);
}

/** What the author of an application allows to `everyone`, in words. */
export function openPartsOf({ routes, inspect, browse }: App): string[] {
  const own = routes.filter(({ description }) => description?.isBuiltIn !== true);
  const endpoints = own.filter(({ description }) => description?.isOpen ?? true).map(nameOf);
  if (typeof inspect === "function") return endpoints;
  return [...endpoints, typeof browse === "object" ? "all maps" : "the list of entries"];
}

/** A copy of the default application that knows callers is another application. */
function isDefault({ name, routes, authenticate, inspect }: App): boolean {
  const isOpen = authenticate.length === 0 && inspect === recordsApp.inspect;
  return name === DEFAULT_APP && routes === recordsApp.routes && isOpen;
}

/** Only the default application has its name, so that no other one passes for it. */
function ownName(name: string): string {
  return name === DEFAULT_APP ? `${name} (not the default)` : name;
}
