/** One proof, together with what a client has added to it (docs/spec/proofs.md §10). */
import { fieldsOf, fromHex, hex, WireError } from "@sealane/wire";
import { type FileTimestamp, fileTimestamps, hasFork } from "../timestamp/stamps.js";
import { BUNDLE_FORMAT, BUNDLE_FORMAT_2, membersIn } from "./document.js";
import { type Field, hashes, invalid, list, objectInOrder, optional, text, textField } from "./fields.js";

/** Nothing signs a bundle, because each member is checked against the pages. */
export interface Bundle {
  /** The text of a page. */
  readonly proof: string;
  /** Only the proof of a file has this. It has 32 bytes. */
  readonly salt?: Uint8Array | undefined;
  /** The text of the proof of the caller's record. */
  readonly callers?: string | undefined;
  /** A note with its cosignatures, and the path to it from `proof` and from `callers`. */
  readonly checkpoint?: string | undefined;
  readonly paths?: readonly (readonly Uint8Array[])[] | undefined;
  readonly timestamps?: readonly FileTimestamp[] | undefined;
}

const page: Field<string> = {
  read: (json) => (typeof json === "object" ? JSON.stringify(json) : invalid()),
  write: (given) => JSON.parse(given),
};
/** HMAC pads or hashes a key of another length, so two salts could give one digest. */
const salt = textField((given) => (/^[0-9a-f]{64}$/.test(given) ? fromHex(given) : undefined), hex);
/** Release 0.3.0 wrote the proof of a file in this form. */
const salted = objectInOrder({ salt, proof: page });
const bundle = objectInOrder({
  format: text,
  salt: optional(salt),
  proof: page,
  callers: optional(page),
  checkpoint: optional(text),
  paths: optional(list(hashes)),
  timestamps: optional(fileTimestamps),
});

export function bundleText({
  salt: given,
  ...rest
}: Omit<Bundle, "salt"> & { readonly salt?: Uint8Array | string | undefined }): string {
  return JSON.stringify(
    bundle.write({ ...rest, format: formatOf(rest), salt: typeof given === "string" ? fromHex(given) : given }),
  );
}

function formatOf({ timestamps, proof, callers }: Omit<Bundle, "salt">): string {
  const hasEarlierCaller =
    callers !== undefined && membersIn(callers).at !== fieldsOf(fieldsOf(membersIn(proof).transactions)[0]).txId;
  return hasFork(timestamps) || hasEarlierCaller ? BUNDLE_FORMAT_2 : BUNDLE_FORMAT;
}

/** @returns undefined for any other file, and for a damaged one. */
export function bundleIn(file: Uint8Array | string): Bundle | undefined {
  const json = membersIn(file);
  try {
    if (json.format === undefined) return salted.read(json);
    const read = bundle.read(json);
    if (read.format !== formatOf(read)) return invalid();
    if (read.timestamps !== undefined && read.checkpoint === undefined) return invalid();
    const pages = read.callers === undefined ? 1 : 2;
    return read.paths?.length === (read.checkpoint === undefined ? undefined : pages) ? read : invalid();
  } catch (error) {
    if (!(error instanceof TypeError || error instanceof WireError)) throw error;
    return undefined;
  }
}
