/**
 * The bytes that are hashed for the commitment of a transaction (docs/spec/proofs.md §2). The
 * primary and the verifier share them. Each result is valid only until the next call, because the
 * primary needs several for each write and must not allocate them.
 */
export const SALT_BYTES = 16;

const TAGS = { hidden: 1, change: 2, map: 3, head: 4 } as const;
const NUMBERS_BYTES = 1 + 8 + 4;
const shared = new Uint8Array(64 * 1_024);
/** The first bytes of `shared`, by their number. Making a view takes as long as filling it. */
const views = new Array<Uint8Array | undefined>(1_024).fill(undefined);

/** Hides a value or a caller, and whether there is one. */
export function hiddenBytes(salt: Uint8Array, content: Uint8Array | undefined): Uint8Array {
  return join(TAGS.hidden, 0, content === undefined ? 0 : 1, salt, content);
}

/** This and the following need no salt, because nobody can guess the digests in them. */
export function changeBytes(previous: number, valueDigest: Uint8Array, key: Uint8Array): Uint8Array {
  return join(TAGS.change, previous, 0, valueDigest, key);
}

export function mapBytes(previous: number, count: number, changesRoot: Uint8Array, name: Uint8Array): Uint8Array {
  return join(TAGS.map, previous, count, changesRoot, name);
}

export function headBytes(time: number, mapCount: number, callerDigest: Uint8Array, mapsRoot: Uint8Array): Uint8Array {
  return join(TAGS.head, time, mapCount, callerDigest, mapsRoot);
}

/** `u8 tag | u64 number | u32 count | first | rest`. The tag decides the length of `first`. */
function join(tag: number, number: number, count: number, first: Uint8Array, rest: Uint8Array | undefined): Uint8Array {
  const length = NUMBERS_BYTES + first.length + (rest?.length ?? 0);
  if (length < views.length) views[length] ??= shared.subarray(0, length);
  const bytes = views[length] ?? (length <= shared.length ? shared.subarray(0, length) : new Uint8Array(length));
  bytes[0] = tag;
  putU32(bytes, 1, number);
  putU32(bytes, 5, number / 2 ** 32);
  putU32(bytes, 9, count);
  bytes.set(first, NUMBERS_BYTES);
  if (rest !== undefined) bytes.set(rest, NUMBERS_BYTES + first.length);
  return bytes;
}

/** Writes the low 32 bits of the whole part of `value`, little-endian. */
export function putU32(bytes: Uint8Array, offset: number, value: number): void {
  for (let index = 0; index < 4; index++) bytes[offset + index] = value >>> (8 * index);
}
