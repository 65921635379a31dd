/** A prefix in an S3 bucket as a place for backups. */
import { Readable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { DeleteObjectCommand, GetObjectCommand, paginateListObjectsV2, type S3Client } from "@aws-sdk/client-s3";
import { Upload } from "@aws-sdk/lib-storage";
import type { LedgerFile } from "@sealane/ledger";
import type { BackupPlace } from "@sealane/ledger/backup";
import { CliError, EXIT_USAGE, errorCode } from "../cli-error.js";
import { connectS3 } from "./s3-client.js";

const PATIENCE = {
  /** A download is broken off when it pauses for so long. */
  stalledMsMax: 20_000,
  /** The pauses between the attempts of one download. An attempt that brings bytes resets them. */
  pausesMs: [100, 500, 2_000, 5_000, 10_000, 15_000],
};
const PIECE_BYTES = 1024 * 1024;
/** Longer objects are sent in parts. A part stays in memory until it has arrived. */
const PART_BYTES_MIN = 8 * 1024 * 1024;
/** S3 takes no more parts for one object. */
const PARTS_MAX = 10_000;

/** @throws {CliError} unless `url` is `s3://BUCKET` or `s3://BUCKET/PREFIX`. */
export function openBucket(url: string, stalledMsMax = PATIENCE.stalledMsMax) {
  const [, Bucket, path = ""] = /^s3:\/\/([^/]+)(?:\/(.*?))?\/*$/.exec(url) ?? [];
  if (Bucket === undefined) throw new CliError(`"${url}" is not s3://BUCKET/PREFIX`, { exitCode: EXIT_USAGE });
  const prefix = path === "" ? "" : `${path}/`;
  const { client, where } = connectS3(stalledMsMax);

  /** Gives an error the form that `BackupPlace` promises, or one that a user can read. */
  function report(cause: unknown): never {
    if (!(cause instanceof Error) || cause instanceof CliError) throw cause;
    if (cause.name === "NoSuchKey") throw Object.assign(new Error(cause.message, { cause }), { code: "ENOENT" });
    throw new CliError(`the object store${where()} cannot be used: ${reasonOf(cause)}`, { cause });
  }

  return { client, Bucket, prefix, report };
}

/** @throws the errors of `openBucket`. */
export function s3Place(url: string, { stalledMsMax, pausesMs } = PATIENCE): BackupPlace {
  const { client, Bucket, prefix, report } = openBucket(url, stalledMsMax);

  async function list(): Promise<LedgerFile[]> {
    const files: LedgerFile[] = [];
    for await (const { Contents = [] } of paginateListObjectsV2({ client }, { Bucket, Prefix: prefix })) {
      for (const { Key = "", Size: size = 0 } of Contents) {
        const read = (offset: number, length: number): Promise<Uint8Array> => {
          const count = Math.max(0, Math.min(length, size - offset));
          return download(client, { Bucket, Key }, offset, count, pausesMs).catch(report);
        };
        files.push({ name: Key.slice(prefix.length), size, read });
      }
    }
    return files;
  }

  return {
    files: () => list().catch(report),
    async write(file) {
      const partSize = Math.max(PART_BYTES_MIN, Math.ceil(file.size / PARTS_MAX));
      const Body = Readable.from(pieces(file), { objectMode: false });
      const upload = new Upload({ client, partSize, params: { Bucket, Key: `${prefix}${file.name}`, Body } });
      await upload.done().catch((cause: unknown) => {
        if (cause instanceof SourceError) throw cause.cause;
        report(cause);
      });
    },
    async remove(name) {
      await client.send(new DeleteObjectCommand({ Bucket, Key: `${prefix}${name}` })).catch(report);
    },
  };
}

/**
 * Reads a range of an object. The client repeats a request only until the head of the answer has
 * come. So this continues a download that breaks after that.
 */
async function download(
  client: S3Client,
  object: { readonly Bucket: string | undefined; readonly Key: string },
  offset: number,
  length: number,
  pausesMs: readonly number[],
): Promise<Uint8Array> {
  const bytes = new Uint8Array(length);
  for (let filled = 0, failures = 0; filled < length; ) {
    try {
      const start = offset + filled;
      const Range = `bytes=${start}-${offset + length - 1}`;
      const { Body, ContentRange = "bytes 0-" } = await client.send(new GetObjectCommand({ ...object, Range }));
      const body = Body as Readable; // On Node.js it is always this kind of stream.
      if (!ContentRange.startsWith(`bytes ${start}-`)) {
        body.destroy();
        throw new Error(`it sends another part of ${object.Key} than was asked for`);
      }
      for await (const piece of body as AsyncIterable<Uint8Array>) {
        const wanted = piece.subarray(0, length - filled);
        bytes.set(wanted, filled);
        filled += wanted.length;
        failures = 0;
        if (wanted.length < piece.length) break;
      }
      if (filled < length) throw new Error(`it sends only a part of ${object.Key}`);
    } catch (error) {
      const pauseMs = pausesMs[failures++];
      if (pauseMs === undefined || isRefusal(error)) throw error;
      await delay(pauseMs);
    }
  }
  return bytes;
}

/** Whether the store has answered that the request is wrong. Then it is useless to repeat it. */
function isRefusal(error: unknown): boolean {
  const status = Object(error).$metadata?.httpStatusCode;
  return status >= 400 && status < 500 && status !== 408 && status !== 429;
}

async function* pieces({ size, read }: LedgerFile): AsyncGenerator<Uint8Array, void, undefined> {
  for (let offset = 0; offset < size; offset += PIECE_BYTES) {
    yield await read(offset, Math.min(PIECE_BYTES, size - offset)).catch((cause: unknown) => {
      throw new SourceError("the file cannot be read", { cause });
    });
  }
}

function reasonOf(error: Error): string {
  const code = errorCode(error);
  if (code === "ECONNRESET" || code === "EPIPE") return "it breaks the connection again and again. Try again later";
  if (code === "ECONNREFUSED") return "connection refused. Check AWS_ENDPOINT_URL and the proxy";
  const status = Object(error).$metadata?.httpStatusCode ?? Object(error).$response?.statusCode;
  if (status === 407) return "the proxy wants a login. Write it as http://USER:PASSWORD@HOST:PORT";
  const name = error.name === "Error" ? "" : `${error.name}: `;
  return `${name}${error.message || code}${status >= 300 ? ` (HTTP ${status})` : ""}`;
}

/** The file that is being uploaded has failed, and not the store. */
class SourceError extends Error {}
