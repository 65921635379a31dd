/**
 * One key can have several spellings, because each column prints it by its own type. They differ in
 * case, in spaces around it, in the zeros after a decimal point, or in the marks of a UUID.
 */
const UUID = /^\{?[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}\}?$/;
const DECIMAL = /^-?\d+\.\d+$/;

/** Two spellings of one key give the same text. */
export function fold(spelling: string): string {
  const text = spelling.trim().toLowerCase();
  if (UUID.test(text)) return text.replace(/[{}-]/g, "");
  return DECIMAL.test(text) ? text.replace(/\.?0+$/, "") : text;
}

/** It is equal wherever `fold` is, and for a few more. A pattern would slow each search down. */
export function foldSql(sql: string): string {
  return `rtrim(translate(lower(btrim(${sql})), '{}-', ''), '0.')`;
}
