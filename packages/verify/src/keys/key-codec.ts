/** The codec of a map's keys, as a page names it (docs/spec/proofs.md §5.9). */
import { type CodecForm, type CodecForms, codecRecordOf } from "@sealane/wire";
import { decoded } from "../proof/decoded.js";
import { type Field, invalid, list } from "../proof/fields.js";

/** A reader who names no map means this one. */
export const RECORDS_MAP = "records";

/** `plain` is text whose entries name no codecs. Null is a codec that nothing names. */
export type KeyCodec = CodecForm | "plain" | null;

export const keyCodecs: Field<readonly KeyCodec[]> = list<KeyCodec>({
  read(json) {
    if (json === null || json === "plain") return json;
    const { key } = codecRecordOf({ key: json });
    return key !== undefined && JSON.stringify(key) === JSON.stringify(json) ? key : invalid();
  },
  write: (codec) => codec,
});

/** @param keys - Some keys of the entry. Release 0.3.0 named no codec, whichever wrote them. */
export function keyCodecOf(named: CodecForms | undefined, keys: readonly Uint8Array[] = []): KeyCodec {
  if (named !== undefined) return named.key === "text" && named.value === "json" ? "plain" : (named.key ?? null);
  return keys.every((key) => !key.includes(0) && decoded(key, "text").type === "text") ? "plain" : null;
}

export function hasCodec(codecs: readonly KeyCodec[], codec: KeyCodec): boolean {
  return codecs.some((each) => each === codec || JSON.stringify(each) === JSON.stringify(codec));
}

export function withCodec(codecs: readonly KeyCodec[], codec: KeyCodec): readonly KeyCodec[] {
  return hasCodec(codecs, codec) ? codecs : [...codecs, codec];
}

export function codecsText(codecs: readonly KeyCodec[]): string {
  const names = codecs.map((codec): string => {
    if (codec === null || codec === "plain") return codec === null ? "unknown" : "text";
    return typeof codec === "string" ? codec : `tuple(${codec.map((part) => codecsText([part])).join(", ")})`;
  });
  return [...new Set(names)].join(" and ");
}
