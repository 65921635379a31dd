/** Tells copies of this package apart. A project can have two, such as `sealane` and this one. */
import type { App } from "../app/app.js";
import { ENDPOINTS } from "../base/rights.js";

/**
 * Whether `defineApp` of this very copy of the package made the application. Only this copy knows
 * its rules and errors, so start the node with the copy that says yes.
 * @example
 * isOwnApp(defineApp({ name: "empty", endpoints: {} })); // true
 */
export function isOwnApp(app: Partial<App> | undefined): boolean {
  return app?.routes?.every(({ type, right }) => right === ENDPOINTS[type]) === true;
}
