/** Entry point `@sealane/embedded/internal`, for sibling packages. It is not promised. */
export { Keeper } from "./served/keeper.js";
export { noteIfServed, type Plan, planKeeper } from "./served/plan.js";
export type { Settings, Wishes } from "./served/settings.js";
