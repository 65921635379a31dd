/**
 * Collects the schemas of an OpenAPI document. A library describes each schema as a document of its
 * own, with references that count from its root. Inside another document they would lead elsewhere.
 * So their targets move to `components.schemas`.
 */
import { fieldsOf } from "@sealane/wire";
import type { Schema } from "@sealane/wire/api";

export type Json = Readonly<Record<string, unknown>>;

const TARGET = { target: "draft-2020-12" } as const;
const COMPONENT = "#/components/schemas/";
/** These keywords hold values, in which `$ref` is only a name. */
const VALUES: ReadonlySet<string> = new Set(["const", "default", "enum", "examples"]);
/** These keywords hold schemas by name, and a name may look like a keyword. */
const BY_NAME: ReadonlySet<string> = new Set(["$defs", "dependentSchemas", "patternProperties", "properties"]);
/** The name under which a recursive schema's root stands among its definitions. */
const ROOT = "";

export class Components {
  readonly #schemas: Map<string, Json>;

  constructor(schemas: Readonly<Record<string, Json>>) {
    this.#schemas = new Map(Object.entries(schemas));
  }

  get schemas(): Json {
    return Object.fromEntries(this.#schemas);
  }

  /** Returns what stands for a schema in the document. Without a description, any value fits. */
  describe(schema: Schema | undefined, side: "input" | "output"): Json {
    const { $schema, $id, $defs, ...root } = describedBy(schema, side);
    const definitions = new Map(Object.entries(fieldsOf($defs) as Record<string, Json>)); // JSON Schema says so
    mapReferences([root, ...definitions.values()], (reference) => {
      if (placeOf(reference)?.name === ROOT) definitions.set(ROOT, root);
      return reference;
    });
    // Another schema may have a name. A new name changes all that refer to it, so this repeats.
    const attempts = new Map([...definitions.keys()].map((name) => [name, 1]));
    for (;;) {
      const names = namesFor(attempts);
      const moved = (part: Json): Json =>
        mapReferences(part, (reference) => {
          const place = placeOf(reference);
          return place === undefined ? reference : `${COMPONENT}${names.get(place.name)}${place.rest}`;
        }) as Json; // An object stays an object.
      const wanted = [...definitions].map(([own, part]) => ({ own, name: names.get(own) ?? own, part: moved(part) }));
      const taken = wanted.filter(
        ({ name, part }) => JSON.stringify(this.#schemas.get(name) ?? part) !== JSON.stringify(part),
      );
      for (const { own } of taken) attempts.set(own, (attempts.get(own) ?? 1) + 1);
      if (taken.length > 0) continue;
      for (const { name, part } of wanted) this.#schemas.set(name, part);
      return moved(root);
    }
  }

  /** Follows a reference to a whole component. */
  resolve({ $ref, ...others }: Json): Json {
    if (typeof $ref !== "string") return others;
    const target = this.#schemas.get($ref.slice(COMPONENT.length));
    return target === undefined ? { $ref, ...others } : { ...target, ...others };
  }
}

function describedBy(schema: Schema | undefined, side: "input" | "output"): Json {
  try {
    return schema?.["~standard"].jsonSchema?.[side](TARGET) ?? {};
  } catch {
    return {}; // JSON Schema has no words for it.
  }
}

/** OpenAPI 3.1, section 4.8.7.1, allows few characters in the name of a component. */
function namesFor(attempts: ReadonlyMap<string, number>): ReadonlyMap<string, string> {
  const given = new Map<string, string>();
  for (const [name, attempt] of attempts) {
    let allowed = `${name.replace(/[^A-Za-z0-9._-]/g, "_") || "Recursive"}${attempt === 1 ? "" : attempt}`;
    while ([...given.values()].includes(allowed)) allowed += "_";
    given.set(name, allowed);
  }
  return given;
}

/** The definition to which a reference leads, and the pointer inside it (RFC 6901). */
function placeOf(reference: string): { readonly name: string; readonly rest: string } | undefined {
  if (reference !== "#" && !reference.startsWith("#/")) return undefined;
  const [, name, rest = ""] = /^#\/\$defs\/([^/]*)(.*)$/s.exec(reference) ?? [];
  if (name === undefined) return { name: ROOT, rest: reference.slice(1) };
  const decoded = name.replace(/(%[0-9a-f]{2})+/gi, decodeURIComponent);
  return { name: decoded.replaceAll("~1", "/").replaceAll("~0", "~"), rest };
}

function mapReferences(schema: unknown, change: (reference: string) => string): unknown {
  if (Array.isArray(schema)) return schema.map((item) => mapReferences(item, change));
  if (typeof schema !== "object" || schema === null) return schema;
  return mapValues(schema, (value, keyword) => {
    if (keyword === "$ref" && typeof value === "string") return change(value);
    if (BY_NAME.has(keyword)) return mapValues(fieldsOf(value), (inner) => mapReferences(inner, change));
    return VALUES.has(keyword) ? value : mapReferences(value, change);
  });
}

function mapValues(object: object, change: (value: unknown, name: string) => unknown): Json {
  return Object.fromEntries(Object.entries(object).map(([name, value]) => [name, change(value, name)]));
}
