/** Entry point `@sealane/embedded/internal`, for sibling packages. It is not promised. */
export { Keeper } from "./served/keeper.js";
export type { Kept } from "./served/kept.js";
export { noteIfServed, type Plan, planKeeper } from "./served/plan.js";
export type { Wishes } from "./served/settings.js";
