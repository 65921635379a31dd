/**
 * Checks the parameters after `?`. A parameter that comes more than once is a list, and only a
 * schema can ask for one.
 */
import { applySchema, type Schema, schemaResult } from "@sealane/wire/api";
import { malformed } from "./errors.js";

type Texts = Readonly<Record<string, string>>;
/** All values of the parameters that came more than once. */
export type Lists = Readonly<Record<string, readonly string[]>>;

/** The node reads these on every route. */
export const NODE_PARAMETERS: readonly string[] = ["commit", "consistency"];
/** A message quotes this many characters of a name. */
const NAME_CHARS_MAX = 64;

/**
 * Returns what a schema makes of a query. `?tag=a` can mean a text or a list of one, and Standard
 * Schema cannot say which it wants. So the list is tried where the schema refuses the text.
 * @throws {WireError} `malformed`.
 */
export function checkedQuery<Output>(schema: Schema<unknown, Output>, query: Texts, lists: Lists | undefined): Output {
  const given = lists === undefined ? query : { ...query, ...lists };
  try {
    return applySchema(schema, given, "query");
  } catch (error) {
    const asLists = (names: readonly string[]): object => ({
      ...given,
      ...Object.fromEntries(names.map((name) => [name, [given[name]]])),
    });
    const refused = wrongNames(schema, given).filter((name) => typeof given[name] === "string");
    if (refused.length === 0) throw error;
    const stillRefused = wrongNames(schema, asLists(refused));
    const listed = refused.filter((name) => !stillRefused.includes(name));
    return applySchema(schema, asLists(listed), "query");
  }
}

/** The parameters that a schema refuses as a whole, and not for one of their items. */
function wrongNames(schema: Schema<unknown, unknown>, query: object): readonly string[] {
  const result = schemaResult(schema, query);
  if (result instanceof Promise) {
    result.catch(() => {}); // `applySchema` has reported that the schema is asynchronous
    return [];
  }
  return (result.issues ?? []).flatMap(({ path: [name, ...inner] = [] }) =>
    name === undefined || inner.length > 0 ? [] : String(typeof name === "object" ? name.key : name),
  );
}

/**
 * @param hasSchema - Whether the endpoint has a schema for its query, which decides about lists.
 * @throws RequestError `malformed` for a repeated parameter of which one value would be dropped.
 */
export function refuseLists(lists: Lists, hasSchema: boolean): void {
  const name = Object.keys(lists).find((each) => !hasSchema || NODE_PARAMETERS.includes(each));
  if (name !== undefined) throw malformed(`The parameter ${quoted(name)} is given more than once. Give it once.`);
}

/** @throws RequestError `malformed` for a parameter that is neither the node's nor in `known`. */
export function refuseUnknown(query: Texts, known: readonly string[]): void {
  for (const name in query) {
    if (known.includes(name) || NODE_PARAMETERS.includes(name)) continue;
    const others = known.length === 0 ? "Leave it out" : `It has ${known.join(", ")}`;
    throw malformed(`This path has no parameter ${quoted(name)}. ${others}.`);
  }
}

function quoted(name: string): string {
  return JSON.stringify(name.slice(0, NAME_CHARS_MAX));
}

/** Reads `?consistency=`. As in etcd, a read is linearizable unless it asks for less. */
export function isSerializable({ consistency = "linearizable" }: Texts): boolean {
  if (consistency === "serializable" || consistency === "linearizable") return consistency === "serializable";
  throw malformed('The parameter "consistency" must be "linearizable" or "serializable".');
}

/** @throws RequestError `malformed`. */
export function numberIn(
  query: Readonly<Record<string, string | undefined>>,
  name: string,
  max: number,
): number | undefined {
  const text = query[name];
  if (text === undefined) return undefined;
  const value = Number(text);
  if (/^[1-9][0-9]{0,15}$/.test(text) && value <= max) return value;
  throw malformed(`The parameter "${name}" must be a whole number from 1 to ${max}.`);
}

/** @throws RequestError `malformed`. */
export function isDescending(order = "ascending"): boolean {
  if (order === "ascending" || order === "descending") return order === "descending";
  throw malformed('The parameter "order" must be "ascending" or "descending".');
}

/** An unset variable gives an empty parameter, which must not stand for everything. */
export function emptyParameter(name: string): Error {
  return malformed(`The parameter "${name}" is empty. Give it a value, or leave it out.`);
}
