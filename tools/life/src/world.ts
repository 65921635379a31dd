/**
 * What a life needs from the place where its service runs. The simulator and real processes both
 * provide it. Each method is one thing that an operator does, and returns when that is done.
 */
import type { ProvingClient, RecordsClient } from "@sealane/client";
import type { CryptoSuite } from "@sealane/crypto";
import type { BackupPlace } from "@sealane/ledger/backup";
import type { LogSource } from "@sealane/ledger/witness";
import type { Verdict } from "@sealane/release-data/programs";
import type { VerifyOptions } from "@sealane/verify";

/** The release of this checkout. */
export const TODAY = "today";
/** Few entries lie between two snapshots, so new nodes and archives soon leave entries behind. */
export const SNAPSHOT_EVERY = 12;
/** Both must cosign. */
export const WITNESSES = ["north", "south"] as const;

/** Nodes are numbered in the order in which they are made. */
export type NodeNumber = number;

export interface User {
  readonly id: string;
  readonly apiKey: string;
}

/** A write that a user sends to a node. */
export interface Put {
  readonly node: NodeNumber;
  readonly path: string;
  readonly user: User;
}

/** It stamps each published checkpoint. */
export interface Authority {
  readonly check: NonNullable<VerifyOptions["timestamps"]>["authority"];
  readonly accuracyMs: number;
  /** The times of all its time stamps so far. */
  readonly timesMs: readonly number[];
}

export interface World {
  /** The true time of day, in ms since 1970. */
  readonly nowMs: number;
  /** The cryptography of the nodes. */
  readonly suite: CryptoSuite;
  /** The service's certificate of today, in PEM. */
  readonly certificate: string;
  /** Where backups go now. */
  readonly backup: BackupPlace;
  /** What an auditor needs to demand the witnesses. */
  readonly witnessed: { readonly policy: string; readonly log: LogSource };
  readonly authority: Authority;
  /** Only real processes have it. */
  readonly shell?: Shell;
  /** The last lines in the logs of real nodes. */
  readonly logs?: string;

  /** Starts three nodes of a release, with the first version of the application. */
  found(release: string): Promise<NodeNumber[]>;
  /**
   * Like `found`, but a program opens the first node's folder before, and runs `firstDay`. Only
   * real processes have folders.
   */
  grow?(userId: string, firstDay: (client: ProvingClient) => Promise<void>): Promise<NodeNumber[]>;
  /** Nodes run today's release and this version of the application from their next start on. */
  install(version: number): Promise<void>;
  /** Lets a moment pass, while the caller waits for something. */
  pause(): Promise<void>;
  /** Lets months pass in the simulator, and a second on real processes. */
  age(): Promise<void>;
  /** Ends everything that the world has started. */
  close(): Promise<void>;

  idOf(node: NodeNumber): string;
  /** A client that asks only this node, so that no other node hides a fault. */
  connect(node: NodeNumber, user: User | undefined): RecordsClient;
  /** Sends one write in a way that nodes of all releases understand. @returns the answer. */
  put(node: NodeNumber, path: string, user: User | undefined): Promise<unknown>;

  /** Starts nodes again with what their disks have. */
  start(nodes: readonly NodeNumber[]): Promise<void>;
  stop(node: NodeNumber, how: "in order" | "killed"): Promise<void>;
  archive(node: NodeNumber): Promise<void>;
  /** Destroys the archive of a node that is down. */
  loseArchive(node: NodeNumber): Promise<void>;
  /** From its next start on, a node reads old entries from the backup, or no longer does. */
  lendBackup(node: NodeNumber, isLent: boolean): Promise<void>;
  /** Only the simulator can fill a disk. */
  setDisk?(node: NodeNumber, state: "ok" | "low"): void;
  /** Sets a node's time of day. With 0 it is right again. Only the simulator can do that. */
  setClock?(node: NodeNumber, aheadMs: number): void;
  /**
   * Sends all writes at once, and repeats none. Only the simulator can make the nodes so slow that
   * they are sure to refuse some.
   * @returns the bodies of their answers, in the same order.
   */
  burst?(puts: readonly Put[]): unknown[];
  /**
   * Starts a node that is far behind on a line so bad that it takes a snapshot, and then fixes the
   * line. Only the simulator can do that.
   */
  startOnBadLine?(node: NodeNumber): void;
  /**
   * Lets an idle node write a checkpoint, and cuts its power after this many writes and syncs. Only
   * simulated nodes with a page file can do that.
   * @returns false if the node has needed no more steps, and still runs.
   */
  cutPowerInCheckpoint?: ((node: NodeNumber, steps: number) => boolean) | undefined;
  /** Removes the page file of a stopped node, if it has one. */
  loseCache(node: NodeNumber): Promise<void>;
  /** Flips a bit at the end of a stopped node's open chunk. Only real processes have files. */
  damageEnd?(node: NodeNumber): Promise<void>;
  /**
   * Zeroes a block in a finished chunk of a stopped node, if another node has that chunk.
   * @returns a function that waits until the chunk is as before.
   */
  damageChunk?(node: NodeNumber): Promise<() => Promise<void>>;
  /** The node gets other ports at its next start. Only real processes have addresses. */
  move?(node: NodeNumber): void;

  // Members vote for the following, at the node `via`.
  join(via: NodeNumber, as: "voter" | "spare"): Promise<NodeNumber>;
  /** Removes a node from the service, and switches it off for good. */
  remove(via: NodeNumber, node: NodeNumber): Promise<void>;
  addUser(via: NodeNumber, id: string): Promise<User>;
  replaceMember(via: NodeNumber): Promise<void>;
  rotate(via: NodeNumber, what: "secret" | "service-key"): Promise<void>;

  /** Continues the service with this node alone. All nodes are stopped. */
  recover(node: NodeNumber): Promise<void>;
  /** Continues the service from the backup, up to a transaction. All nodes are stopped. */
  restore(to: string | undefined): Promise<NodeNumber>;

  /** @throws {Refusal} if the place holds another history. */
  backUp(node: NodeNumber): Promise<void>;
  /** Backups go to an empty place from now on. */
  changeBackup(): void;
  /**
   * Publishes what the backup has, and has the witnesses cosign it.
   * @throws {Refusal} if the log holds another history.
   */
  publish(): Promise<void>;
  /** Begins another log, with new witnesses. It takes the time stamps of the one before. */
  changeLog(): Promise<void>;
}

/** Runs the command `sealane` as an auditor does. */
export interface Shell {
  /** The path of the backup. */
  readonly backup: string;
  urlOf(node: NodeNumber): string;
  /** The path of a user's API key. */
  keyOf(user: User): string;
  /** The flags with which a user asks a node. */
  asking(node: NodeNumber, user: User): string[];
  /** @returns the path of a new file with this content. */
  save(content: string): Promise<string>;
  /** @returns a path at which there is no file yet. */
  newPath(): string;
  /** Has members open the backup. @returns the path of the file with the ledger secrets. */
  secrets(): Promise<string>;
  /** Adds today's certificate and `--json`. */
  verdict(...args: readonly string[]): Promise<Verdict>;
  /** Adds today's certificate. @returns what it printed. @throws when it fails. */
  run(...args: readonly string[]): Promise<string>;
}

export function headersOf(user: User | undefined): Record<string, string> {
  return user === undefined ? {} : { "x-api-key": user.apiKey };
}

/** A backup or a publisher has refused to continue with another history. */
export class Refusal extends Error {
  override readonly name = "Refusal";
}
