/**
 * Decides what the key or the prefix of a file stands for (docs/spec/proofs.md §5.9). A ledger
 * makes true statements about any bytes. So "no change of 7" is worth nothing unless those bytes
 * are what the map's codec wrote for 7 at that time.
 */
import { migrationOf } from "@sealane/wire";
import { decoded, partsOf } from "../proof/decoded.js";
import type { ExportFacts, ProofFacts, ProvenChange, StateFacts } from "../proof/facts.js";
import { hasCodec, type KeyCodec, keyCodecOf, RECORDS_MAP, withCodec } from "./key-codec.js";
import { type KeyPart, standsFor, typedText } from "./typed-key.js";

/**
 * - `foreign`: no codec of the file's time writes these bytes.
 * - `mixed`: that time has several codecs, and the same key has other bytes under another one.
 * - `unknown`: the bytes look like text, and nothing says whether the map's keys were text.
 */
type Doubt = "foreign" | "mixed" | "unknown";

export interface Reading {
  readonly part: KeyPart;
  readonly bytes: Uint8Array;
  readonly codecs: readonly KeyCodec[];
  /** Whether the file shows no change. */
  readonly isEmpty: boolean;
  readonly doubt: Doubt | undefined;
}

export type ShownChange = Pick<ProvenChange, "key" | "value" | "caller" | "codecs">;
type Subject =
  | (Pick<ProofFacts, "map" | "key" | "keyCodecs"> & { readonly change: ShownChange | undefined })
  | Pick<ExportFacts, "map" | "prefix" | "keyCodecs" | "changes">
  | Pick<StateFacts, "map" | "prefix" | "keyCodecs" | "keys">;

export function readingOf(facts: Subject): Reading {
  const { map, keyCodecs: named } = facts;
  const [part, bytes] = "key" in facts ? (["key", facts.key] as const) : (["prefix", facts.prefix] as const);
  const change = "key" in facts ? facts.change : undefined;
  const isEmpty = "key" in facts ? change === undefined : ("keys" in facts ? facts.keys : facts.changes) === 0;
  const own = keyCodecOf(change?.codecs, [bytes]);
  if (change !== undefined && speaksForItself(change, own, named))
    return { part, bytes, codecs: [own], isEmpty, doubt: undefined };
  const hasKeys = part === "prefix" && !isEmpty;
  const codecs = named ?? [map === RECORDS_MAP || hasKeys ? own : null];
  const doubt = doubtOf(bytes, codecs, part);
  return { part, bytes, codecs, isEmpty, doubt: hasKeys && doubt !== "mixed" ? undefined : doubt };
}

/** A migration may have removed a key only to write it in another form. */
function speaksForItself({ value, caller }: ShownChange, own: KeyCodec, named: Subject["keyCodecs"]): boolean {
  if (named === undefined) return value !== undefined || migrationOf(caller) === undefined;
  return value === undefined
    ? named.length === 1 && hasCodec(named, own)
    : hasCodec(named, own) || named.includes(null);
}

export function doubtOf(bytes: Uint8Array, codecs: readonly KeyCodec[], part: KeyPart): Doubt | undefined {
  if (codecs.length === 0 || (part === "prefix" && bytes.length === 0)) return undefined;
  if (codecs.includes(null) && codecs.length > 1) return "mixed";
  if (codecs.some((codec) => looksLikeText(bytes, codec))) return "unknown";
  if (codecs.includes(null)) return undefined;
  const texts = codecs.flatMap((codec) => typedText(bytes, codec, part) ?? []);
  // The prefix 7 has the same bytes under both, but in JSON the text "7-a" begins with a quote.
  const starts = codecs.map(firstCodecOf);
  if (texts.length > 0 && starts.includes("json") && starts.includes("text")) return "mixed";
  if (texts.some((text) => codecs.every((codec) => standsFor(text, codec, part, bytes)))) return undefined;
  if (texts.length > 0) return "mixed";
  // A prefix may end inside any part of a key. In hex, nobody takes it for another one.
  return part === "key" || looksLikeText(bytes, null) ? "foreign" : undefined;
}

export function firstCodecOf(codec: KeyCodec = null): KeyCodec {
  if (codec === "plain") return "text";
  return codec === null || typeof codec === "string" ? codec : firstCodecOf(codec[0]);
}

/** Whether a reader sees text where the codec is unknown. */
function looksLikeText(bytes: Uint8Array, codec: KeyCodec | undefined): boolean {
  if (codec === null) return decoded(bytes).type === "text";
  return typeof codec === "object" && (partsOf(bytes) ?? [bytes]).some((part, at) => looksLikeText(part, codec[at]));
}

/** Collects the codecs of the changes that a file shows, in case its last page names none. */
export class ShownCodecs {
  #ofValues: readonly KeyCodec[] = [];
  #ofRemoval: readonly KeyCodec[] = [];

  add({ key, value, codecs }: ShownChange): void {
    if (value === undefined) this.#ofRemoval = [keyCodecOf(codecs, [key])];
    else this.#ofValues = withCodec(this.#ofValues, keyCodecOf(codecs));
  }

  facts(named: readonly KeyCodec[] | undefined): Pick<ExportFacts, "keyCodecs"> {
    if (named !== undefined) return { keyCodecs: named };
    const keyCodecs = this.#ofValues.length > 0 ? this.#ofValues : this.#ofRemoval;
    return keyCodecs.every((codec) => codec === "plain") ? {} : { keyCodecs };
  }
}
