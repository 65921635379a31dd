import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decodeText, decodeTextStream } from "./text.js";

const ENCODERS = [
  (text: string) => Buffer.from(text),
  (text: string) => Buffer.from(text, "utf16le"),
  (text: string) => Buffer.from(text, "utf16le").swap16(),
];
const chunkSizes = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1 });

async function streamed(bytes: Uint8Array, sizes: readonly number[]): Promise<{ text: string; error?: string }> {
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for (let at = 0, turn = 0; at < bytes.length; turn++) {
      const size = sizes[turn % sizes.length] ?? 1;
      yield bytes.subarray(at, at + size);
      at += size;
    }
  }
  let text = "";
  try {
    for await (const piece of decodeTextStream(chunks())) text += piece;
    return { text };
  } catch (error) {
    return { text, error: String(error) };
  }
}

test("every encoding of a text, cut anywhere, gives that text", async () => {
  const texts = fc.string({ unit: fc.constantFrom(..."a \r\nëĀ€\uFEFF𝄞") }).map((text) => `{${text}`);
  const marks = fc.constantFrom("", "\uFEFF");
  await fc.assert(
    fc.property(texts, marks, fc.constantFrom(...ENCODERS), chunkSizes, async (text, mark, encode, sizes) => {
      expect(decodeText(encode(mark + text))).toBe(text);
      expect(await streamed(encode(mark + text), sizes)).toEqual({ text });
    }),
  );
});

test("a file in Windows-1252 is refused at the line of its first accent", async () => {
  const bytes = Buffer.from("a\r\nb\r\nZoë\r\nd", "latin1");
  const error = "InputError: line 3 is not UTF-8 text. Save it as UTF-8";
  expect(() => decodeText(bytes)).toThrow("line 3 is not UTF-8");
  for (const size of [1, 2, 5, 99]) expect(await streamed(bytes, [size])).toEqual({ text: "a\r\nb\r\nZo", error });
});

test("UTF-32 and UTF-16 that is cut are refused", () => {
  expect(() => decodeText(Uint8Array.of(0xff, 0xfe, 0, 0, 65, 0, 0, 0))).toThrow("UTF-32");
  expect(() => decodeText(Uint8Array.of(0xff, 0xfe, 65, 0, 66))).toThrow("line 1 is not UTF-16");
});
