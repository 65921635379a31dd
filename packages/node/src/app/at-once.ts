/** The functions of an application cannot wait, because their transaction ends when they return. */
import { fieldsOf } from "@sealane/wire";

/**
 * Returns what a function of the application has returned.
 * @throws {TypeError} for a promise. Whatever the function does later would be lost, and a rule
 *   that returns a promise would allow everyone.
 */
export function atOnce<T>(returned: T): T {
  const isPromise = typeof returned === "object" && typeof fieldsOf(returned).then === "function";
  if (!isPromise) return returned;
  Promise.resolve(returned).catch(() => {}); // its error would end the process, and the one below replaces it
  throw new TypeError(
    "this function returned a promise, so nothing was written. Make it return at once, without async",
  );
}
