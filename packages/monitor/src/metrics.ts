/**
 * The metrics of one node, for Prometheus. Durations and events are collected as they happen. All
 * other values are read when somebody asks.
 */
import type { CertificateName, DiskSpace, NodeEvent, Vitals } from "@sealane/node";
import {
  countsForMajorities,
  firstHeld,
  type Holding,
  type NodeState,
  type PastState,
  type UpgradeState,
} from "@sealane/wire/api";
import { awaitsRepair, recentRepairs, soundnessOf, unableToLead } from "@sealane/wire/internal";
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from "prom-client";
import type { AnsweredRequest } from "./requests.js";

/** The state of things when somebody asks. */
export interface Reading {
  /** Undefined while the node starts. */
  readonly state: NodeState | undefined;
  /** Undefined until the node takes part. */
  readonly upgrade: UpgradeState | undefined;
  readonly vitals: Vitals | undefined;
  readonly disk: DiskSpace | undefined;
  /** When the node was last backed up, as far as it knows. */
  readonly backedUp: Date | undefined;
  /** The last entry that this backup has. */
  readonly backedUpSeqno?: number | undefined;
  /** In ms since 1970. */
  readonly certificateEnds: ReadonlyMap<CertificateName, number>;
}

/** Upper bounds in seconds. On a fast disk, a commit takes about a millisecond. */
const DURATIONS = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];
const ROLES = ["primary", "backup", "candidate", "none"] as const;
const DISK_STATES = ["ok", "low", "full"] as const;

/**
 * Metrics of the process that no node uses now. Nothing can stop their timer and their observer, so
 * the next node takes them. Running nodes cannot share them, because a reading resets the delays.
 */
const unused = new Set<Registry>();

function takeProcessMetrics(): Registry {
  const [registry = new Registry()] = unused;
  if (!unused.delete(registry)) collectDefaultMetrics({ register: registry });
  return registry;
}

export class Metrics {
  readonly #ofProcess = takeProcessMetrics();
  readonly #registry = Registry.merge([this.#ofProcess]);
  readonly #roles = this.#counter("role_changes_total", "How often the node took this role.", "role");
  readonly #refused = this.#counter("refused_messages_total", "Messages between nodes that were refused.", "code");
  readonly #messages = this.#counter("messages_total", "Messages between nodes.", "direction", "kind");
  readonly #messageBytes = this.#counter("message_bytes_total", "Bytes of these messages.", "direction");
  readonly #noSnapshots = this.#counter("snapshot_failures_total", "Snapshots that failed.", "problem");
  readonly #replaced = this.#counter("replaced_nodes_total", "Silent nodes whose place a spare has taken.");
  readonly #shed = this.#counter("shed_requests_total", "Requests that were refused because they had to wait.");
  readonly #fetches = this.#counter("issuer_fetches_total", "Attempts to fetch an issuer's keys.", "issuer", "outcome");
  readonly #failingIssuers = new Gauge({
    ...this.#named("issuer_failing", "1 if this primary cannot fetch the keys of this issuer."),
    labelNames: ["issuer"],
  });
  readonly #answers = this.#histogram("request_seconds", "Time until a client had its answer.", "route", "status");
  readonly #commits = this.#histogram("commit_seconds", "Time until an entry of this primary was committed.");
  readonly #syncs = this.#histogram("disk_sync_seconds", "Time until entries were safe on this node's disk.");
  readonly #gauges = new Map<string, Gauge>();
  #isPrimary = false;
  /** The entry whose way to its commit is being timed. One at a time is enough. */
  #timed: { readonly seqno: number; readonly atMs: number } | undefined;

  /** Call it once, when nobody reads these metrics any more. */
  end(): void {
    unused.add(this.#ofProcess);
  }

  handleEvent(event: NodeEvent): void {
    switch (event.type) {
      case "header":
        this.#countMessage(event.direction, event.kind, event.bytes);
        break;
      case "forwarded":
        this.#countMessage(event.direction, event.what, event.bytes);
        break;
      case "rejected":
        this.#refused.inc({ code: event.code });
        break;
      case "shed":
        this.#shed.inc(event.count);
        break;
      case "role":
        this.#isPrimary = event.role === "primary";
        this.#timed = undefined;
        this.#roles.inc({ role: event.role });
        break;
      case "appended":
        this.#timed ??= this.#isPrimary ? event : undefined;
        break;
      case "commit":
        if (this.#timed === undefined || event.txId.seqno < this.#timed.seqno) break;
        this.#commits.observe((event.atMs - this.#timed.atMs) / 1_000);
        this.#timed = undefined;
        break;
      case "synced":
        this.#syncs.observe(event.durationMs / 1_000);
        break;
      case "snapshot-failed":
        this.#noSnapshots.inc({ problem: event.problem });
        break;
      case "issuer":
        this.#failingIssuers.set({ issuer: event.issuer }, Number(event.state === "failed"));
        if (event.state !== "idle") this.#fetches.inc({ issuer: event.issuer, outcome: event.state });
        break;
      case "replaced":
        this.#replaced.inc();
        break;
    }
  }

  countAnswer({ route, status, durationMs }: AnsweredRequest): void {
    this.#answers.observe({ route, status }, durationMs / 1_000);
  }

  /** @returns what Prometheus reads. */
  text(reading: Reading): Promise<string> {
    for (const gauge of this.#gauges.values()) gauge.reset();
    for (const [name, help, value, labels] of gaugesOf(reading)) {
      let gauge = this.#gauges.get(name);
      if (gauge === undefined) {
        gauge = new Gauge({ ...this.#named(name, help), labelNames: Object.keys(labels ?? {}) });
        this.#gauges.set(name, gauge);
      }
      gauge.set(labels ?? {}, value);
    }
    return this.#registry.metrics();
  }

  get contentType(): string {
    return this.#registry.contentType;
  }

  #countMessage(direction: string, kind: string, bytes: number): void {
    this.#messages.inc({ direction, kind });
    this.#messageBytes.inc({ direction }, bytes);
  }

  #counter<Label extends string>(name: string, help: string, ...labelNames: Label[]): Counter<Label> {
    return new Counter({ ...this.#named(name, help), labelNames });
  }

  #histogram<Label extends string>(name: string, help: string, ...labelNames: Label[]): Histogram<Label> {
    return new Histogram({ ...this.#named(name, help), labelNames, buckets: DURATIONS });
  }

  #named(name: string, help: string) {
    return { name: `sealane_${name}`, help, registers: [this.#registry] };
  }
}

type GaugeValue = readonly [name: string, help: string, value: number, labels?: Readonly<Record<string, string>>];

function gaugesOf(reading: Reading): readonly GaugeValue[] {
  const { state, upgrade, vitals, disk, backedUp, backedUpSeqno, certificateEnds } = reading;
  return [
    ...gaugeIf("backup_seqno", "The last entry of this node's newest backup.", backedUpSeqno),
    ...(vitals?.past === undefined ? [] : pastGauges(vitals.past, state?.nodeId)),
    ...(vitals?.cache === undefined ? [] : cacheGauges(vitals.cache)),
    ...(state === undefined ? [] : [damageGauge(state, vitals)]),
    ...(disk === undefined ? [] : diskGauges(disk)),
    ...(backedUp === undefined ? [] : [backupGauge(backedUp)]),
    ...(state === undefined ? [] : stateGauges(state, vitals?.past?.late, upgrade)),
    ...(upgrade === undefined ? [] : upgradeGauges(upgrade)),
    ...(vitals === undefined ? [] : vitalGauges(vitals)),
    ...Array.from(certificateEnds, ([certificate, endMs]): GaugeValue => {
      return [
        "certificate_end_timestamp_seconds",
        "When this certificate ends, since 1970.",
        endMs / 1_000,
        { certificate },
      ];
    }),
  ];
}

function pastGauges(past: PastState, nodeId: string | undefined): readonly GaugeValue[] {
  const own = past.nodes.find(({ id }) => id === nodeId)?.holds;
  const first = firstHeld(past);
  return [
    ...gaugeIf("first_seqno", "The first entry on this node's disk or in its archives.", own?.first),
    ...gaugeIf("first_on_disk_seqno", "The first entry on this node's disk.", own?.firstOnDisk),
    ...gaugeIf(
      "service_first_seqno",
      "The first entry that any node which answers has. 1 is the whole history.",
      first,
    ),
    ...(own ? repairGauges(own) : []),
  ];
}

function repairGauges(own: Holding): readonly GaugeValue[] {
  const missing = (own.missing ?? []).reduce((sum, { first, last }) => sum + last - first + 1, 0);
  const [repaired, scrubbed] = [own.repairs?.at(-1)?.atMs, own.scrubbedMs].map((ms) => ms && ms / 1_000);
  return [
    ["missing_entries", "Entries that this node lacks, because its files are damaged.", missing],
    ["recent_repairs", "Repairs of this node's files in the last 7 days, at most 8.", recentRepairs(own, Date.now())],
    ...gaugeIf("repair_timestamp_seconds", "When the node last repaired a file, since 1970.", repaired),
    ...gaugeIf("scrub_timestamp_seconds", "When the scrub last finished a pass over all files, since 1970.", scrubbed),
  ];
}

/** A node that cannot build its state from its damaged files has no vitals. */
function damageGauge(state: NodeState, vitals: Vitals | undefined): GaugeValue {
  const isDamaged = vitals?.hasScrubFailed === true || awaitsRepair(state);
  return ["scrub_failed", "1 while this node has a damaged file that it has not repaired yet.", Number(isDamaged)];
}

function gaugeIf(name: string, help: string, value: number | undefined): readonly GaugeValue[] {
  return value === undefined ? [] : [[name, help, value]];
}

function vitalGauges({ queues, behind, clockAheadMs = 0, ledgerAheadMs = 0 }: Vitals): readonly GaugeValue[] {
  return [
    ["clock_ahead_seconds", "This node's clock minus the median of all nodes' clocks.", clockAheadMs / 1_000],
    ["ledger_time_ahead_seconds", "The time of the next stamp minus that of the clocks.", ledgerAheadMs / 1_000],
    ...Array.from(behind, ([peer, entries]): GaugeValue => {
      return ["peer_behind_entries", "Entries that this node has not confirmed.", entries, { peer }];
    }),
    ...queues.flatMap(({ name: queue, length, limit }): GaugeValue[] => [
      ["queue", "What waits in this queue, in items or bytes.", length, { queue }],
      ["queue_limit", "The node takes nothing that would make the queue longer than this.", limit, { queue }],
    ]),
  ];
}

/** Only the primary knows the releases of the other nodes. */
function upgradeGauges({ formats, nodes, next, application }: UpgradeState): readonly GaugeValue[] {
  return [
    ["formats", "The formats that the service uses.", formats],
    ["upgrade_waiting_nodes", "Nodes that a switch to newer formats waits for.", next?.waitsFor.length ?? 0],
    ["migrations", "Migrations of the application that the data has been through.", application.migrations],
    ["migration_failing", "1 if a migration has failed on this primary.", Number(application.failure !== null)],
    ...nodes.flatMap(({ id, release }): GaugeValue[] => {
      if (release === null) return [];
      const labels = { node: id, release: release.release };
      return [["node_formats", "The newest formats that this node knows.", release.formats, labels]];
    }),
  ];
}

function cacheGauges(cache: NonNullable<Vitals["cache"]>): readonly GaugeValue[] {
  return [
    ["state_bytes", "All pages of the state, in memory or in pages.cache.", cache.stateBytes],
    ["cache_bytes", "The pages that are in memory.", cache.bytes],
    ["cache_limit_bytes", "The size of the cache. Pages that the disk refuses exceed it.", cache.bytesMax],
    ["cache_page_reads", "Pages that were read from pages.cache since the start.", cache.reads],
    ["cache_page_writes", "Pages that were written to pages.cache since the start.", cache.writes],
  ];
}

function backupGauge(backedUp: Date): GaugeValue {
  return ["backup_timestamp_seconds", "When the node was last backed up, since 1970.", backedUp.getTime() / 1_000];
}

function diskGauges({ freeBytes, sizeBytes }: DiskSpace): readonly GaugeValue[] {
  return [
    ["disk_free_bytes", "Room left on the disk of the node's directory.", freeBytes],
    ["disk_size_bytes", "Size of that disk.", sizeBytes],
  ];
}

function stateGauges(
  state: NodeState,
  late: PastState["late"],
  upgrade: UpgradeState | undefined,
): readonly GaugeValue[] {
  const { role, view, lastSeqno, committed, snapshots, nodes, channels, disk = "ok" } = state;
  const { canCommit, missing } = soundnessOf(state, late, upgrade);
  return [
    ["can_commit", "1 if the service can commit writes, as far as this node knows.", Number(canCommit)],
    ["nodes", "Nodes that count for majorities.", nodes.filter(countsForMajorities).length],
    ["spares", "Nodes that wait to take the place of another one.", nodes.filter(({ spare }) => spare).length],
    ["nodes_missing", "Trusted nodes from which this node should hear but does not.", missing.length],
    ...gaugeIf("nodes_late", "Nodes that lack entries which were committed two seconds ago.", late?.length),
    ["nodes_unfit", "Nodes that cannot lead, because their application does not fit.", unableToLead(upgrade).length],
    ["view", "The current view. It grows with each election.", view],
    ["last_seqno", "The newest entry of this node's log.", lastSeqno],
    ["committed_seqno", "The newest committed entry that this node knows of.", Number(committed.split(".")[1])],
    ["snapshot_seqno", "The entry at which this node has its newest snapshot.", snapshots.last],
    ["snapshot_failing", "1 if the last attempt to write a snapshot failed.", Number(snapshots.problem !== null)],
    ...DISK_STATES.map(
      (name): GaugeValue => ["disk_state", "1 for the state of the disk.", Number(name === disk), { state: name }],
    ),
    ...ROLES.map((name): GaugeValue => ["role", "1 for the node's role.", Number(name === role), { role: name }]),
    ...channels.flatMap(({ peer, open, silentMs, exchanges }): GaugeValue[] => [
      ["channel_open", "1 if the channel to this node has keys.", Number(open), { peer }],
      ["channel_exchanges", "Key exchanges that were completed with this node.", exchanges, { peer }],
      ...(silentMs === null
        ? []
        : ([["peer_silent_seconds", "Time since this node's last message.", silentMs / 1_000, { peer }]] satisfies [
            GaugeValue,
          ])),
    ]),
  ];
}
