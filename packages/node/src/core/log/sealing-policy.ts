/**
 * Decides how a primary seals its entries (docs/spec/ledger.md §4).
 *
 * The formats before an entry decide. So an earlier release can still open the entry that brings
 * new formats, and learns from it that it is too old.
 *
 * An embedded ledger waits for no other node. It changes with the first private value that it
 * stores, so no value gets the old sealing, and a command that only looks changes nothing.
 */
import type { Store } from "@sealane/kv";
import { isPublicMap, type Sealing } from "@sealane/ledger/internal";
import type { WriteSet } from "@sealane/wire";
import type { Outputs } from "../../base/outputs.js";
import { formatsIn } from "../../base/tables.js";
import type { LogConfig } from "../state/config.js";
import { FORMATS_WITH_SEALING_2, FORMATS_WITH_STAMPS, type Release, THIS_RELEASE } from "../state/formats.js";
import type { BindOutput } from "./log-output.js";

export class SealingPolicy {
  readonly #store: Store;
  readonly #outputs: Outputs<BindOutput>;
  readonly #release: Release;
  readonly #isEmbedded: boolean;
  /** Whether no rollback can bring version 1 back. */
  #hasChanged: boolean;

  constructor({ start, release = THIS_RELEASE, isEmbedded }: LogConfig, store: Store, outputs: Outputs<BindOutput>) {
    this.#store = store;
    this.#outputs = outputs;
    this.#release = release;
    this.#isEmbedded = isEmbedded === true;
    const boundTo = ("replay" in start ? start.replay.hardState.needs?.formats : undefined) ?? 1;
    this.#hasChanged = this.#isEmbedded && boundTo >= FORMATS_WITH_SEALING_2;
  }

  /** @param changes - What the next entry writes. Empty for a signature. */
  next(changes: WriteSet): Sealing {
    this.#hasChanged ||= formatsIn(this.#store.read("committed")) >= FORMATS_WITH_SEALING_2;
    if (this.#hasChanged) return 2;
    const formats = formatsIn(this.#store.read("latest"));
    if (formats >= FORMATS_WITH_SEALING_2) return 2;
    if (!this.#isEmbedded || formats < FORMATS_WITH_STAMPS || !storesPrivateValue(changes)) return 1;
    // An earlier release would take this entry for damage, so it must not start here any more.
    this.#outputs.push({ type: "bind", needs: { formats: this.#release.formats, release: this.#release.name } });
    this.#hasChanged = true;
    return 2;
  }
}

function storesPrivateValue(changes: WriteSet): boolean {
  return changes.some(({ name, writes }) => writes.length > 0 && !isPublicMap(name));
}
