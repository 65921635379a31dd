/**
 * The bytes that are hashed for the commitment of a transaction (docs/spec/proofs.md §2). The
 * primary and the verifier share them. Each result is valid only until the next call, because the
 * primary needs several for each write and must not allocate them.
 */
export const SALT_BYTES = 16;

const [HIDDEN, CHANGE, MAP, HEAD] = [1, 2, 3, 4];
/** A tag, numbers, a salt and digests take at most this much before the last field. */
const FIXED_BYTES_MAX = 80;
const shared = new Uint8Array(4_096);

/** Hides a value or a caller, and whether there is one. */
export function hiddenBytes(salt: Uint8Array, content: Uint8Array | undefined): Uint8Array {
  return join(HIDDEN, 0, content === undefined ? 0 : 1, salt, undefined, content);
}

export function changeBytes(previous: number, salt: Uint8Array, valueDigest: Uint8Array, key: Uint8Array): Uint8Array {
  return join(CHANGE, previous, 0, salt, valueDigest, key);
}

/** This needs no salt, because nobody can guess the root of the changes. */
export function mapBytes(previous: number, count: number, changesRoot: Uint8Array, name: Uint8Array): Uint8Array {
  return join(MAP, previous, count, changesRoot, undefined, name);
}

/** This needs no salt, because nobody can guess the digest of the caller. */
export function headBytes(time: number, mapCount: number, callerDigest: Uint8Array, mapsRoot: Uint8Array): Uint8Array {
  return join(HEAD, time, mapCount, callerDigest, mapsRoot, undefined);
}

/** `u8 tag | u64 number | u32 count | first | second | rest`. Only `rest` varies in length. */
function join(
  tag: number,
  number: number,
  count: number,
  first: Uint8Array,
  second: Uint8Array | undefined,
  rest: Uint8Array | undefined,
): Uint8Array {
  const most = FIXED_BYTES_MAX + (rest?.length ?? 0);
  const bytes = most <= shared.length ? shared : new Uint8Array(most);
  bytes[0] = tag;
  putU32(bytes, 1, number);
  putU32(bytes, 5, number / 2 ** 32);
  putU32(bytes, 9, count);
  bytes.set(first, 13);
  let end = 13 + first.length;
  if (second !== undefined) bytes.set(second, end);
  end += second?.length ?? 0;
  if (rest !== undefined) bytes.set(rest, end);
  return bytes.subarray(0, end + (rest?.length ?? 0));
}

/** Writes the low 32 bits of the whole part of `value`, little-endian. */
export function putU32(bytes: Uint8Array, offset: number, value: number): void {
  for (let index = 0; index < 4; index++) bytes[offset + index] = value >>> (8 * index);
}
