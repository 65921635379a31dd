/**
 * Describes an error of a node under SEV-SNP without any data. The host reads the log, and any
 * message may quote a key or a value. So an outline has only classes, codes and places in the code.
 */
import { existsSync } from "node:fs";
import { constants } from "node:os";
import { fileURLToPath } from "node:url";
import { KvError } from "@sealane/kv";
import { LedgerError } from "@sealane/ledger";
import { errorCode, WireError } from "@sealane/wire";
import { causesOf, FaultError, framesOf } from "../../base/errors.js";
import { NodeError } from "../shared/errors.js";

/** Only our own code chooses the codes of these classes. */
const WITH_CODES = [NodeError, FaultError, LedgerError, KvError, WireError];
/** With these codes, a `LedgerError` may name a private map. */
const NAMES_A_MAP: ReadonlySet<string> = new Set(["bad-map", "too-large", "truncated"]);
/** A function can be named after a key, as in `handlers[key]()`. So only the place is kept. */
const PLACE = /[ (]((?:file:\/\/)?\/[^()]+):(\d+:\d+)\)?$/;
const FRAMES_MAX = 10;

/**
 * Returns the classes of an error and its causes, and then its frames, one on each line. It never
 * throws, because Node.js would print that error in full.
 * @example
 * outlineOf(error); // "SyntaxError\n    at file:///app/app.js:12:5"
 */
export function outlineOf(thrown: unknown): string {
  try {
    // A peer that is down is no fault in the code, so no frame would help.
    const frames = errorCode(causesOf(thrown).at(-1)) === "ECONNREFUSED" ? [] : framesOf(thrown);
    return [classesOf(thrown), ...frames.slice(0, FRAMES_MAX).flatMap(placeIn)].join("\n");
  } catch {
    return "an error that cannot be read"; // A getter has thrown.
  }
}

/**
 * Returns the error with which a node stops, without its causes. It keeps its message only if this
 * package or the operating system has written every part of it.
 */
export function quietError(error: NodeError): NodeError {
  const isKept = causesOf(error).every(quotesNoData);
  return new NodeError(
    error.code,
    isKept ? error.message : `The node has stopped (${error.code}): ${outlineOf(error.cause)}`,
  );
}

function quotesNoData(error: unknown): boolean {
  if (error instanceof LedgerError) return !NAMES_A_MAP.has(error.code);
  return error instanceof NodeError || error instanceof FaultError || isOfSystem(error);
}

function isOfSystem(error: unknown): boolean {
  return error instanceof Error && Object.hasOwn(constants.errno, errorCode(error) ?? "");
}

function classesOf(thrown: unknown): string {
  if (thrown === undefined) return "no details";
  return causesOf(thrown).map(classOf).join(", because of ");
}

/** A program can set `name` and `code` to anything, so the name comes from the class. */
function classOf(thrown: unknown): string {
  if (!(thrown instanceof Error)) return `a value of the type ${typeof thrown}`;
  const { name }: { readonly name: string } = Object.getPrototypeOf(thrown).constructor;
  const hasCode = isOfSystem(thrown) || WITH_CODES.some((known) => thrown instanceof known);
  return hasCode ? `${name} [${errorCode(thrown)}]` : name;
}

/** Text of a user can look like a frame. But it does not name a file of the image. */
function placeIn(frame: string): readonly string[] {
  const [, file, position] = PLACE.exec(frame) ?? [];
  if (file === undefined) return [];
  const path = file.startsWith("file:") ? fileURLToPath(file) : file;
  return existsSync(path) ? [`    at ${path}:${position}`] : [];
}
