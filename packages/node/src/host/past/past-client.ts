/** Asks other nodes for entries and chunks (docs/spec/node.md §8). The caller checks them. */
import { ENTRY_BYTES_MAX, splitEntries } from "@sealane/ledger/append";
import { concatBytes, fromUtf8 } from "@sealane/wire";
import { parseErrorAnswer } from "@sealane/wire/api";
import type { Dispatcher } from "undici";
import type { EntryRange } from "../../core/log/entry-reads.js";
import { sendingTimeoutMs } from "../api/sending-places.js";
import { type Asker, NodeClient } from "../joining/node-client.js";

/** The header of an answer that names the chunk in it. */
export const CHUNK_HEADER = "chunk-name";
/** A question about the past has three seconds, so a silent node must leave time for the next. */
const ENTRIES_BEGIN_MS_MAX = 1_500;
const CHUNK_BEGIN_MS_MAX = 35_000;
const ERROR_BYTES_MAX = 64 * 1024;

export interface Download {
  readonly name: string;
  readonly size: number;
  readonly pieces: AsyncIterable<Uint8Array>;
}

export class PastClient {
  readonly #asker: () => Asker;
  #client: NodeClient | undefined;
  #isClosed = false;

  constructor(asker: () => Asker) {
    this.#asker = asker;
  }

  /** @returns no entries if that node lacks the first one. */
  async entries(apiAddress: string, { from, through, bytesMax }: EntryRange): Promise<Uint8Array[]> {
    const path = `/node/entries/${from}?through=${through}&bytes=${bytesMax}`;
    const read = async ({ size, pieces }: Download) =>
      splitEntries(await whole(pieces, size, bytesMax + ENTRY_BYTES_MAX));
    return (await this.#get(apiAddress, path, ENTRIES_BEGIN_MS_MAX, read)) ?? [];
  }

  /** @param take - Gets the chunk with this entry. @throws if that node lacks it. */
  async chunk<T extends object>(apiAddress: string, at: number, take: (chunk: Download) => Promise<T>): Promise<T> {
    const taken = await this.#get(apiAddress, `/node/chunk/${at}`, CHUNK_BEGIN_MS_MAX, take);
    if (taken === undefined) throw new Error(`the node at ${apiAddress} has no chunk with entry ${at}`);
    return taken;
  }

  /** The next request shows the node's new certificate. */
  renew(): void {
    void this.#client?.close().catch(() => {}); // Its requests end first, and report their own errors.
    this.#client = undefined;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#client?.destroy();
  }

  async #get<T>(
    apiAddress: string,
    path: string,
    beginMs: number,
    read: (download: Download) => Promise<T>,
  ): Promise<T | undefined> {
    if (this.#isClosed) throw new Error("the node is stopping");
    this.#client ??= new NodeClient(this.#asker(), -1);
    const ending = new AbortController();
    const late = new Error(`the node at ${apiAddress} does not answer in time`);
    let timer = setTimeout(() => ending.abort(late), beginMs).unref();
    let body: Dispatcher.ResponseData["body"] | undefined;
    try {
      const request = { origin: `https://${apiAddress}`, path, method: "GET", signal: ending.signal };
      const { statusCode, headers, body: pieces } = await untilAborted(this.#client.request(request), ending.signal);
      body = pieces;
      const size = Number(headers["content-length"]);
      clearTimeout(timer);
      timer = setTimeout(() => ending.abort(late), sendingTimeoutMs(size || 0)).unref();
      if (statusCode === 200) return await read({ name: `${headers[CHUNK_HEADER]}`, size, pieces });
      const { error } = parseErrorAnswer(JSON.parse(fromUtf8(await whole(pieces, size, ERROR_BYTES_MAX))));
      if (statusCode === 404 || error.code === "not-held") return undefined;
      throw new Error(`the node at ${apiAddress} refuses: ${error.message}`);
    } finally {
      clearTimeout(timer);
      // What nobody has read would keep the connection busy.
      body?.on("error", () => {}).destroy();
    }
  }
}

/** A request that waits for its connection does not hear its signal. */
function untilAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => reject(signal.reason), { once: true });
    work.then(resolve, reject);
  });
}

async function whole(pieces: AsyncIterable<Uint8Array>, size: number, bytesMax: number): Promise<Uint8Array> {
  if (!(size <= bytesMax)) throw new Error("the answer is too long");
  const parts: Uint8Array[] = [];
  for await (const piece of pieces) parts.push(piece);
  return concatBytes(...parts);
}
