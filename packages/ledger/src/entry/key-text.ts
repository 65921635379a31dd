/** Turns keys into strings, with one character for each byte, so that a `Map` can hold them. */

/** `String.fromCharCode` takes each byte as an argument. */
const ARGUMENTS_MAX = 4_096;

export function keyText(key: Uint8Array): string {
  let text = "";
  for (let at = 0; at < key.length; at += ARGUMENTS_MAX)
    text += Reflect.apply(String.fromCharCode, undefined, key.subarray(at, at + ARGUMENTS_MAX));
  return text;
}

export function keyBytes(text: string): Uint8Array {
  const key = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) key[at] = text.charCodeAt(at);
  return key;
}
