/**
 * Runs the migrations of the application on the primary, one transaction in each turn. Until the
 * last one is complete, the node runs nothing else of the application.
 */

import type { Reader, Store } from "@sealane/kv";
import type { WriteSet } from "@sealane/wire";
import { beginWithEnds } from "../../../app/expiry.js";
import { ApplicationFit, type Fit, type Migration, migrateOn, migrationProgress } from "../../../app/migrations.js";
import { Random } from "../../../app/random.js";
import { failureText } from "../../../base/errors.js";
import { formatsIn } from "../../../base/tables.js";
import type { Duty } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { FORMATS_WITH_MIGRATIONS } from "../../state/formats.js";

export class Migrator implements Duty {
  readonly #migrations: readonly Migration[];
  readonly #fit: ApplicationFit;
  readonly #random: Random;
  readonly #outputs: NodeParts["outputs"];
  #failure: string | undefined;
  /** Whether the next turn may have more to do. */
  #isBusy = false;

  constructor({ config: { app, suite }, outputs }: NodeParts) {
    this.#migrations = app.migrations;
    this.#fit = new ApplicationFit(app);
    this.#random = new Random(suite);
    this.#outputs = outputs;
  }

  get dueAt(): number {
    return this.#isBusy ? 0 : Number.POSITIVE_INFINITY;
  }

  /**
   * Why the next migration failed on this primary. It would fail again, so the node tries it only
   * when it becomes primary again.
   */
  get failure(): string | undefined {
    return this.#failure;
  }

  handleNoPrimary(): void {
    this.#failure = undefined;
    this.#isBusy = false;
  }

  fit(state: Reader): Fit {
    return this.#fit.in(state);
  }

  /** Whether this node could run the application as primary, if need be after migrations. */
  canRun(latest: Reader): boolean {
    const fit = this.#fit.in(latest);
    if (fit !== "ahead") return fit === "fits";
    return this.#failure === undefined && formatsIn(latest) >= FORMATS_WITH_MIGRATIONS;
  }

  /** @returns the writes of the next transaction; empty when nothing is left to migrate. */
  take(store: Store, now: number): WriteSet {
    const latest = store.read("latest");
    this.#isBusy = this.#fit.in(latest) === "ahead" && this.canRun(latest);
    const next = this.#isBusy ? this.#migrations[migrationProgress(latest).done.length] : undefined;
    if (next === undefined) return [];
    const tx = beginWithEnds(store);
    try {
      migrateOn(tx, next, { now, random: this.#random });
      const writeSet = tx.writeSet();
      if (migrationProgress(tx).current === undefined) this.#outputs.observe?.({ type: "migration", name: next.name });
      return writeSet;
    } catch (error) {
      this.#isBusy = false;
      this.#failure = failureText(error);
      this.#outputs.observe?.({ type: "migration", name: next.name, failure: this.#failure });
      return [];
    }
  }
}
