/** The client of a setting. It has all that the client of a folder has. */
import { fieldsOf } from "@sealane/wire";
import type { Setting } from "@sealane/wire/internal";
import { type CallOptions, callOptionsOf } from "../call-options.js";
import { TIMEOUT_MS_DEFAULT } from "../calls.js";
import type { Clock } from "../clock.js";
import { ClientError, type Distrust, malformed } from "../errors.js";
import type { ProofRequest, Subject, TrustOptions, VerifiedProof, VerifiedReceipt } from "../evidence-types.js";
import type { ConnectOptions, ReceiptOptions } from "../interface.js";
import { OF_PROOF, OF_RECEIPT, OF_REPORT, refuseUnknown } from "../known-options.js";
import { headersFor } from "../naming.js";
import { connections } from "../node/connections.js";
import { distrust, refusalIn } from "../node/distrust.js";
import { NodeClient } from "../node/node-client.js";
import { unfinished } from "../open-writes.js";
import type { ReportOptions, ReportStream } from "../report/options.js";
import { AwakeClock } from "./awake-clock.js";
import { KnownService } from "./known-service.js";

const NOT_KNOWN_YET =
  "the client learns `serviceCertificate` with its first call. Read it later, or await `network()` first";

/** If a library ever opens a connection past the check, it trusts no server. */
const NOBODY = { ca: [], checkServerIdentity: () => new Error("this connection was not checked") };

export class SettingClient extends NodeClient {
  declare readonly serviceCertificate: string;
  readonly #service: KnownService;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  #closing: Promise<void> | undefined;

  /** @param options - From `connectOptionsOf`. @throws {ClientError} `malformed`. */
  constructor({ fingerprint }: Setting, options: ConnectOptions) {
    const clock = new AwakeClock();
    const service = new KnownService(fingerprint, clock);
    const onThaw = clock.onThaw.bind(clock);
    super(options, {
      ...connections({ tls: NOBODY, dial: service.connect.bind(service), leavesSilentNodes: true, onThaw }),
      clock,
      distrust: distrustOf,
      setting: { headersFor, onThaw },
    });
    this.#service = service;
    this.#clock = options.clock ?? clock;
    this.#timeoutMs = options.timeoutMs ?? TIMEOUT_MS_DEFAULT;
    // With `undefined`, a verifier would believe the certificate inside the file that it checks.
    const get = (): string => {
      if (service.certificate === undefined) throw malformed(NOT_KNOWN_YET);
      return service.certificate;
    };
    Object.defineProperty(this, "serviceCertificate", { get, enumerable: false });
  }

  /** Reaches a node, unless one was reached before. @returns `serviceCertificate`. */
  async learnCertificate({ signal, timeoutMs }: CallOptions = {}): Promise<string> {
    if (this.#service.certificate === undefined) {
      // Any request will do, and so will a refusal.
      await this.status("1.1", { signal, timeoutMs }).catch((error: unknown) => {
        if (this.#service.certificate === undefined) throw error;
      });
    }
    return this.serviceCertificate;
  }

  async backupStatus(): Promise<object> {
    const { status } = fieldsOf(await this.call("GET /node/backup"));
    if (status === undefined)
      throw new TypeError("this service keeps no backup. Start one of its nodes with --backup-to");
    const { txId, isCurrent, error } = fieldsOf(status);
    return { txId, isCurrent, error };
  }

  override async receipt(txId: string, options?: ReceiptOptions): Promise<VerifiedReceipt> {
    refuseUnknown("receipt", options, OF_RECEIPT);
    return this.#withCertificate(() => super.receipt(txId, options), options);
  }

  override async proof(subject: Subject, options?: ProofRequest): Promise<VerifiedProof> {
    refuseUnknown("proof", options, OF_PROOF);
    const prove = (asked?: ProofRequest) => super.proof(subject, asked);
    return this.#withCertificate(async () => {
      const [{ anchoredProof }, { servedLog }] = await Promise.all([
        import("../report/own-log.js"),
        import("../report/served-log.js"),
      ]);
      const own = await servedLog(this, callOptionsOf(options ?? {}));
      const { serviceCertificate = this.serviceCertificate } = options ?? {};
      return own === undefined ? prove(options) : anchoredProof(own, prove, { ...options, serviceCertificate });
    }, options);
  }

  override async report(options?: ReportOptions): Promise<ReportStream> {
    refuseUnknown("report", options, OF_REPORT);
    return this.#withCertificate(() => super.report(options), options);
  }

  // This client also has writes to finish, which takes time.
  // oxlint-disable-next-line typescript/no-misused-promises
  override close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #withCertificate<T>(verified: () => Promise<T>, options: (CallOptions & TrustOptions) | undefined): Promise<T> {
    const before = await this.learnCertificate(options);
    try {
      return await verified();
    } catch (error) {
      if (!(error instanceof ClientError) || error.code !== "bad-receipt") throw error;
      await this.#service.lookAgain(options?.signal);
      if (this.serviceCertificate === before) throw error;
      return verified();
    }
  }

  async #close(): Promise<void> {
    let isLate = false;
    // The limit ends the open calls, and then they count as failures.
    const cancelTimer = this.#clock.after(this.#timeoutMs, () => {
      isLate = true;
      super.close();
    });
    const failures = await this.finishWrites();
    cancelTimer();
    super.close();
    if (failures.length > 0) throw unfinished("this ledger", failures, isLate ? this.#timeoutMs : undefined);
  }
}

function distrustOf(error: unknown): Distrust | undefined {
  const found = distrust(error);
  return refusalIn(error) ?? (found && { ...found, reason: `is not a node. ${found.reason}` });
}
