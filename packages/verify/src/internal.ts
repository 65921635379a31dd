/** Entry point `@sealane/verify/internal`: what only sibling packages need. It may change. */
export { unansweredOf } from "./level.js";
export { refusedFor } from "./refusal.js";
