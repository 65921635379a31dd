export { locksApp } from "./app.js";
export { type Held, type LockOptions, type Locks, lead, withLock } from "./client.js";
