/** Entry point `@sealane/verify/internal`: what only sibling packages need. It may change. */
export { refusedFor } from "./refusal.js";
