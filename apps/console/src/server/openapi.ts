/** Reads the OpenAPI description of an application, as far as a form needs it. */
import { fieldsOf, safeText } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import type * as views from "../views.js";

/** A schema may name itself. */
const DEPTH_MAX = 6;
const SCHEMAS = "#/components/schemas/";

type Json = Readonly<Record<string, unknown>>;
/** Follows a reference, and always returns an object. */
type Resolve = (schema: unknown) => Json;

export function endpointsOf(document: unknown): views.Endpoints {
  const { info, paths, components } = fieldsOf(document);
  const schemas = fieldsOf(fieldsOf(components).schemas);
  const resolve: Resolve = (schema) => {
    const { $ref } = fieldsOf(schema);
    return fieldsOf(typeof $ref === "string" ? schemas[$ref.slice(SCHEMAS.length)] : schema);
  };
  const endpoints = Object.entries(fieldsOf(paths)).flatMap(([path, methods]) =>
    Object.entries(fieldsOf(methods)).map(([method, operation]) => ({
      method: method.toUpperCase(),
      path,
      ...operationOf(operation, resolve),
    })),
  );
  return { application: safeText(`${fieldsOf(info).title}`), endpoints };
}

function operationOf(operation: unknown, resolve: Resolve): Omit<views.Endpoint, "method" | "path"> {
  const { parameters, requestBody, security } = fieldsOf(operation);
  const { content } = fieldsOf(requestBody);
  const schema = resolve(fieldsOf(fieldsOf(content)["application/json"]).schema);
  return {
    needsCaller: listOf(security).length > 0 && listOf(security).every((way) => Object.keys(fieldsOf(way)).length > 0),
    parameters: listOf(parameters).map((parameter) => {
      const { in: place, name, required, schema } = fieldsOf(parameter);
      return {
        place: place === "path" ? "path" : "query",
        name: `${name}`,
        isRequired: required === true,
        hint: hintOf(resolve(schema)),
      };
    }),
    body:
      requestBody === undefined
        ? null
        : { example: writeJson(exampleOf(schema, resolve, DEPTH_MAX)), schema: writeJson(schema) },
  };
}

function hintOf(schema: Json): string {
  return listOf(schema.enum ?? schema.type).join(" | ");
}

/** A value with the form of a schema, for people to fill in. */
function exampleOf(given: unknown, resolve: Resolve, depth: number): unknown {
  const schema = resolve(given);
  const named = [...listOf(schema.examples), schema.default, schema.const, ...listOf(schema.enum)];
  const example = named.find((value) => value !== undefined);
  if (example !== undefined || depth === 0) return example ?? null;
  const inner = (part: unknown) => exampleOf(part, resolve, depth - 1);
  const [choice] = listOf(schema.anyOf ?? schema.oneOf);
  if (choice !== undefined) return inner(choice);
  if (schema.allOf !== undefined) return Object.assign({}, ...listOf(schema.allOf).map(inner));
  switch (listOf(schema.type)[0]) {
    case "object": {
      const required = Object.entries(fieldsOf(schema.properties)).filter(([name]) =>
        listOf(schema.required).includes(name),
      );
      return Object.fromEntries(required.map(([name, part]) => [name, inner(part)]));
    }
    case "array":
      return listOf(schema.prefixItems ?? schema.items).map(inner);
    case "string":
      return "";
    case "integer":
    case "number":
      return typeof schema.exclusiveMinimum === "number"
        ? schema.exclusiveMinimum + 1
        : Math.max(0, Number(schema.minimum ?? 0));
    case "boolean":
      return false;
    default:
      return null;
  }
}

function listOf(value: unknown): readonly unknown[] {
  if (value === undefined) return [];
  return Array.isArray(value) ? value : [value];
}
