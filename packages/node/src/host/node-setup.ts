/** Everything that a node needs to start. */
import type { CryptoSuite } from "@sealane/crypto";
import type { App } from "../app/app.js";
import type { NodeEvent } from "../base/events.js";
import type { SigningLimits, Timing, Voting } from "../core/state/config.js";
import type { DataDir } from "./directory/data-dir.js";
import type { NodeKeys } from "./shared/membership.js";

export interface ListenOptions {
  /** Where to listen. Port 0 takes a free port. */
  readonly host: string;
  readonly port: number;
  /** `host:port` at which others reach this node, if that is different. */
  readonly published?: string;
}

/** A port for web pages, whose certificate browsers trust. */
export interface WebOptions {
  /** Where to listen. Port 0 takes a free port. */
  readonly host: string;
  readonly port: number;
  /**
   * The file of the certificate and its chain, PEM. The node reads both files again when they
   * change.
   */
  readonly certificateFile: string;
  /** The file of its private key, PEM. */
  readonly keyFile: string;
  /** The sites whose pages may use this port, such as `https://app.example.com`. */
  readonly origins: readonly string[];
  /** An idle connection closes after this many ms. A proxy must close it first. Default: 75 s. */
  readonly idleMs?: number | undefined;
  /** The oldest version of TLS that this port takes. Some proxies know only 1.2. Default: 1.3. */
  readonly tlsMin?: "1.2" | "1.3" | undefined;
}

export interface NodeSetup {
  readonly suite: CryptoSuite;
  readonly dataDir: DataDir;
  readonly keys: NodeKeys;
  /** The endorsed certificate, DER. A node that has none yet takes no clients. */
  readonly certificate: Uint8Array | undefined;
  /** See `Membership`. */
  readonly introduction?: Uint8Array | undefined;
  readonly node: ListenOptions;
  readonly api: ListenOptions;
  readonly web: WebOptions | undefined;
  /** Where another node is. A node that has moved needs it if the others have moved too. */
  readonly otherUrl?: string | undefined;
  readonly app: App;
  readonly timing: Timing;
  readonly signing: SigningLimits;
  readonly snapshotEvery: number;
  readonly upgradeAfterMs: number | undefined;
  readonly replaceAfterMs: number | undefined;
  readonly voting: Voting;
  readonly development: boolean;
  readonly oldClients: boolean;
  readonly observer: ((event: NodeEvent) => void) | undefined;
  readonly signal: AbortSignal | undefined;
}
