/** What a file has brought along to tie it to a published log. */
import type { ProvenChange } from "../proof/facts.js";
import { type Dated, Dating, type Links } from "../timestamp/dating.js";
import type { FileTimestamp } from "../timestamp/stamps.js";
import type { VerifyOptions } from "../verdict.js";
import { PagePaths } from "./page-paths.js";

export type AnchorDemands = Pick<VerifyOptions, "witnesses" | "timestamps">;

export class Anchors {
  /** The note in the file. Its signers are not checked. */
  readonly checkpoint: string | undefined;
  readonly hasTimestamps: boolean;
  readonly paths: PagePaths | undefined;
  /** It runs after the first page. A damaged file would else be called one without time stamps. */
  readonly #begin: () => Dating | undefined;
  #dating: Dating | undefined;

  /** @throws {WitnessError} */
  constructor(
    file: { readonly checkpoint?: string | undefined; readonly timestamps?: readonly FileTimestamp[] | undefined },
    { witnesses, timestamps }: AnchorDemands,
  ) {
    this.checkpoint = file.checkpoint;
    this.hasTimestamps = file.timestamps !== undefined;
    // Witnesses count only if the checkpoint that they have signed has every entry of the file.
    const restsOnNote = witnesses !== undefined && witnesses.log === undefined;
    this.paths =
      file.checkpoint === undefined ? undefined : new PagePaths(file.checkpoint, this.hasTimestamps && !restsOnNote);
    this.#begin = () => timestamps && new Dating(file, timestamps);
  }

  /** Undefined unless the reader has demanded time stamps. It holds once all paths are checked. */
  get dated(): Dated | undefined {
    return this.#dating?.dated;
  }

  /** @throws {WitnessError}, {ReceiptError} `cannot-check`. */
  date(changes: readonly ProvenChange[]): void {
    this.#dating ??= this.#begin();
    if (this.#dating !== undefined) for (const change of changes) this.#dating.add(change);
  }

  dateEnd(lastPage: Uint8Array | string, facts: Links): void {
    this.#dating ??= this.#begin();
    this.#dating?.end(lastPage, facts);
  }
}
