/** Says under which names an application runs a ledger. `ownership.ts` has the rules. */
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

/** A copy of the default application that knows callers is another application. */
function isDefault({ name, routes, authenticate, inspect }: App): boolean {
  const isOpen = authenticate.length === 0 && inspect === recordsApp.inspect;
  return name === DEFAULT_APP && routes === recordsApp.routes && isOpen;
}

/** Only the default application has its name, so that no other one passes for it. */
function ownName(name: string): string {
  return name === DEFAULT_APP ? `${name} (not the default)` : name;
}
