/**
 * The only clock that a pure package reads. A caller that names no time must not get a check that
 * accepts expired certificates. Nodes and simulations never reach this function.
 */
export function timeOfDayMs(): number {
  return Date.now();
}
