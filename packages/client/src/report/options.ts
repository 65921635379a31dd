/** What `report` takes and returns. */
import type { LogSource } from "@sealane/verify";
import type { ExportFacts, ProvenChange } from "@sealane/verify/parts";
import type { CallOptions } from "../call-options.js";
import type { TrustOptions } from "../evidence-types.js";

/** `new Response`, `writeFile` and `pipeline` all take it. */
export type ReportStream = ReadableStream<Uint8Array> & AsyncIterable<Uint8Array>;

/** The handle of a log gives its prefix under this name, which no program has. */
export const OF_LOG: unique symbol = Symbol("log");

type DetailsRow = { readonly digest: string; readonly salt: string; readonly text: string };

export interface Reporting {
  /**
   * Makes the report of a period, as `sealane proof export` does. It is a web page with
   * each change and its proof. The client checks each page before the stream gets it. After a
   * failure the stream fails, and what it has given so far passes no check. It needs Node.js.
   *
   * Read the stream to its end before you close the ledger.
   * @example
   * const file = await ledger.report({ from, to, title: "November" });
   * return new Response(file, { headers: { "content-type": "text/html" } });
   */
  report(options?: ReportOptions): Promise<ReportStream>;
}

/** The time limit counts for each request. */
export interface ReportOptions extends CallOptions, TrustOptions {
  /** Default: the first change. */
  readonly from?: Date | undefined;
  /** The first time that is not part of the period. If it is missing or to come, that is now. */
  readonly to?: Date | undefined;
  /** @internal */
  readonly [OF_LOG]?: string;
  /** Only the keys that begin so. It ends with a separator, such as `/`. For a log, use `log`. */
  readonly prefix?: string | undefined;
  /** Nothing signs the title and the issuer. Each has at most 200 characters. */
  readonly title?: string | undefined;
  readonly issuer?: string | undefined;
  /**
   * The page shows its times in this zone, such as `Europe/Berlin`. Default: UTC. It does not move
   * `from` or `to`.
   */
  readonly timeZone?: string | undefined;
  /**
   * Has the ledger record that no change is missing. With a published log, it then waits for the
   * next time stamp. Default: only with a policy of witnesses, or with `checkpoints` of `open`.
   */
  readonly record?: boolean | undefined;
  /**
   * Adds the roles and credentials of all users of the service, so a file with a prefix refuses
   * it. A file always names its callers.
   */
  readonly callers?: boolean | undefined;
  /**
   * Adds the details of events. It gets up to 500 digests at a time, and returns the rows from
   * `conceal` that your database has for them, in any order. A row that is not there counts as
   * missing, unless `noteErasure` has named it. A row that was changed makes the report fail.
   */
  readonly details?: ((digests: string[]) => readonly DetailsRow[] | PromiseLike<readonly DetailsRow[]>) | undefined;
  /** The path of an application's `changes` endpoint. Default: that of the records. */
  readonly endpoint?: string | undefined;
  /**
   * Adds the time stamps of a published log, from `openLogSource` of `@sealane/operate/store`. With
   * the text of a policy, it waits up to `timeoutMs` for its witnesses, or else five minutes. A
   * folder, or a service that publishes a log itself, uses its own one unless this is false.
   */
  readonly checkpoints?: { readonly log: LogSource; readonly policy?: string | undefined } | false | undefined;
  /**
   * Hears of each checked page. The `facts` of the last one say whether the period is complete.
   * Without this function, the process gets a warning if it is not.
   */
  readonly onPage?:
    | ((page: {
        readonly changes: readonly ProvenChange[];
        readonly time: number | undefined;
        readonly facts: ExportFacts | undefined;
      }) => void)
    | undefined;
}
