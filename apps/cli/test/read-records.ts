import { writeJson } from "@sealane/wire/api";
import { keyOf } from "../src/append/keys.js";
import { type Reading, readRecords } from "../src/append/records.js";
import { unpacked } from "../src/append/text.js";
import { CliError } from "../src/cli-error.js";
import { chunksOf } from "./fake-io.js";

export type Options = Partial<Reading>;
export type Input = string | Uint8Array;
export const CSV = { format: "csv" } as const;

/** @param size - The bytes in each chunk. */
export async function read(input: Input, options: Options = {}, size = 65_536) {
  const bytes = Buffer.from(input);
  const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) =>
    bytes.subarray(index * size, (index + 1) * size),
  );
  const result = { keys: [] as string[], values: [] as string[], notes: [] as string[], error: "" };
  try {
    for await (const group of readRecords(unpacked(chunksOf(...chunks)), {
      ...options,
      note: (note) => result.notes.push(note),
    })) {
      for (const record of group) {
        result.keys.push(keyOf(record, "k"));
        result.values.push(writeJson(record.value));
      }
    }
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    result.error = error.message;
  }
  return result;
}
