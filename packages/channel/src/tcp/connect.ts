/** The end of a connection that dials, and dials again after a break. */
import { nativeSuite as suite } from "@sealane/crypto/native";
import { type Address, type BackoffRange, backoffMs, formatAddress } from "@sealane/wire";
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import type { Connection } from "./connection.js";
import { ConnectionError, interrupted } from "./errors.js";
import { CONNECTION_ID_BYTES, type Frame } from "./frames.js";
import { Link } from "./link.js";
import { codeOf, refusalOf } from "./link-errors.js";
import { quoted, type Trusted } from "./peer.js";
import { Session, withReason } from "./session.js";
import { type ConnectionOptions, OF_CONNECTION, readSettings, type Settings, wholeNumber } from "./settings.js";

const BACKOFF: BackoffRange = { minMs: 10, maxMs: 1000 };

export interface ConnectOptions extends ConnectionOptions {
  /** The name that the listener must prove: a common name, a host or a URI in its certificate. */
  readonly peer: string | readonly string[];
  /** How long `connect` tries while nothing listens or answers. Default 10 s. */
  readonly connectTimeoutMs?: number | undefined;
}

const KNOWN: Known<ConnectOptions> = { ...OF_CONNECTION, peer: ANY, connectTimeoutMs: ANY };

/**
 * Connects to a program that has called `listen`. It resolves when each has proven its name.
 * @throws {ConnectionError} `bad-credentials`, `untrusted`, `refused` and `incompatible` at once,
 * and `unreachable` after `connectTimeoutMs`.
 * @example
 * const connection = await connect({ port: 7000, credentials: "client.pem", peer: "server" });
 */
export async function connect(options: ConnectOptions): Promise<Connection> {
  checkOptions("connect", options, KNOWN);
  // Without a name, each holder of a certificate could pose as the listener.
  if (options.peer === undefined) throw new TypeError("Give the name in the listener's certificate as `peer`.");
  const port = wholeNumber("port", options.port, 1, 0xffff);
  const timeoutMs = wholeNumber("connectTimeoutMs", options.connectTimeoutMs ?? 10_000);
  const settings = await readSettings(options);
  return new Promise((resolve, reject) => {
    new Dialler(settings, { host: settings.host, port }, { timeoutMs, resolve, reject }).dial();
  });
}

/** A call of `connect` that has not resolved yet. */
interface Caller {
  readonly timeoutMs: number;
  readonly resolve: (connection: Connection) => void;
  readonly reject: (error: ConnectionError) => void;
}

class Dialler {
  readonly #settings: Settings;
  readonly #address: Address;
  readonly #caller: Caller;
  readonly #id = suite.randomBytes(CONNECTION_ID_BYTES);
  readonly #deadline: NodeJS.Timeout;
  #session: Session | undefined;
  /** A link that the listener has not welcomed yet. */
  #attempt: Link | undefined;
  #pause: NodeJS.Timeout | undefined;
  #failures = 0;
  #lastFault: ConnectionError | undefined;

  constructor(settings: Settings, address: Address, caller: Caller) {
    this.#settings = settings;
    this.#address = address;
    this.#caller = caller;
    this.#deadline = setTimeout(() => this.#giveUp(), caller.timeoutMs);
  }

  dial(): void {
    const link: Link = new Link(this.#settings, this.#address, this.#session?.fallback.identity, {
      handleOpen: () => {
        const progress = this.#session?.progress ?? { received: 0, taken: 0 };
        const isResumed = this.#session !== undefined;
        link.send({ kind: "hello", ...progress, tickMs: link.tickMs, isResumed, id: this.#id });
      },
      handleFrame: (frame, _, other) => this.#handleWelcome(link, frame, other),
      handleDown: (error) => this.#handleFailure(link, error),
    });
    this.#attempt = link;
  }

  #handleWelcome(link: Link, frame: Frame, other: Trusted): void {
    if (frame.kind !== "welcome") throw interrupted("the listener has sent no welcome");
    if (frame.status === "busy") throw refusalOf("busy");
    const known = this.#session;
    if (known !== undefined && (frame.status === "unknown" || !known.isWith(other))) {
      // A listener of release 0.4.0 finds a connection only by the key that has made it.
      if (known.isWith(other) && known.fallback.hasOtherKey(link.own)) {
        throw new ConnectionError("refused", "The other program does not accept a new key. Update it.");
      }
      const what = `${quoted(known.peer.name)} has restarted, or has given up this connection.`;
      known.fail("peer-restarted", `${what} Call \`connect\` again.`);
      return;
    }
    const owner = { handleInterrupted: () => this.#dialLater(), handleEnded: () => this.#stop() };
    const session = known ?? new Session(this.#settings, other.peer, owner);
    if (frame.status !== "accepted" || !session.canResume(frame)) throw interrupted("the listener's welcome is wrong");
    clearTimeout(this.#deadline);
    this.#session = session;
    this.#attempt = undefined;
    this.#failures = 0;
    session.attach(link, other, frame);
    this.#caller.resolve(session);
  }

  /**
   * Anyone on the path can forge a refusal. So it ends a first attempt, but never a connection that
   * exists.
   */
  #handleFailure(link: Link, error: ConnectionError): void {
    this.#lastFault = error;
    this.#session?.noteFault(error);
    if (error.code === "refused") this.#session?.noteRefusal(link, error);
    const isFirst = this.#session === undefined;
    if (isFirst && error.code !== "interrupted" && error.code !== "busy") {
      this.#stop();
      this.#caller.reject(error);
    } else if (isFirst && codeOf(error.cause) === "ENOTFOUND") {
      this.#giveUp();
    } else {
      this.#dialLater();
    }
  }

  #dialLater(): void {
    this.#pause = setTimeout(() => this.dial(), backoffMs(this.#failures++, BACKOFF, Math.random()));
  }

  #giveUp(): void {
    this.#stop();
    const message = withReason(`Cannot connect to ${formatAddress(this.#address)}`, this.#lastFault);
    this.#caller.reject(new ConnectionError("unreachable", message, { cause: this.#lastFault }));
  }

  #stop(): void {
    clearTimeout(this.#deadline);
    clearTimeout(this.#pause);
    this.#settings.keeper.stop();
    this.#attempt?.destroy();
  }
}
