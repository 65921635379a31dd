/** Reads the YAML of a file of settings. Each setting is a text, or a list of texts. */
import { readInputFile } from "@sealane/crypto/files";
import { decodeText, InputError } from "@sealane/crypto/input";
import { isAlias, isMap, isNode, isScalar, isSeq, parseDocument } from "yaml";
import { usageError } from "./cli-error.js";

/** The example with all its comments has 4 kB. This leaves room for 1,024 members, in UTF-16. */
const FILE_BYTES_MAX = 256 * 1024;
/** The parser takes long for deep nesting, and no setting has any. */
const BRACKETS_MAX = 1_000;
/** Each of 1,024 members has two files. Aliases could multiply the values of a small file. */
const VALUES_MAX = 4_096;
const FORM = 'must have lines such as "data-dir: /var/lib/sealane"';

export interface Value {
  /** What the file says, such as "01". */
  readonly typed: string;
  /** What that means in YAML, such as "1". */
  readonly meant: string;
}

/** @throws {CliError} that names the file and the setting. */
export async function readSettingsFile(path: string): Promise<Map<string, readonly Value[]>> {
  try {
    return parseSettings(decodeText(await readInputFile(path, FILE_BYTES_MAX)), path);
  } catch (cause) {
    if (!(cause instanceof InputError)) throw cause;
    throw usageError(`the settings in ${path} cannot be read: ${cause.message}`);
  }
}

/** @throws {CliError} */
export function parseSettings(text: string, path: string): Map<string, readonly Value[]> {
  if (text.split(/[[{]|[-?:] +(?=[-?:] )/).length > BRACKETS_MAX) throw usageError(`${path} ${FORM}`);
  // The parser's own search for repeated names takes quadratic time.
  const document = parseDocument(text.replace(/\r\n?/g, "\n"), { uniqueKeys: false, prettyErrors: false });
  const [fault] = [...document.errors, ...document.warnings];
  if (fault !== undefined) {
    const line = text.replace(/\r\n?/g, "\n").slice(0, fault.pos[0]).split("\n").length;
    const why = fault.code === "MULTIPLE_DOCS" ? "a second document begins" : fault.message;
    throw usageError(`${path} is not valid YAML in line ${line}: ${why}`);
  }
  const { contents } = document;
  const settings = new Map<string, readonly Value[]>();
  if (contents === null || (isScalar(contents) && contents.value === null)) return settings;
  if (!isMap(contents)) throw usageError(`${path} ${FORM}`);
  // The parser would search the whole file for each alias.
  const anchors = new Map<string, unknown>();
  const resolve = (node: unknown): unknown => {
    if (isAlias(node)) return anchors.get(node.source);
    if (isNode(node) && node.anchor !== undefined) anchors.set(node.anchor, node);
    return node;
  };
  let count = 0;
  for (const { key, value } of contents.items) {
    if (!isScalar(key)) throw usageError(`${path} ${FORM}`);
    const name = String(key.value);
    if (settings.has(name)) throw usageError(`${path}: ${name} is there twice. Keep one, or write a list`);
    const node = resolve(value);
    const items = isSeq(node) ? node.items : [node];
    count += items.length;
    if (count > VALUES_MAX) throw usageError(`${path} has more than ${VALUES_MAX} values`);
    settings.set(
      name,
      items.map((item) => valueIn(resolve(item), `${path}: ${name}`)),
    );
  }
  return settings;
}

function valueIn(node: unknown, where: string): Value {
  if (isMap(node) || isSeq(node)) {
    throw usageError(`${where} is nested, or a template that was not filled in. Write its value after the colon`);
  }
  if (!isScalar(node) || node.value === null) throw usageError(`${where} has no value. Give one, or remove the line`);
  // A block, which begins with | or >, ends with a line end.
  const meant = String(node.value).replace(/\n$/, "");
  return { typed: typeof node.value === "string" ? meant : (node.source ?? meant), meant };
}
