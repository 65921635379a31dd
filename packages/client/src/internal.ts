/** Entry point `@sealane/client/internal`: what only sibling packages need. It is not promised. */

export { connect } from "./connect.js";
export { malformed } from "./errors.js";
export { type Lent, queryUntil } from "./follow/pool.js";
export { headersFor } from "./naming.js";
export { realClock } from "./node/real-clock.js";
export { unfinished } from "./open-writes.js";
export { jsonText, valueGuard } from "./requests.js";
export { type ResolvedSetting, resolveSetting } from "./setting/resolve.js";
export { warned } from "./warn-once.js";
