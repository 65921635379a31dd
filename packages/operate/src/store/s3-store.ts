/** A prefix in an S3 bucket as a store of files. */
import { Readable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { DeleteObjectCommand, GetObjectCommand, paginateListObjectsV2, type S3Client } from "@aws-sdk/client-s3";
import { Upload } from "@aws-sdk/lib-storage";
import type { LedgerFile } from "@sealane/ledger";
import type { FileStore } from "@sealane/ledger/backup";
import { isListed, piecesOf, unlessMissing } from "@sealane/ledger/files";
import { errorCode, fieldsOf } from "@sealane/wire";
import { readBody } from "../bodies.js";
import { OperateError } from "../errors.js";
import { connectS3 } from "./s3-client.js";

const PATIENCE = {
  /** A download is broken off when it pauses for so long. */
  stalledMsMax: 20_000,
  /** The pauses between the attempts of one download. An attempt that brings bytes resets them. */
  pausesMs: [100, 500, 2_000, 5_000, 10_000, 15_000],
};
/** Longer objects are sent in parts. A part stays in memory until it has arrived. */
const PART_BYTES_MIN = 8 * 1024 * 1024;
/** S3 takes no more parts for one object. */
const PARTS_MAX = 10_000;

/** @throws {OperateError} unless `location` is `s3://BUCKET` or `s3://BUCKET/PREFIX`. */
export function s3Store(location: string, { stalledMsMax, pausesMs } = PATIENCE): FileStore {
  const [, Bucket, path = ""] = /^s3:\/\/([^/]+)(?:\/(.*?))?\/*$/.exec(location) ?? [];
  if (Bucket === undefined) throw new OperateError("bad-option", `"${location}" is not s3://BUCKET/PREFIX`);
  const root = path === "" ? "" : `${path}/`;
  const { client, where, abort, signal } = connectS3(stalledMsMax);
  const objectOf = (name: string) => ({ Bucket, Key: `${root}${name}` });

  /** Gives an error the form that `FileStore` promises, or one that a user can read. */
  function report(cause: unknown): never {
    if (cause instanceof SourceError) throw cause.cause;
    if (!(cause instanceof Error) || cause instanceof OperateError) throw cause;
    if (cause.name === "NoSuchKey") throw Object.assign(new Error(cause.message, { cause }), { code: "ENOENT" });
    throw new OperateError("store-failed", `the object store${where()} cannot be used: ${reasonOf(cause)}`, { cause });
  }

  /** Lists all files whose names begin with `prefix`, also those in folders. */
  async function below(prefix: string): Promise<LedgerFile[]> {
    const files: LedgerFile[] = [];
    for await (const { Contents = [] } of paginateListObjectsV2({ client }, { Bucket, Prefix: `${root}${prefix}` })) {
      for (const { Key = "", Size: size = 0 } of Contents) {
        const read = (offset: number, length: number): Promise<Uint8Array> => {
          const count = Math.max(0, Math.min(length, size - offset));
          return download(client, { Bucket, Key }, offset, count, pausesMs, signal()).catch(report);
        };
        files.push({ name: Key.slice(root.length), size, read });
      }
    }
    return files;
  }

  async function remove(name: string): Promise<void> {
    await client.send(new DeleteObjectCommand(objectOf(name))).catch(report);
  }

  return {
    location,
    async list(prefixes) {
      // Each request has a price, so one list serves all prefixes.
      const files = await below(prefixes.length === 1 ? (prefixes[0] ?? "") : "").catch(report);
      return files.filter(({ name }) => isListed(name, prefixes));
    },
    read: (name, bytesMax) =>
      client
        .send(new GetObjectCommand(objectOf(name)))
        .then(({ Body }) => readBody(Body as Readable, bytesMax)) // On Node.js it is such a stream.
        .catch(report)
        .catch(unlessMissing),
    async write(name, content, { contentType: ContentType, cacheControl: CacheControl } = {}) {
      const isCopy = !(content instanceof Uint8Array);
      const partSize = Math.max(PART_BYTES_MIN, Math.ceil((isCopy ? content.size : content.length) / PARTS_MAX));
      const Body = isCopy ? Readable.from(sourcePieces(content), { objectMode: false }) : content;
      const params = { ...objectOf(name), Body, ContentType, CacheControl };
      await new Upload({ client, partSize, params }).done().catch(report);
    },
    remove,
    abort,
    async removeFolder(folder) {
      for (const { name } of await below(`${folder}/`).catch(report)) await remove(name);
    },
    async locate() {
      const parts = [`s3://${Bucket}`, ...path.split("/").filter((part) => part !== "")];
      return parts.map((_, index) => parts.slice(0, parts.length - index).join("/"));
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
  signal: AbortSignal,
): Promise<Uint8Array> {
  const bytes = new Uint8Array(length);
  for (let filled = 0, failures = 0; filled < length;) {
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
      await delay(pauseMs, undefined, { signal });
    }
  }
  return bytes;
}

/** Whether the store has answered that the request is wrong. Then it is useless to repeat it. */
function isRefusal(error: unknown): boolean {
  const status = statusOf(error);
  return status >= 400 && status < 500 && status !== 408 && status !== 429;
}

/** @returns 0 if the store has not answered. */
function statusOf(error: unknown): number {
  const { $metadata, $response } = fieldsOf(error);
  return Number(fieldsOf($metadata).httpStatusCode ?? fieldsOf($response).statusCode ?? 0);
}

function sourcePieces(file: LedgerFile): AsyncGenerator<Uint8Array, void, undefined> {
  const failed = (cause: unknown) => Promise.reject(new SourceError("the file cannot be read", { cause }));
  return piecesOf({
    name: file.name,
    size: file.size,
    read: (offset, length) => file.read(offset, length).catch(failed),
  });
}

function reasonOf(error: Error): string {
  const code = errorCode(error);
  if (code === "ECONNRESET" || code === "EPIPE") return "it breaks the connection again and again. Try again later";
  if (code === "ECONNREFUSED") return "connection refused. Check AWS_ENDPOINT_URL and the proxy";
  const status = statusOf(error);
  if (status === 407) return "the proxy wants a login. Write it as http://USER:PASSWORD@HOST:PORT";
  const name = error.name === "Error" ? "" : `${error.name}: `;
  return `${name}${error.message || code}${status >= 300 ? ` (HTTP ${status})` : ""}`;
}

/** The file that is being uploaded has failed, and not the store. */
class SourceError extends Error {}
