/** Says whether this node's application may run on a state. Every request asks. */
import type { Reader } from "@sealane/kv";
import type { App } from "../../app/app.js";
import { claimOf } from "../../app/app-claim.js";
import { ApplicationFit, type Fit } from "../../app/migrations.js";
import { type AppClaim, DEFAULT_APP, mayRun, type Owner, ownerOf } from "../../app/ownership.js";
import type { CoreConfig } from "../config.js";

export class Fitness {
  readonly claim: AppClaim;
  readonly #config: CoreConfig;
  readonly #migrations: ApplicationFit;

  constructor(config: CoreConfig) {
    this.claim = config.appClaim ?? claimOf(config.app);
    this.#config = config;
    this.#migrations = new ApplicationFit(config.app);
  }

  /** `other` means that the ledger belongs to another application. */
  in(state: Reader): Fit | "other" {
    return this.isOther(state) ? "other" : this.#migrations.in(state);
  }

  isOther(state: Reader): boolean {
    const { names } = this.claim;
    return names !== undefined && !mayRun(names, this.ownerOf(state));
  }

  ownerOf(state: Reader): Owner {
    return ownerOf(state, this.#config.isEmbedded !== true);
  }

  /** The default application opens no ledger of another one, which may have a rule of its own. */
  inspectRule(state: Reader): App["inspect"] {
    const { app, isEmbedded } = this.#config;
    return this.claim.name === DEFAULT_APP && !isEmbedded && this.isOther(state) ? () => false : app.inspect;
  }
}
