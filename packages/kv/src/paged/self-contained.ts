/**
 * Tells whether the source text of a function decides what it returns. If it does, an index that
 * was derived with the same text is still right.
 *
 * Only an arrow function that picks fields of its arguments passes. Any other name may be shadowed,
 * and any method may be replaced. A no only makes a start compare the index with its map.
 */

const NAME = /[\w$]+/g;
/** The parameters have no defaults or computed keys, and the result has no calls or operators. */
const PICKS_FIELDS = /^\(?([\w$\s,:{}]*)\)?\s*=>((?:[\w$\s,[\]]|\??\.(?!\.))+)$/;
const FIELD = /\.[\w$]+/g;

export function isSelfContained(source: string): boolean {
  const [, parameters = "", result] = PICKS_FIELDS.exec(source) ?? [];
  // In `{ port: name }`, only `name` is a variable.
  const bound = new Set(parameters.replace(/[\w$]+\s*:/g, " ").match(NAME));
  const used = result?.replace(FIELD, " ").match(NAME);
  return used?.every((name) => bound.has(name) || /^\d+$/.test(name)) === true;
}
