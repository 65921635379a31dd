/**
 * Checks the parts of JSON documents. A shape is a function that returns a value with its type, or
 * throws at the first mistake.
 *
 * Schema libraries can do this too, but web pages load this code with the client, and even the
 * smallest of them is large (docs/design.md#dependencies). The annotations let bundlers leave out
 * the shapes that a page does not use.
 */

export interface Shape<T> {
  (value: unknown): T;
  /** Only fields of an object can be optional. */
  readonly isOptional?: boolean;
}
interface OptionalShape<T> extends Shape<T> {
  readonly isOptional: true;
}

/** What a shape returns. */
export type TypeOf<S> = S extends Shape<infer T> ? T : never;

type Fields = Readonly<Record<string, Shape<unknown>>>;
type OptionalName<F> = { [Name in keyof F]: F[Name] extends OptionalShape<unknown> ? Name : never }[keyof F];
type ObjectOf<F> = Flat<
  { readonly [Name in Exclude<keyof F, OptionalName<F>>]: TypeOf<F[Name]> } & {
    readonly [Name in OptionalName<F>]?: TypeOf<F[Name]>;
  }
>;
/** Shows the fields of a type in messages of the compiler, and not how it was made. */
type Flat<T> = { [Name in keyof T]: T[Name] };

/** A value does not fit. */
export class Misfit extends Error {
  /** Where the value is in the document, the outermost name first. */
  readonly path: (string | number)[] = [];
  /** The name of a field that the object must not have. */
  readonly unknownField: string | undefined;

  constructor(message: string, unknownField?: string) {
    super(message);
    this.unknownField = unknownField;
  }
}

/** An object with these fields and no others. */
/* @__NO_SIDE_EFFECTS__ */
export function object<F extends Fields>(fields: F): Shape<ObjectOf<F>> {
  const named = Object.entries(fields);
  return (value) => {
    const given = fieldsIn(value);
    const read = readFields(named, given);
    for (const name of Object.keys(given)) {
      if (!Object.hasOwn(fields, name)) throw new Misfit("an unknown field", name);
    }
    return read as ObjectOf<F>; // each field came out of its shape
  };
}

/** An object with these fields, which may have others too. */
/* @__NO_SIDE_EFFECTS__ */
export function openObject<F extends Fields>(fields: F): Shape<ObjectOf<F> & Readonly<Record<string, unknown>>> {
  const named = Object.entries(fields);
  return (value) => {
    const given = fieldsIn(value);
    return { ...given, ...readFields(named, given) } as ObjectOf<F>; // as above
  };
}

/** An object with these fields. It may have others, which the result leaves out. */
/* @__NO_SIDE_EFFECTS__ */
export function knownFields<F extends Fields>(fields: F): Shape<ObjectOf<F>> {
  const named = Object.entries(fields);
  return (value) => readFields(named, fieldsIn(value)) as ObjectOf<F>; // as above
}

/**
 * One of several objects. The text in the field `tag` says which one.
 * @param variants - The other fields of each object, by that text.
 */
/* @__NO_SIDE_EFFECTS__ */
export function variant<Tag extends string, V extends Readonly<Record<string, Fields>>>(
  tag: Tag,
  variants: V,
): Shape<{ [Name in keyof V]: Flat<{ readonly [Field in Tag]: Name } & ObjectOf<V[Name]>> }[keyof V]> {
  const names = Object.keys(variants);
  const tagged = new Map(names.map((name) => [name, object({ [tag]: oneOf(name), ...variants[name] })]));
  const anyTag = oneOf(...names);
  return (value) => {
    const name = within(tag, anyTag, fieldsIn(value)[tag]);
    return tagged.get(name)?.(value) as never; // the name is one of the keys, so its object fits
  };
}

/** A field that an object may leave out. */
/* @__NO_SIDE_EFFECTS__ */
export function optional<T>(shape: Shape<T>): OptionalShape<T> {
  return Object.assign((value: unknown) => shape(value), { isOptional: true } as const);
}

/* @__NO_SIDE_EFFECTS__ */
export function nullable<T>(shape: Shape<T>): Shape<T | null> {
  return (value) => (value === null ? null : shape(value));
}

/* @__NO_SIDE_EFFECTS__ */
export function list<T>(item: Shape<T>, countMax: number, countMin = 0): Shape<readonly T[]> {
  const count = countMin === countMax ? countMax : `${countMin} to ${countMax}`;
  return (value) => {
    if (!Array.isArray(value) || value.length < countMin || value.length > countMax) {
      throw new Misfit(`expected a list of ${count} items`);
    }
    return value.map((each, index) => within(index, item, each));
  };
}

/* @__NO_SIDE_EFFECTS__ */
export function oneOf<T extends string | number | boolean | null>(...values: readonly T[]): Shape<T> {
  return (value) => {
    const found = values.find((each) => each === value);
    if (found === undefined) throw new Misfit(`expected ${values.map((each) => JSON.stringify(each)).join(" or ")}`);
    return found;
  };
}

/** @param accepts - Gets a text of at most `charsMax` characters. */
/* @__NO_SIDE_EFFECTS__ */
export function text(charsMax: number, accepts?: (value: string) => boolean, expected?: string): Shape<string> {
  return (value) => {
    if (typeof value !== "string" || value.length > charsMax) {
      throw new Misfit(expected ?? `expected a text of at most ${charsMax} characters`);
    }
    if (accepts?.(value) === false) throw new Misfit(expected ?? "expected another text");
    return value;
  };
}

/* @__NO_SIDE_EFFECTS__ */
export function integer(min = 0, max: number = Number.MAX_SAFE_INTEGER): Shape<number> {
  return (value) => {
    if (typeof value === "number" && Number.isInteger(value) && value >= min && value <= max) return value;
    throw new Misfit(`expected a whole number from ${min} to ${max}`);
  };
}

export const boolean: Shape<boolean> = oneOf(true, false);

/** Any JSON. It is not searched, because deep nesting would overflow the stack. */
export const json: Shape<unknown> = (value) => {
  if (value !== undefined) return value;
  throw new Misfit("expected a JSON value");
};

/** Reads a part of a document. */
export function within<T>(name: string | number, shape: Shape<T>, value: unknown): T {
  try {
    return shape(value);
  } catch (error) {
    if (error instanceof Misfit) error.path.unshift(name);
    throw error;
  }
}

export function fieldsIn(value: unknown): Readonly<Record<string, unknown>> {
  // Every object can be read by name.
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Record<string, unknown>;
  throw new Misfit("expected an object");
}

function readFields(
  fields: readonly [string, Shape<unknown>][],
  given: Readonly<Record<string, unknown>>,
): Record<string, unknown> {
  const read: Record<string, unknown> = {};
  for (const [name, shape] of fields) {
    if (Object.hasOwn(given, name)) read[name] = within(name, shape, given[name]);
    else if (shape.isOptional !== true) within(name, shape, undefined);
  }
  return read;
}
