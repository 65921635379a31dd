/**
 * Finds a short list that still fails, by delta debugging (Zeller and Hildebrandt, 2002).
 * @param items - A list that fails.
 * @param fails - Says whether a shorter list fails.
 * @param mayContinue - Stops the search early when it returns false.
 * @returns a list that needs all its items to fail, unless the search stopped early.
 */
export function reduceList<T>(
  items: readonly T[],
  fails: (fewer: readonly T[]) => boolean,
  mayContinue: () => boolean = () => true,
): readonly T[] {
  let left = items;
  if (left.length > 0 && mayContinue() && fails([])) return [];
  for (let parts = 2; left.length > 0 && mayContinue();) {
    const size = Math.ceil(left.length / parts);
    const smaller = firstWithout(left, size, fails, mayContinue);
    if (smaller !== undefined) {
      left = smaller;
      parts = Math.max(2, Math.min(parts - 1, left.length));
    } else if (size === 1) break;
    else parts = Math.min(left.length, parts * 2);
  }
  return left;
}

/** Removes the first `size` consecutive items that are not needed for the failure. */
function firstWithout<T>(
  items: readonly T[],
  size: number,
  fails: (fewer: readonly T[]) => boolean,
  mayContinue: () => boolean,
): readonly T[] | undefined {
  for (let start = 0; start < items.length && mayContinue(); start += size) {
    const fewer = [...items.slice(0, start), ...items.slice(start + size)];
    if (fewer.length > 0 && fails(fewer)) return fewer;
  }
  return undefined;
}
