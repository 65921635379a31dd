/** Entry point `@sealane/client/internal`: what only sibling packages need. It is not promised. */
export { type Lent, queryUntil } from "./follow/pool.js";
export { warned } from "./known-options.js";
export { realClock } from "./node/real-clock.js";
export { spellingAdvice } from "./prefix.js";
