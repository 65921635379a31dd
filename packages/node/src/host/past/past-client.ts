/** Asks other nodes for entries and chunks (docs/spec/node.md §8). The caller checks them. */

import { ENTRY_BYTES_MAX, splitEntries } from "@sealane/ledger/append";
import { fromUtf8 } from "@sealane/wire";
import { parseErrorAnswer } from "@sealane/wire/api";
import type { EntryRange } from "../../core/log/entry-reads.js";
import { sendingTimeoutMs } from "../api/sending-places.js";
import type { Asker, NodeClient } from "../joining/node-client.js";
import type { NodeResponse } from "../shared/environment.js";

/** The header of an answer that names the chunk in it. */
export const CHUNK_HEADER = "chunk-name";
/** A question about the past has three seconds, so a silent node must leave time for the next. */
const ENTRIES_BEGIN_MS_MAX = 1_500;
const CHUNK_BEGIN_MS_MAX = 35_000;
const ERROR_BYTES_MAX = 64 * 1024;

/** An embedded ledger has no other node to ask, so its start does without this module. */
const nodeClient = () => import("../joining/node-client.js");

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
    const { wholeBody } = await nodeClient();
    const read = async ({ pieces }: Download) => splitEntries(await wholeBody(pieces, bytesMax + ENTRY_BYTES_MAX));
    return (await this.#get(apiAddress, path, ENTRIES_BEGIN_MS_MAX, read)) ?? [];
  }

  /** @param take - Gets the chunk with this entry. @throws if that node lacks it. */
  async chunk<T extends object>(apiAddress: string, at: number, take: (chunk: Download) => Promise<T>): Promise<T> {
    const taken = await this.#get(apiAddress, `/node/chunk/${at}`, CHUNK_BEGIN_MS_MAX, take);
    if (taken === undefined) throw new Error(`the node at ${apiAddress} has no chunk with entry ${at}`);
    return taken;
  }

  /** The next request shows the node's new certificate. Unused connections end by themselves. */
  renew(): void {
    this.#client = undefined;
  }

  close(): void {
    this.#isClosed = true;
    this.#client?.destroy();
  }

  async #get<T>(
    apiAddress: string,
    path: string,
    beginMs: number,
    read: (download: Download) => Promise<T>,
  ): Promise<T | undefined> {
    const { NodeClient, wholeBody } = await nodeClient();
    if (this.#isClosed) throw new Error("the node is stopping");
    this.#client ??= new NodeClient(this.#asker());
    const { clock } = this.#client;
    const ending = new AbortController();
    const late = new Error(`the node at ${apiAddress} does not answer in time`);
    let cancel = clock.after(beginMs, () => ending.abort(late));
    let body: NodeResponse | undefined;
    try {
      body = await this.#client.request(new URL(`https://${apiAddress}${path}`), {
        method: "GET",
        signal: ending.signal,
      });
      const { statusCode, headers } = body;
      const size = Number(headers["content-length"]);
      cancel();
      cancel = clock.after(sendingTimeoutMs(size || 0), () => ending.abort(late));
      if (statusCode === 200) return await read({ name: `${headers[CHUNK_HEADER]}`, size, pieces: body });
      const { error } = parseErrorAnswer(JSON.parse(fromUtf8(await wholeBody(body, ERROR_BYTES_MAX))));
      if (statusCode === 404 || error.code === "not-held") return undefined;
      throw new Error(`the node at ${apiAddress} refuses: ${error.message}`);
    } finally {
      cancel();
      // What nobody has read would keep the connection busy.
      body?.destroy();
    }
  }
}
