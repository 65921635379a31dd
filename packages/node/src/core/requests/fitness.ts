/** Says whether this node's application may run on a state. Every request asks. */
import type { Reader } from "@sealane/kv";
import type { App } from "../../app/app.js";
import { claimOf } from "../../app/app-claim.js";
import { callersUnlessPublic, everyone, ifPublic } from "../../app/callers.js";
import { readsEverything } from "../../app/log/gate.js";
import { ApplicationFit, type Fit } from "../../app/migrations.js";
import {
  type AppClaim,
  DEFAULT_APP,
  isRecordedPublic,
  LOG_APP,
  mayRun,
  type Owner,
  ownerOf,
  recordedApp,
} from "../../app/ownership.js";
import { RequestError } from "../../base/errors.js";
import type { CoreConfig } from "../config.js";
import { nodeInfos } from "../state/tables.js";

const REPLAYS = "This node is still catching up with its service. Send this request to another node.";

export class Fitness {
  readonly claim: AppClaim;
  readonly #config: CoreConfig;
  readonly #migrations: ApplicationFit;
  /** The programs of a folder can read its keys, and a simulated core has no ports. */
  readonly #hasStrangers: boolean;
  #hasCaughtUp: boolean;

  constructor(config: CoreConfig) {
    this.claim = config.appClaim ?? claimOf(config.app);
    this.#config = config;
    this.#migrations = new ApplicationFit(config.app);
    this.#hasStrangers = config.isEmbedded !== true && config.appClaim !== undefined;
    this.#hasCaughtUp = config.isEmbedded === true;
  }

  /** `other` means that the ledger belongs to another application, or waits for a choice. */
  in(state: Reader): Fit | "other" {
    return this.isOther(state) || this.lacksChoice(state) ? "other" : this.#migrations.in(state);
  }

  isOther(state: Reader): boolean {
    const { names } = this.claim;
    return names !== undefined && !mayRun(names, this.ownerOf(state));
  }

  ownerOf(state: Reader): Owner {
    return ownerOf(state, this.#config.isEmbedded !== true && this.claim.isPublic !== true);
  }

  /**
   * Whether neither the ledger nor the operator says who may use the default application. A guess
   * would either leave the data open, or lock out users who have no keys.
   */
  lacksChoice(state: Reader): boolean {
    const { name, isPublic } = this.claim;
    if (!this.#hasStrangers || name !== DEFAULT_APP || isPublic === true) return false;
    return !isRecordedPublic(state) && recordedApp(state) !== LOG_APP;
  }

  /**
   * Whether requests must pass the gate of a log. The ledger decides, so no flag can open a log.
   * A folder has no gate, because its programs can read its keys.
   */
  isLog(latest: Reader): boolean {
    if (this.#config.isEmbedded === true) return false;
    const { name } = this.claim;
    return name === LOG_APP || (name === DEFAULT_APP && recordedApp(latest) === LOG_APP);
  }

  /** Whether the ledger or the operator lets strangers in. */
  isPublic(latest: Reader): boolean {
    return this.#hasStrangers && !this.isLog(latest) && (this.claim.isPublic === true || isRecordedPublic(latest));
  }

  /** Whether the built-in endpoints and rules do without a caller. */
  needsNoCaller(latest: Reader): boolean {
    return !this.#hasStrangers || this.isPublic(latest);
  }

  /** Whether this node has the gate of a log, which the ledger does not demand yet. */
  isClosing(state: Reader): boolean {
    return this.isLog(state) && recordedApp(state) !== LOG_APP;
  }

  /** How strangers can use the service. Undefined if they cannot, or while a joiner replays. */
  accessIn(latest: Reader): "public" | "closing" | undefined {
    if (!this.hasCaughtUp(latest)) return undefined;
    if (this.isClosing(latest)) return "closing";
    return this.isPublic(latest) ? "public" : undefined;
  }

  /** A joiner replays the history first. Only its own record shows that it has caught up. */
  hasCaughtUp(latest: Reader): boolean {
    this.#hasCaughtUp ||= latest.map(nodeInfos).has(this.#config.id);
    return this.#hasCaughtUp;
  }

  /**
   * The old entries of a log do not say yet that it has a gate. They may also have keys that were
   * revoked since.
   * @param state - What the request would read.
   * @throws RequestError `no-primary` on a joiner that still replays.
   */
  requireCaughtUp(latest: Reader, state = latest): void {
    const isOld = !this.hasCaughtUp(latest) || (this.isLog(latest) && !state.map(nodeInfos).has(this.#config.id));
    if (isOld) throw new RequestError("no-primary", REPLAYS);
  }

  /** A built-in application opens no ledger of another one, which may have a rule of its own. */
  inspectRule(latest: Reader): App["inspect"] {
    const { app, isEmbedded } = this.#config;
    const isBuiltIn = this.claim.name === DEFAULT_APP || this.claim.name === LOG_APP;
    if (isBuiltIn && !isEmbedded && (this.isOther(latest) || this.lacksChoice(latest))) return () => false;
    if (this.isLog(latest)) return readsEverything;
    if (app.inspect !== ifPublic && app.inspect !== callersUnlessPublic) return app.inspect;
    if (this.needsNoCaller(latest)) return everyone;
    return app.authenticate.length === 0 ? ifPublic : app.inspect;
  }
}
