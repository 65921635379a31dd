/** A prefix in an S3 bucket as the place of a log's files. */
import type { Readable } from "node:stream";
import { DeleteObjectCommand, GetObjectCommand, ListObjectsV2Command, PutObjectCommand } from "@aws-sdk/client-s3";
import { unlessMissing } from "@sealane/ledger/files";
import { openBucket } from "../backup/s3-place.js";
import { type PublishedPlace, readLogFile } from "./published-place.js";

const CHECKPOINT = { ContentType: "text/plain; charset=utf-8", CacheControl: "no-cache" };
const TILE = { ContentType: "application/octet-stream" };

export function s3LogPlace(url: string): PublishedPlace {
  const { client, Bucket, prefix, report } = openBucket(url);

  async function read(Key: string): Promise<Uint8Array> {
    const { Body } = await client.send(new GetObjectCommand({ Bucket, Key }));
    return readLogFile(Key, Body as Readable); // On Node.js it is always this kind of stream.
  }

  /** A folder has fewer than 256 tiles, so one page lists them all. */
  async function removeFolder(Prefix: string): Promise<void> {
    const { Contents = [] } = await client.send(new ListObjectsV2Command({ Bucket, Prefix }));
    for (const { Key } of Contents) await client.send(new DeleteObjectCommand({ Bucket, Key }));
  }

  return {
    read: (path) => read(`${prefix}${path}`).catch(report).catch(unlessMissing),
    async write(path, Body) {
      const headers = path === "checkpoint" ? CHECKPOINT : TILE;
      await client.send(new PutObjectCommand({ Bucket, Key: `${prefix}${path}`, Body, ...headers })).catch(report);
    },
    removeFolder: (path) => removeFolder(`${prefix}${path}/`).catch(report),
  };
}
