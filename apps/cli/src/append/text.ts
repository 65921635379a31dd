/** Turns the bytes of an input into text. It unpacks gzip, and refuses other containers. */
import { pipeline, Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { decodeTextStream, InputError } from "@sealane/crypto/input";
import { errorCode } from "@sealane/wire";
import { CliError } from "../cli-error.js";

type Chunks = AsyncIterable<Uint8Array>;

/** Records shrink to a tenth or so. Only one repeated pattern shrinks so much more. */
const GZIP_RATIO_MAX = 500;
/** The ratio does not count below this size. */
const GZIP_FREE_BYTES = 8 * 1024 * 1024;
const GZIP = "\x1f\x8b";
const UNPACK = "Unpack it first";
const REFUSED = new Map([
  ["PK\x03\x04", "it is a zip file or a workbook such as .xlsx. Unpack it, or save the sheet as CSV UTF-8"],
  ["\xd0\xcf\x11\xe0", "it is an Office file such as .xls. Save the sheet as CSV UTF-8"],
  ["\x28\xb5\x2f\xfd", `it is compressed with zstd. ${UNPACK}`],
  ["\xfd7zXZ", `it is compressed with xz. ${UNPACK}`],
  ["BZh91AY", `it is compressed with bzip2. ${UNPACK}`],
]);

/** @throws {CliError} for damaged gzip, and for other containers. */
export async function* unpacked(chunks: Chunks): AsyncGenerator<Uint8Array, void, undefined> {
  const source = chunks[Symbol.asyncIterator]();
  const signatures = [GZIP, ...REFUSED.keys()];
  const first: Uint8Array[] = [];
  let head = "";
  // A live input waits only while its bytes may still become a signature.
  while (signatures.some((signature) => signature.length > head.length && signature.startsWith(head))) {
    const next = await source.next();
    if (next.done === true) break;
    first.push(next.value);
    head += String.fromCharCode(...next.value.subarray(0, 8));
  }
  async function* all(): AsyncGenerator<Uint8Array, void, undefined> {
    yield* first;
    for (let next = await source.next(); next.done !== true; next = await source.next()) yield next.value;
  }
  try {
    for (const [signature, message] of REFUSED) if (head.startsWith(signature)) throw new CliError(message);
    yield* head.startsWith(GZIP) ? gunzipped(all()) : all();
  } finally {
    // An open pipe would keep the process alive. We do not wait, because a read may be pending.
    source.return?.().catch(() => {});
  }
}

async function* gunzipped(chunks: Chunks): AsyncGenerator<Uint8Array, void, undefined> {
  const gunzip = createGunzip({ chunkSize: 256 * 1024 });
  const packed = Readable.from(chunks, { objectMode: false });
  let packedBytes = 0;
  let bytes = 0;
  pipeline(packed, gunzip, () => {}); // the loop below gets each error
  packed.on("data", (chunk: Uint8Array) => {
    packedBytes += chunk.length;
  });
  const damaged = "its gzip data is damaged or cut off. Copy the file again";
  try {
    for await (const chunk of gunzip) {
      bytes += chunk.length;
      if (bytes > GZIP_FREE_BYTES && bytes > GZIP_RATIO_MAX * gunzip.bytesWritten) {
        throw new CliError(
          `its gzip data expands more than ${GZIP_RATIO_MAX} times. If that is right, unpack it first`,
        );
      }
      yield chunk;
    }
  } catch (cause) {
    throw errorCode(cause)?.startsWith("Z_") ? new CliError(damaged, { cause }) : cause;
  }
  // zlib stops without an error at a zero after a member.
  if (gunzip.bytesWritten < packedBytes) throw new CliError(damaged);
}

/** @param encoding - Without it, the input is UTF-8 or UTF-16. */
export async function* decoded(chunks: Chunks, encoding: string | undefined): AsyncGenerator<string, void, undefined> {
  try {
    if (encoding === undefined || encoding.startsWith("utf-")) return yield* decodeTextStream(chunks);
    const decoder = new TextDecoder(encoding, { fatal: true });
    let head = "";
    for await (const chunk of chunks) {
      if (head.length < 3) head += String.fromCharCode(...chunk.subarray(0, 3));
      if (/^(\xef\xbb\xbf|\xff\xfe|\xfe\xff)/.test(head))
        throw new CliError("it is marked as Unicode. Leave out --encoding");
      yield decoder.decode(chunk, { stream: true });
    }
    yield decoder.decode();
  } catch (cause) {
    if (cause instanceof InputError) {
      throw new CliError(`${cause.message}, or name its encoding, such as --encoding windows-1252`, { cause });
    }
    if (errorCode(cause) !== "ERR_ENCODING_INVALID_ENCODED_DATA") throw cause;
    throw new CliError(`it is not ${encoding} text. Check --encoding`, { cause });
  }
}
