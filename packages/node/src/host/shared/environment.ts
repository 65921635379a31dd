/**
 * Everything that the host of a node takes from its machine: the disk, its free room, the clock and
 * randomness. Storage, start, scrub, the fetching of old entries and the backup use nothing else.
 * So a test can run this very code on faulty disks in virtual time (tools/disks).
 */
import * as fs from "node:fs";
import type { IncomingHttpHeaders } from "node:http";
import type { CryptoSuite, KeyWrapping } from "@sealane/crypto";
import { nativeKeyWrapping, nativeSuite } from "@sealane/crypto/native";
import { type LocalDisk, nodeDisk } from "@sealane/ledger/files";
import { type Clock, systemClock } from "./clock.js";
import { type DiskSpace, diskMeter } from "./disk-space.js";

export interface Environment {
  readonly disk: LocalDisk;
  /** The same disk, for callers in the middle of a turn. */
  readonly blockingDisk: BlockingDisk;
  /** @returns a function that measures the disk of a directory. */
  meter(path: string): () => Promise<DiskSpace>;
  /** Whether the disk has other processes, other users and links, against which a node guards. */
  readonly isShared: boolean;
  readonly clock: Clock;
  /** @returns a number from 0 to below 1. It makes no secret. */
  random(): number;
  /** These two make all keys and nonces. */
  readonly suite: CryptoSuite;
  readonly wrapping: KeyWrapping;
  /**
   * Carries a request to another node. Default: HTTPS.
   * @param certificate - It proves which node asks, PEM.
   */
  request?(url: URL, request: NodeRequest, certificate: string | undefined): Promise<NodeResponse>;
}

export type FileStatus = Pick<fs.Stats, "ino" | "size" | "mtimeMs" | "isFile">;

/** Each function does what `node:fs` says. */
export interface BlockingDisk {
  openSync(path: string, flags: "r+" | "wx+", mode?: number): number;
  readSync(descriptor: number, into: Uint8Array, offset: number, length: number, position: number): number;
  writevSync(descriptor: number, parts: readonly Uint8Array[], position: number): number;
  fstatSync(descriptor: number): FileStatus;
  ftruncateSync(descriptor: number, size: number): void;
  fdatasync(descriptor: number, done: (error: Error | null) => void): void;
  close(descriptor: number, done: (error: Error | null) => void): void;
  closeSync(descriptor: number): void;
  statSync(path: string, options: { readonly throwIfNoEntry: false }): FileStatus | undefined;
  existsSync(path: string): boolean;
  renameSync(from: string, to: string): void;
  rmSync(path: string, options?: { readonly force: boolean }): void;
  statfsSync(
    path: string,
  ): Pick<fs.StatsFs, "bavail" | "blocks" | "bsize"> & Partial<Pick<fs.StatsFs, "files" | "ffree">>;
}

export interface NodeRequest {
  readonly method: "GET" | "HEAD" | "POST";
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** It also ends the reading of the answer. */
  readonly signal: AbortSignal;
}

/** The caller must read it to its end, let it drain with `resume`, or destroy it. */
export interface NodeResponse extends AsyncIterable<Uint8Array> {
  readonly statusCode?: number | undefined;
  readonly headers: IncomingHttpHeaders;
  resume(): void;
  destroy(): void;
}

export const systemEnvironment: Environment = {
  disk: nodeDisk,
  blockingDisk: fs,
  meter: diskMeter,
  isShared: true,
  clock: systemClock,
  random: () => Math.random(),
  suite: nativeSuite,
  wrapping: nativeKeyWrapping,
};
