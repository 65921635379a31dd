/** Entry point `@sealane/client/internal`: what only sibling packages need. It is not promised. */
export { realClock } from "./node/real-clock.js";
