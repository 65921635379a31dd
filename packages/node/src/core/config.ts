/** The configuration of a node's core. `state/config.ts` has the part that the log needs. */
import type { TokenSignatures } from "@sealane/crypto";
import type { App } from "../app/app.js";
import type { AppClaim } from "../app/ownership.js";
import type { LogConfig } from "./state/config.js";

export interface CoreConfig extends LogConfig {
  readonly app: App;
  /** @internal Default: the operator has given `app`. */
  readonly appClaim?: AppClaim | undefined;
  /**
   * For a test whose clock may stand still: its time when the core is made, in ms since 1970. The
   * host then gives each change as `clock`.
   */
  readonly timeOfDayMs?: number;
  /** Checks the tokens of the application's callers. Without it, every token is refused. */
  readonly tokens?: TokenSignatures;
  /**
   * Whether the core gives the outputs `ready`, `left`, `retired` and `fetch-keys`. Default: false,
   * because a host that was written for an earlier release may fail at an output that it does not
   * know.
   */
  readonly tellsHost?: boolean;
  /** Whether the host fetches the keys of an issuer when the output `fetch-keys` asks for it. */
  readonly fetchesKeys?: boolean;
  /**
   * The service uses new formats when all nodes have known them for this long, in ms. Until then
   * every node can go back to its earlier release. Default: one hour.
   */
  readonly upgradeAfterMs?: number;
  /**
   * As primary, this node lets a spare take the place of a node that has been silent for this long,
   * in ms. Default: five minutes.
   */
  readonly replaceAfterMs?: number;
  /**
   * The most bytes that remembered answers take. Default: 64 MiB. A simulation sets less, so that a
   * few writes push answers out.
   */
  readonly answersBytesMax?: number;
  /**
   * Whether the core tells clients why a handler failed. That may contain secrets. Default: false.
   */
  readonly development?: boolean;
  /** Whether the core gives `event` outputs. They cost a little time for every message. */
  readonly observe: boolean;
  /** With false, there are no events for single messages, requests and commits. */
  readonly observeTraffic?: boolean;
}
