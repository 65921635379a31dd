/** Publishes checkpoints of a ledger into its folder. No write waits for this. */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { performance } from "node:perf_hooks";
import { clearTimeout, setTimeout } from "node:timers";
import type { OwnLog } from "@sealane/client/report/internal";
import type { AuthorityOptions, Publisher, Round } from "@sealane/operate";
import type { WitnessPolicy } from "@sealane/verify/parts";
import { errorCode, errorMessage, fieldsOf, safeText } from "@sealane/wire";
import { pause } from "./clocks.js";
import type { Home, KeptLog } from "./home.js";
import { atIdleEnd } from "./idle-end.js";
import { TIMER_MS_MAX } from "./in-time.js";
import { listener } from "./listener.js";

const EVERY_MS_DEFAULT = 3_600_000;
/** A program that is killed often still gets its rounds. */
const FIRST_MS_MAX = 60_000;
/** Another process of the folder may be in a round, which waits up to 10 s for each answer. */
const IN_USE_MS_MAX = 30_000;
const IN_USE_PAUSE_MS = 100;

export interface CheckpointOptions {
  /**
   * One time-stamp authority (RFC 3161) or several. Most need only their address. Requests to other
   * machines follow `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`.
   */
  readonly timestamp?: string | AuthorityOptions | readonly (string | AuthorityOptions)[] | undefined;
  /** The text of a policy, which names witnesses and their addresses. */
  readonly policy?: string | undefined;
  /** The log's name for ever, such as `example.com/invoices`. Default: a random one. */
  readonly origin?: string | undefined;
  /** The time between two rounds. `proof`, `report` and `close` run one too. Default: 1 h. */
  readonly everyMs?: number | undefined;
  /** Hears of each authority or witness that fails. Default: a warning of the process. */
  readonly onError?: ((error: Error) => void) | undefined;
}

/** The options as JSON. A service keeps them so in its ledger. */
export interface CheckpointSettings extends Pick<CheckpointOptions, "policy" | "origin" | "everyMs"> {
  readonly timestamp?: readonly AuthorityOptions[] | undefined;
}

export class Checkpoints {
  readonly #home: Home;
  readonly #folder: string;
  readonly #onError: (error: Error) => void;
  readonly #options: CheckpointOptions;
  readonly #authorities: readonly (string | AuthorityOptions)[];
  readonly #policy: WitnessPolicy | undefined;
  #timer: NodeJS.Timeout | undefined;
  #cancelLast = (): void => {};
  /** The last round, and the one that has not begun yet. All who come meanwhile share that one. */
  #last: Promise<unknown> = Promise.resolve();
  #next: Promise<string | undefined> | undefined;
  /** Whether a file waits for that round. It may show any entry, so each one needs a time stamp. */
  #isAwaited = false;
  #lastProblem: string | undefined;

  private constructor(home: Home, options: CheckpointOptions, policy: WitnessPolicy | undefined) {
    this.#home = home;
    this.#folder = home.folder;
    this.#onError = listener("onError", options.onError ?? (({ message }) => home.warn(message)));
    this.#options = options;
    this.#authorities = [options.timestamp ?? []].flat();
    this.#policy = policy;
  }

  /** Checks the options. @throws {TypeError}, {WitnessError} `bad-policy`. */
  static async begin(home: Home, options: CheckpointOptions): Promise<Checkpoints> {
    const { timestamp = [], policy, everyMs = EVERY_MS_DEFAULT } = options;
    const authorities = [timestamp].flat();
    const urls = authorities.map((each) => `${fieldsOf(each).url ?? each}`);
    const isUrl = (url: string): boolean => URL.canParse(url) && /^https?:/.test(url);
    if ((urls.length === 0 && policy === undefined) || !urls.every(isUrl))
      throw new TypeError('"checkpoints" needs "timestamp" with an http or https address, or a "policy"');
    if (!(everyMs >= 1 && everyMs <= TIMER_MS_MAX)) throw new TypeError(`"everyMs" must be 1 to ${TIMER_MS_MAX}`);
    if (authorities.some((each) => typeof each !== "string")) await checkAuthorities(authorities);
    const parsed = policy === undefined ? undefined : (await import("@sealane/verify/parts")).parsePolicy(policy);
    return new Checkpoints(home, options, parsed);
  }

  start(): void {
    const { everyMs = EVERY_MS_DEFAULT } = this.#options;
    const repeat = (pauseMs: number): void => {
      const run = (): void => void this.round().then(() => this.#timer && repeat(everyMs));
      this.#timer = setTimeout(run, pauseMs).unref();
    };
    repeat(Math.min(everyMs, FIRST_MS_MAX));
    this.#cancelLast = atIdleEnd("checkpoint", () => this.round());
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#cancelLast();
  }

  /** Stops after a last round. */
  async close(): Promise<void> {
    this.stop();
    await this.round();
  }

  /** What proofs and reports need of this log. */
  async ownLog(): Promise<OwnLog> {
    const { localLog } = await import("@sealane/operate/in-folder/internal");
    return {
      log: localLog(join(this.#folder, "log")),
      policy: this.#policy,
      hasAuthorities: this.#authorities.length > 0,
      round: () => this.round(true),
      onError: (text, cause) => this.#report(text, cause),
    };
  }

  /** Never rejects. @returns the last problem of the round, if it had one. */
  round(isAwaited = false): Promise<string | undefined> {
    this.#isAwaited ||= isAwaited;
    this.#next ??= this.#last.then(async () => {
      const mayRest = !this.#isAwaited;
      [this.#next, this.#isAwaited, this.#lastProblem] = [undefined, false, undefined];
      await this.#home
        .withLog((log) => this.#publish(log, mayRest))
        .catch((cause: unknown) => this.#report(`no checkpoint was made: ${errorMessage(cause)}`, cause));
      return this.#lastProblem;
    });
    this.#last = this.#next;
    return this.#next;
  }

  async #publish(log: KeptLog, mayRest: boolean): Promise<void> {
    await this.#home.requireFiles();
    // Without the note, the command that serves the folder asks for the settings.
    if (!this.#home.isNode) await this.#noteSettings().catch(() => {});
    const publisher = await this.#openPublisher(log, mayRest);
    let round: Round | undefined;
    try {
      round = await publisher.publish({ timestamp: this.#authorities, ...(this.#policy && { policy: this.#policy }) });
      await log
        .keep()
        .catch((cause: unknown) =>
          this.#report(
            `no backup has the newest checkpoint, because the ledger has not taken it: ${errorMessage(cause)}`,
            cause,
          ),
        );
    } finally {
      await publisher.close();
    }
    for (const [name, answer] of round?.answers ?? []) {
      if (answer.type !== "cosigned")
        this.#report(`the witness ${name} ${answer.reason}. The log's key is ${publisher.key}`);
    }
    for (const answer of round?.timestamps ?? []) {
      if (answer.type === "failed") this.#report(`the time-stamp authority ${answer.host} ${answer.reason}`);
    }
  }

  async #noteSettings(): Promise<void> {
    const { noteSettings, readAuthorities } = await import("@sealane/operate/in-folder/internal");
    const timestamp = readAuthorities(this.#authorities).map(({ url, policy, identity }) => {
      return { url: url.href, policy, clientCertificate: identity };
    });
    const { policy, origin, everyMs } = this.#options;
    await noteSettings(this.#folder, "checkpoints", {
      timestamp,
      policy,
      origin,
      everyMs,
    } satisfies CheckpointSettings);
  }

  async #openPublisher(log: KeptLog, mayRest: boolean): Promise<Publisher> {
    const { openLocalPublisher, quietSizes } = await import("@sealane/operate/in-folder/internal");
    const [ledger, stateDir] = [this.#folder, join(this.#folder, "publisher")];
    for (const untilMs = performance.now() + IN_USE_MS_MAX; ; await pause(IN_USE_PAUSE_MS)) {
      let isNew = false;
      try {
        await log.fetch(this.#options.origin);
        isNew = !existsSync(join(stateDir, "log.private.key"));
        const { origin = isNew ? `sealane/${randomBytes(8).toString("hex")}` : undefined } = this.#options;
        // If the node does not answer, its files show what is committed.
        const committed = await log.committed().catch(() => undefined);
        const hints = { committed, quiet: mayRest ? await quietSizes(ledger) : undefined };
        return await openLocalPublisher({ ledger, stateDir, to: join(ledger, "log"), origin }, hints);
      } catch (error) {
        const hasLostRace = isNew && existsSync(join(stateDir, "log.private.key"));
        if (!(errorCode(error) === "in-use" || hasLostRace) || performance.now() > untilMs) throw error;
      }
    }
  }

  #report(text: string, cause?: unknown): void {
    this.#lastProblem = safeText(text);
    this.#onError(new Error(this.#lastProblem, { cause }));
  }
}

/** Without this check, a wrong key would be only a warning of the first round. */
async function checkAuthorities(authorities: readonly (string | AuthorityOptions)[]): Promise<void> {
  const { readAuthorities } = await import("@sealane/operate/in-folder/internal");
  try {
    readAuthorities(authorities);
  } catch (cause) {
    throw new TypeError(errorMessage(cause), { cause });
  }
}
