/** Asks other nodes for entries (docs/spec/node.md §8). The caller checks them. */

import { ENTRY_BYTES_MAX, splitEntries } from "@sealane/ledger/append";
import { fromUtf8 } from "@sealane/wire";
import { parseErrorAnswer } from "@sealane/wire/api";
import type { EntryRange } from "../../core/log/entry-reads.js";
import { sendingTimeoutMs } from "../api/sending-places.js";
import { type Asker, NodeClient, wholeBody } from "../joining/node-client.js";
import type { NodeResponse } from "../shared/environment.js";

/** A question about the past has three seconds, so a silent node must leave time for the next. */
const ENTRIES_BEGIN_MS_MAX = 1_500;
const ERROR_BYTES_MAX = 64 * 1024;

export class PastClient {
  readonly #asker: () => Asker;
  #client: NodeClient | undefined;
  #isClosed = false;

  constructor(asker: () => Asker) {
    this.#asker = asker;
  }

  /** The next request shows the node's new certificate. Unused connections end by themselves. */
  renew(): void {
    this.#client = undefined;
  }

  close(): void {
    this.#isClosed = true;
    this.#client?.destroy();
  }

  /** @returns no entries if that node lacks the first one. */
  async entries(apiAddress: string, { from, through, bytesMax }: EntryRange): Promise<Uint8Array[]> {
    const path = `/node/entries/${from}?through=${through}&bytes=${bytesMax}`;
    if (this.#isClosed) throw new Error("the node is stopping");
    this.#client ??= new NodeClient(this.#asker());
    const { clock } = this.#client;
    const ending = new AbortController();
    const late = new Error(`the node at ${apiAddress} does not answer in time`);
    let cancel = clock.after(ENTRIES_BEGIN_MS_MAX, () => ending.abort(late));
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
      if (statusCode === 200) return splitEntries(await wholeBody(body, bytesMax + ENTRY_BYTES_MAX));
      const { error } = parseErrorAnswer(JSON.parse(fromUtf8(await wholeBody(body, ERROR_BYTES_MAX))));
      if (statusCode === 404 || error.code === "not-held") return [];
      throw new Error(`the node at ${apiAddress} refuses: ${error.message}`);
    } finally {
      cancel();
      // What nobody has read would keep the connection busy.
      body?.destroy();
    }
  }
}
