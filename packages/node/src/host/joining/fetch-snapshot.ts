/**
 * Fetches the newest snapshot of a service (docs/spec/ledger.md §12). It asks one node after
 * another. The file comes in ranges of limited size, each with a deadline. After a failure the
 * download continues where it stopped, even at another node, because files with the same name are
 * equal. The service has endorsed the node that sends the file, but that node may be broken or
 * hostile. So the file is used only after all of it is verified.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { LedgerError } from "@sealane/ledger";
import type { GrowingSnapshot } from "@sealane/ledger/files";
import {
  parseSnapshotName,
  SNAPSHOT_FILE_BYTES_MAX,
  type SnapshotName,
  takeNothing,
  verifySnapshotFile,
} from "@sealane/ledger/snapshot";
import { errorCode, errorMessage, type Seqno } from "@sealane/wire";
import { PieceDigests } from "../directory/piece-digests.js";
import type { KnownSnapshot, SnapshotStore } from "../directory/snapshot-store.js";
import { pause } from "../shared/clock.js";
import { deadline } from "../shared/deadline.js";
import { NodeError } from "../shared/errors.js";
import { type Asker, environmentOf, NodeClient, refuseWrongService } from "./node-client.js";

const LIMITS = {
  /** The size of one range. */
  rangeBytes: 4 * 1024 * 1024,
  /** The time for one range, in ms. A connection below 140 KB/s is too slow. */
  rangeTimeoutMs: 30_000,
  /** The size of a whole file. */
  fileBytesMax: SNAPSHOT_FILE_BYTES_MAX,
  /**
   * The number of failed attempts for each node before giving up. An attempt that received bytes
   * resets the count. Attempts at busy or unreachable nodes do not count.
   */
  triesMax: 3,
  /** How long to keep trying nodes that announce a snapshot but send no byte of it, in ms. */
  patienceMs: 600_000,
  /** The longest pause after all nodes were asked without success, in ms. */
  retryMsMax: 5_000,
};
export type FetchLimits = typeof LIMITS;

const RETRY_MS = 100;
const PATH = "/node/snapshot";
const ContentRange = /^bytes ([0-9]{1,15})-([0-9]{1,15})\/([0-9]{1,15})$/;

export interface FetchOptions extends Asker {
  readonly suite: CryptoSuite;
  /** `https://host:port` of at least one node of the service, in the order in which to ask them. */
  readonly urls: readonly string[];
  /** The seqno of the oldest acceptable snapshot. */
  readonly since: Seqno;
  /** Where to store the file. */
  readonly snapshots: Pick<SnapshotStore, "receive">;
  /** Whether a snapshot of this size is worth fetching. Default: every one is. */
  readonly isWanted?: (bytes: number) => Promise<boolean>;
  readonly limits?: Partial<FetchLimits>;
}

export interface FetchedSnapshot extends KnownSnapshot {
  /**
   * The whole file. The caller must keep or discard it. Its receipt is verified, but its tag is
   * not, because that needs the ledger secrets.
   */
  readonly file: GrowingSnapshot;
}

/** The error codes of lost connections. They say nothing about the snapshot. */
const CONNECTION_LOST = /^(ECONN|EPIPE$|ETIMEDOUT$|EHOSTUNREACH$|ENETUNREACH$)/;

/** The node is already sending too many snapshots. */
class BusyError extends Error {}

/** An unfinished file. */
interface Part {
  readonly name: SnapshotName;
  /** The node that sent its beginning. */
  readonly begunBy: string;
  readonly file: GrowingSnapshot;
  /** The size of the whole file, known after the first range. */
  bytes: number;
}

/**
 * Keeps trying while no node can be reached.
 * @returns undefined if the nodes that can be reached have no snapshot.
 * @throws NodeError `bad-snapshot`, `snapshot-unavailable`, `storage-failed`, `wrong-service`,
 *   `aborted`.
 */
export async function fetchSnapshot(options: FetchOptions): Promise<FetchedSnapshot | undefined> {
  const client = new NodeClient(options);
  const fetching = download(options, client);
  try {
    return await fetching.run();
  } catch (cause) {
    if (options.signal.aborted) throw new NodeError("aborted", "The node was stopped before it had a snapshot.");
    throw cause;
  } finally {
    await fetching.forget();
    client.destroy();
  }
}

function download(options: FetchOptions, client: NodeClient) {
  const { suite, serviceCertificate, urls, since, snapshots, signal, problems } = options;
  const limits = { ...LIMITS, ...options.limits };
  const { rangeBytes, rangeTimeoutMs, fileBytesMax, triesMax, patienceMs, retryMsMax } = limits;
  const clock = environmentOf(options).clock;
  let unfinished: Part | undefined;

  async function run(): Promise<FetchedSnapshot | undefined> {
    let failures = 0;
    let patientUntilMs = Number.POSITIVE_INFINITY;
    for (let retryMs = RETRY_MS; ; retryMs = Math.min(retryMs * 2, retryMsMax)) {
      let anyAnswered = false;
      let announced = 0;
      // One hostile node can fill the disk. So give up only if no node's file could be stored.
      const storageFailures: NodeError[] = [];
      for (const url of urls) {
        const name = await announcedBy(url);
        anyAnswered ||= name !== "unreachable";
        if (typeof name === "string") continue;
        announced += 1;
        if (patientUntilMs === Number.POSITIVE_INFINITY) patientUntilMs = clock.nowMs() + patienceMs;
        const had = unfinished?.file.size ?? 0;
        const outcome = await take(url, name);
        if ("file" in outcome) return outcome;
        problems?.missed(`fetch a snapshot from ${url}`, outcome.cause);
        if ((unfinished?.file.size ?? 0) > had) {
          failures = 0;
          patientUntilMs = clock.nowMs() + patienceMs;
          retryMs = RETRY_MS;
        } else if (!isTemporary(outcome.cause)) failures += 1;
        if (outcome.code === "storage-failed") storageFailures.push(outcome);
        if (failures >= triesMax * urls.length || clock.nowMs() > patientUntilMs) throw outcome;
      }
      if (storageFailures[0] !== undefined && storageFailures.length === announced) throw storageFailures[0];
      if (anyAnswered && announced === 0) return undefined;
      await pause(clock, retryMs, signal);
    }
  }

  async function announcedBy(url: string): Promise<SnapshotName | "none" | "unreachable"> {
    const what = `ask ${url} for a snapshot`;
    try {
      const { statusCode, headers, body } = await ask("HEAD", `${url}${PATH}?since=${since}`, {});
      body.resume();
      const name = statusCode === 308 ? nameIn(headers.location) : undefined;
      const isUsable = name?.committed === true && name.seqno >= since;
      if (!isUsable && statusCode !== 404) throw new Error(`its answer ${statusCode} names no usable snapshot`);
      problems?.worked(what);
      return isUsable && (await hasWantedSize(url, name)) ? name : "none";
    } catch (cause) {
      handleFailure(url, cause);
      problems?.missed(what, cause);
      return "unreachable";
    }
  }

  async function hasWantedSize(url: string, { name }: SnapshotName): Promise<boolean> {
    if (options.isWanted === undefined) return true;
    const { statusCode, headers, body } = await ask("HEAD", `${url}${PATH}/${name}`, {});
    body.resume();
    if (statusCode !== 200) throw new Error(`its answer ${statusCode} does not say how large its snapshot is`);
    return options.isWanted(Number(headers["content-length"]));
  }

  /**
   * Fetches the rest of the file and verifies all of it. Removes an invalid file. If another node
   * sent the beginning of it, fetches the whole file again from this node.
   */
  async function take(url: string, name: SnapshotName): Promise<FetchedSnapshot | NodeError> {
    try {
      const part = await partOf(name, url);
      while (part.bytes === 0 || part.file.size < part.bytes) await takeRange(url, part);
      const checks = { suite, serviceCertificates: [serviceCertificate], take: takeNothing };
      const digests = new PieceDigests();
      await verifySnapshotFile(name, digests.recording(part.file), checks);
      unfinished = undefined; // The file belongs to the caller now.
      return { name, file: part.file, digests };
    } catch (cause) {
      if (cause instanceof LedgerError && cause.code === "storage-failed") {
        await forget();
        const message = `The snapshot of the service cannot be stored: ${cause.message}. Check the disk.`;
        return new NodeError("storage-failed", message, { cause });
      }
      if (cause instanceof LedgerError) {
        const isBegunHere = unfinished?.begunBy === url;
        await forget();
        if (!isBegunHere) return take(url, name);
        const message = `${url} sent the snapshot ${name.name}, which the service has not proven: ${cause.message}.`;
        return new NodeError("bad-snapshot", message, { cause });
      }
      handleFailure(url, cause);
      const message = `The snapshot ${name.name} cannot be fetched from ${url}: ${errorMessage(cause)}.`;
      return new NodeError("snapshot-unavailable", message, { cause });
    }
  }

  /** Removes the unfinished file. */
  async function forget(): Promise<void> {
    const part = unfinished;
    unfinished = undefined;
    await part?.file.discard();
  }

  async function partOf(name: SnapshotName, url: string): Promise<Part> {
    if (unfinished?.name.name === name.name) return unfinished;
    await forget();
    unfinished = { name, begunBy: url, file: await snapshots.receive(name), bytes: 0 };
    return unfinished;
  }

  async function takeRange(url: string, part: Part): Promise<void> {
    const first = part.file.size;
    const last = first + rangeBytes - 1;
    const range = { range: `bytes=${first}-${last}` };
    const { statusCode, headers, body } = await ask("GET", `${url}${PATH}/${part.name.name}`, range);
    const [, sentFirst, sentLast, total] = (ContentRange.exec(String(headers["content-range"])) ?? []).map(Number);
    if (statusCode === 503) {
      body.destroy();
      throw new BusyError("the node is already sending too many snapshots");
    }
    if (first > 0 && (statusCode === 416 || (statusCode === 206 && total !== part.bytes))) {
      body.destroy();
      throw new LedgerError("truncated", `the file does not have the ${part.bytes} bytes that were announced`);
    }
    const isWhole = sentLast !== undefined && total !== undefined && sentLast === Math.min(last, total - 1);
    if (statusCode !== 206 || sentFirst !== first || !isWhole) {
      body.destroy();
      throw new Error(`the node answered ${statusCode} and did not send the range that was requested`);
    }
    if (total > fileBytesMax) {
      body.destroy();
      throw new LedgerError("too-large", `the file has ${total} bytes, and the limit is ${fileBytesMax}`);
    }
    const bytes = new Uint8Array(sentLast - first + 1);
    let received = 0;
    try {
      for await (const chunk of body) {
        if (received + chunk.length > bytes.length) throw new Error("the node sent more than it had announced");
        bytes.set(chunk, received);
        received += chunk.length;
      }
      if (received < bytes.length) throw new Error("the connection was lost");
    } finally {
      // Keep what has arrived, because a busy node may disconnect slow clients again and again.
      part.bytes = total;
      await part.file.append(bytes.subarray(0, received));
    }
  }

  async function ask(method: "GET" | "HEAD", url: string, headers: Record<string, string>) {
    const body = await client.request(new URL(url), {
      method,
      headers,
      signal: deadline(signal, rangeTimeoutMs, clock),
    });
    return { statusCode: body.statusCode, headers: body.headers, body };
  }

  /**
   * Ignores a failed request, because the next one may succeed.
   * @throws NodeError `wrong-service` if the first node has the wrong certificate. The operator
   *   named only that node.
   */
  function handleFailure(url: string, cause: unknown): void {
    if (signal.aborted) throw cause;
    if (url === urls[0]) refuseWrongService(url, cause);
  }

  return { run, forget };
}

/** Whether the node was busy or the connection was lost. */
function isTemporary(cause: unknown): boolean {
  return cause instanceof BusyError || CONNECTION_LOST.test(errorCode(cause) ?? "");
}

/** Takes only the file name, because the file must come from the node that announced it. */
function nameIn(location: string | string[] | undefined): SnapshotName | undefined {
  return typeof location === "string" ? parseSnapshotName(location.slice(location.lastIndexOf("/") + 1)) : undefined;
}
