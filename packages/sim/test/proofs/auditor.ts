/** Writes notes at random nodes, and asks them about the past. It keeps the answers for later. */
import type { Moment } from "@sealane/ledger/proof";
import { formatTxId, fromUtf8, parseTxId, type TxId } from "@sealane/wire";
import { trueTimeOfDay } from "../../src/cluster/node-clock.js";
import type { Cluster } from "../../src/cluster.js";
import type { SeededRandom } from "../../src/random.js";

/** There are enough for a batch whose stamp keeps its commitment. */
const KEYS = ["a", "b"].flatMap((group) => [1, 2, 3, 4, 5].map((number) => `${group}-${number}`));
/** A few values are so long that an export has several pages. */
const LONG_TIMES = 30_000;

export type Asked =
  | { readonly type: "proof"; readonly key: string; readonly at: Moment | undefined }
  | { readonly type: "value"; readonly key: string; readonly at: TxId }
  | { readonly type: "history"; readonly key: string; readonly order: string }
  | { readonly type: "export"; readonly prefix: string; readonly since: number; readonly until: number };

export interface Answered {
  readonly asked: Asked;
  /** The seqno of the newest write that was acknowledged before the question. */
  readonly after: number;
  /** The true time at which the last page came. */
  readonly time: number;
  readonly pages: readonly string[];
}

export class Auditor {
  readonly answers: Answered[] = [];
  /** When each acknowledged write was sent and answered, by the true time. */
  readonly written: { readonly txId: TxId; readonly sent: number; readonly answered: number }[] = [];
  readonly #cluster: Cluster;
  readonly #random: SeededRandom;
  readonly #began: number;
  #count = 0;

  constructor(cluster: Cluster, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
    this.#began = this.#now;
  }

  /** Runs the cluster, and sends a request every few virtual ms. */
  work(durationMs: number): void {
    for (const endMs = this.#cluster.nowMs + durationMs; this.#cluster.nowMs < endMs;) {
      if (this.#random.chance(0.5)) this.#write();
      else this.#ask(this.#question());
      this.#cluster.run(this.#random.chance(0.3) ? 1 : this.#random.below(80));
    }
  }

  get #now(): number {
    return trueTimeOfDay(this.#cluster.nowMs);
  }

  #write(): void {
    const random = this.#random;
    const some = (share: number) => KEYS.filter(() => random.chance(share)).join();
    const [put, remove] = random.pick([
      [some(0.15), some(0.1)],
      [random.pick(KEYS), ""],
      random.chance(0.5) ? [some(1), ""] : ["", some(1)],
    ]);
    const times = KEYS.includes(put ?? "") && random.chance(0.1) ? LONG_TIMES : 1;
    const sent = this.#now;
    this.#send("POST", `/notes?put=${put}&remove=${remove}&value=v${this.#count++}&times=${times}`, (text) =>
      this.written.push({ txId: parseTxId(JSON.parse(text).txId), sent, answered: this.#now }),
    );
  }

  #question(): Asked {
    const random = this.#random;
    const key = random.pick(KEYS);
    const known = this.written.length === 0 ? undefined : random.pick(this.written);
    const someTime = () => this.#began + random.upTo(this.#now - this.#began);
    const time = random.pick([someTime(), this.#now, (known?.sent ?? this.#now) + random.below(3)]);
    const dice = random.float();
    if (dice < 0.1) {
      const since = random.pick([this.#began, someTime()]);
      return { type: "export", prefix: random.pick(["", "", "a-"]), since, until: Math.max(since + 1, time) };
    }
    if (dice < 0.2) return { type: "history", key, order: random.pick(["ascending", "descending"]) };
    if (dice < 0.3 && known !== undefined) return { type: "value", key, at: known.txId };
    return { type: "proof", key, at: [undefined, { time }, known && { txId: known.txId }][random.below(3)] };
  }

  /** Each page comes from another node. After an error, the question is dropped. */
  #ask(asked: Asked): void {
    const after = Math.max(0, ...this.written.map(({ txId }) => txId.seqno));
    const pages: string[] = [];
    const ask = (more: string): void =>
      this.#send("GET", pathOf(asked) + more, (text) => {
        pages.push(text);
        const { next = null, to } = asked.type === "proof" ? {} : JSON.parse(text);
        if (next === null) this.answers.push({ asked, after, time: this.#now, pages });
        else if (asked.type !== "history") ask(`&cursor=${next}`);
        else ask(asked.order === "ascending" ? `&from=${next}&to=${to}` : `&to=${next}`);
      });
    ask("");
  }

  #send(method: string, path: string, succeeded: (text: string) => void): void {
    const up = this.#cluster.places.filter(({ isUp }) => isUp);
    if (up.length === 0) return;
    const headers = { user: this.#random.pick(["ada", "bob", "zoë"]) };
    const node = this.#random.pick(up);
    node.request({ method, path, headers }, this.#cluster.nowMs, ({ status, body }) => {
      // All transactions that the auditor names are committed. Only an archive takes entries away.
      const mayLack = node.disk.ledger.firstSeqno > 1 && status === 404 && fromUtf8(body).includes("not-held");
      if (status === 500 || (status === 404 && !mayLack)) throw new Error(`refused: ${path}: ${fromUtf8(body)}`);
      // The node is in the middle of a turn.
      if (status === 200) this.#cluster.at(this.#cluster.nowMs, () => succeeded(fromUtf8(body)));
    });
  }
}

function pathOf(asked: Asked): string {
  const iso = (ms: number) => new Date(ms).toISOString();
  if (asked.type === "export")
    return `/notes?proof=true${asked.prefix && `&prefix=${asked.prefix}`}&since=${iso(asked.since)}&until=${iso(asked.until)}`;
  const path = `/notes/${asked.key}`;
  if (asked.type === "history") return `${path}?order=${asked.order}&limit=20&times=true`;
  if (asked.type === "value") return `${path}?at=${formatTxId(asked.at)}`;
  const { at } = asked;
  return `${path}?proof=true${at === undefined ? "" : `&at=${"time" in at ? iso(at.time) : formatTxId(at.txId)}`}`;
}
