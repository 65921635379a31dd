/** Watches one node, writes what an operator should know to a log, and answers on a port. */
import type { Server } from "node:http";
import type { AddressInfo } from "node:net";
import {
  backedUpSeqno,
  type CertificateName,
  CLOCKS_DIFFER_MS_MAX,
  type DiskSpace,
  diskMeter,
  lastBackup,
  type NodeEvent,
  type RunningNode,
} from "@sealane/node";
import { formatAddress } from "@sealane/wire";
import { ledgerTimeText, missingText, type NodeState, type Standing } from "@sealane/wire/api";
import { ANY, checkOptions, soundnessOf } from "@sealane/wire/internal";
import { Failures } from "./failures.js";
import { Issuers } from "./issuers.js";
import { Laggards } from "./laggards.js";
import { LedgerTimeWatch } from "./ledger-time.js";
import {
  certificateLine,
  certificateText,
  clockText,
  diskLine,
  eventLine,
  type Logger,
  type LogLine,
  phaseLine,
  problemLine,
  standingLine,
} from "./log-lines.js";
import { Metrics } from "./metrics.js";
import { OverloadLines } from "./overload.js";
import { PastLines } from "./past.js";
import { type Answer, openPort } from "./port.js";
import { isTraced, Requests } from "./requests.js";

export interface MonitorOptions {
  /** The directory of the node, to watch the room on its disk. */
  readonly dataDir: string;
  /** Where to answer `/live`, `/ready` and `/metrics`. Default: nowhere. */
  readonly listen?: { readonly host: string; readonly port: number };
  readonly logger?: Logger;
  /** Reads in `dataDir`. An attested node needs `confinedDisk(dataDir)`, which follows no link. */
  readonly disk?: Parameters<typeof lastBackup>[1];
}

export interface Monitor {
  /** Where `/live`, `/ready` and `/metrics` are, or undefined without `listen`. */
  readonly url: string | undefined;
  /** Pass this to `startNode`. */
  readonly observer: (event: NodeEvent) => void;
  /** Pass this to `startNode` too. It is false if nobody can read metrics or spans. */
  readonly observeTraffic?: boolean;
  /** Call this when the node has started. The monitor stops by itself when the node has stopped. */
  watch(node: RunningNode): void;
  stop(): void;
}

/** How often the monitor looks whether the service can commit, and how much room the disk has. */
const LOOK_MS = 1_000;
/** Each start and each new primary takes a moment. Only what lasts longer is worth a line. */
const LOOKS_MIN = 5;
/** Nodes report what they hold only every few seconds. */
const PAST_LOOKS_MIN = 15;
/** A warning is due when less is free. A busy node writes a few GiB in an hour. */
const DISK_FREE_BYTES_MIN = 2 ** 30;

/**
 * Starts before the node, so that an orchestrator does not take a node for dead that reads a long
 * ledger.
 *
 * With a `logger`, it writes one line for each thing that an operator should know, such as a new
 * primary or a full disk. Work that fails in the background gets one line with the reason, and one
 * when it works again. Each repair of a file gets a warning. Normal traffic writes no lines.
 *
 * If OpenTelemetry is set up before the node starts, each request becomes a span, which ends with
 * the answer. A client that sends the header `traceparent` finds the span in its own trace, with
 * its `tracestate`. The attribute `url.path` has the path without the query, and so the key of a
 * record. Under SEV-SNP, a span has only the pattern of the route and no `tracestate`.
 * @throws the error of the system if the port cannot be opened, as a rejection.
 * @example
 * const monitor = await startMonitor({ dataDir, listen: { host: "127.0.0.1", port: 9464 }, logger: pino() });
 * const node = await startNode({ dataDir, service: { type: "resume" }, observer: monitor.observer });
 * monitor.watch(node);
 */
export async function startMonitor(options: MonitorOptions): Promise<Monitor> {
  checkOptions("startMonitor", options, { dataDir: ANY, listen: ANY, logger: ANY, disk: ANY });
  checkOptions("listen", options.listen, { host: ANY, port: ANY });
  const monitor = new NodeMonitor(options);
  try {
    if (options.listen !== undefined) await monitor.listen(options.listen);
  } catch (error) {
    monitor.stop();
    throw error;
  }
  return monitor;
}

class NodeMonitor implements Monitor {
  readonly #options: MonitorOptions;
  readonly #requests = new Requests();
  readonly #timer: NodeJS.Timeout;
  readonly #measure: () => Promise<DiskSpace>;
  /** The work whose failure the log has shown. */
  readonly #failed = new Set<string>();
  #server: Server | undefined;
  /** Only a monitor with a port has them, because they wake the process 100 times a second. */
  #metrics: Metrics | undefined;
  #node: RunningNode | undefined;
  #disk: DiskSpace | undefined;
  // What the log said last.
  #phase: NodeState["phase"] | undefined;
  #canCommit: boolean | undefined;
  /** How often in a row the service could not commit. */
  #looksWithout = 0;
  #diskIsLow = false;
  readonly #certificates = new Map<CertificateName, string | undefined>();
  readonly #laggards = new Laggards(LOOKS_MIN);
  readonly #ledgerTime = new LedgerTimeWatch(LOOKS_MIN);
  readonly #past = new PastLines(PAST_LOOKS_MIN);
  readonly #overload = new OverloadLines();
  readonly #failures = new Failures();
  readonly #issuers = new Issuers();

  constructor(options: MonitorOptions) {
    this.#options = options;
    this.#measure = diskMeter(options.dataDir);
    const look = (): void => void this.#look().catch((error: unknown) => this.#fail("watch itself", error));
    this.#timer = setInterval(look, LOOK_MS).unref();
  }

  get url(): string | undefined {
    const address = this.#server?.address() as AddressInfo | null | undefined; // a TCP server has no other kind
    return address ? `http://${formatAddress({ host: address.address, port: address.port })}` : undefined;
  }

  get observeTraffic(): boolean {
    return this.#options.listen !== undefined || isTraced();
  }

  async listen(address: { readonly host: string; readonly port: number }): Promise<void> {
    const onError = (error: unknown): void => this.#fail("answer its monitoring", error);
    const metrics = new Metrics();
    this.#metrics = metrics;
    this.#server = await openPort(address, onError, {
      "/live": () => ({ status: 200, text: "This process runs." }),
      "/ready": () => readiness(this.#standing, this.#node),
      "/metrics": async () => ({
        status: 200,
        contentType: metrics.contentType,
        text: await metrics.text({
          state: this.#node?.state(),
          upgrade: this.#node?.upgrade,
          vitals: this.#node?.vitals,
          disk: this.#disk,
          backedUp: await lastBackup(this.#options.dataDir, this.#options.disk),
          backedUpSeqno: await backedUpSeqno(this.#options.dataDir, this.#options.disk),
          certificateEnds: this.#node?.certificateEnds ?? new Map(),
        }),
      }),
    });
  }

  readonly observer = (event: NodeEvent): void => {
    this.#metrics?.handleEvent(event);
    const answered = this.#requests.handleEvent(event);
    if (answered !== undefined) this.#metrics?.countAnswer(answered);
    if (event.type === "shed") this.#overload.handleShed(event.count);
    else if (event.type === "application-failed") this.#log(this.#failures.line(event));
    else this.#log(event.type === "issuer" ? this.#issuers.line(event) : eventLine(event));
  };

  watch(node: RunningNode): void {
    this.#node = node;
    const stop = (): void => this.stop();
    node.closed.then(stop, stop);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#server?.close();
    this.#server?.closeAllConnections();
    this.#metrics?.end();
    this.#metrics = undefined;
  }

  get #standing(): Standing {
    if (this.#node === undefined) return { canCommit: false, reason: "this node is starting", missing: [] };
    return soundnessOf(this.#node.state(), this.#node.vitals?.past?.late, this.#node.upgrade);
  }

  async #look(): Promise<void> {
    await this.#lookAtDisk();
    this.#lookAtCertificates();
    this.#log(this.#overload.look(performance.now()));
    const state = this.#node?.state();
    if (state === undefined) return;
    if (state.phase !== this.#phase) this.#log(phaseLine(state));
    this.#phase = state.phase;
    if (state.phase !== "active" && state.phase !== "spare") return;
    const { behind = new Map(), past } = this.#node?.vitals ?? {};
    const standing = soundnessOf(state, past?.late, this.#node?.upgrade);
    for (const line of this.#laggards.look(state, standing, behind, past?.late)) this.#log(line);
    // Without a majority nothing is stamped, and the log says that instead.
    if (standing.canCommit) this.#log(this.#ledgerTime.look(this.#node?.vitals?.ledgerAheadMs ?? 0));
    if (past !== undefined) for (const line of this.#past.look(past, state.nodeId)) this.#log(line);
    this.#looksWithout = standing.canCommit ? 0 : this.#looksWithout + 1;
    if (standing.canCommit === this.#canCommit || (!standing.canCommit && this.#looksWithout < LOOKS_MIN)) return;
    this.#log(standingLine(standing));
    this.#canCommit = standing.canCommit;
  }

  async #lookAtDisk(): Promise<void> {
    const { dataDir } = this.#options;
    // The directory may not exist yet. Once the node runs, it reports this failure itself.
    this.#disk = await this.#measure().catch(() => undefined);
    if (this.#disk === undefined) return;
    const isLow = this.#disk.freeBytes < DISK_FREE_BYTES_MIN;
    if (isLow !== this.#diskIsLow) this.#log(diskLine(dataDir, this.#disk.freeBytes, DISK_FREE_BYTES_MIN));
    this.#diskIsLow = isLow;
  }

  #lookAtCertificates(): void {
    for (const [certificate, endMs] of this.#node?.certificateEnds ?? []) {
      const text = certificateText(certificate, endMs, Date.now());
      if (text !== this.#certificates.get(certificate)) this.#log(certificateLine(certificate, endMs, text));
      this.#certificates.set(certificate, text);
    }
  }

  #fail(what: string, error: unknown): void {
    if (!this.#failed.has(what)) this.#log(problemLine(what, String(error)));
    this.#failed.add(what);
  }

  #log(line: LogLine | undefined): void {
    if (line !== undefined) this.#options.logger?.[line.level](line.fields, line.message);
  }
}

function readiness({ canCommit, reason, missing }: Standing, node: RunningNode | undefined): Answer {
  if (node?.state().disk === "full")
    return { status: 503, text: "not ready: the disk of this node is full, so it stores nothing" };
  const [status, summary] = canCommit
    ? ([200, "ready: the service can commit"] as const)
    : ([503, `not ready: ${reason}`] as const);
  const warnings = node === undefined ? [] : warningsOf(node);
  return { status, text: [summary, ...missing.map((one) => `missing: ${missingText(one)}`), ...warnings].join("\n  ") };
}

/** What a node can work with, but not for ever. */
function warningsOf({ vitals, certificateEnds }: RunningNode): readonly string[] {
  const { clockAheadMs = 0, ledgerAheadMs = 0 } = vitals ?? {};
  const clock = Math.abs(clockAheadMs) > CLOCKS_DIFFER_MS_MAX ? clockText(clockAheadMs) : undefined;
  const certificates = Array.from(certificateEnds, ([name, endMs]) => certificateText(name, endMs, Date.now()));
  return [clock, ledgerTimeText(ledgerAheadMs), ...certificates].filter((text) => text !== undefined);
}
