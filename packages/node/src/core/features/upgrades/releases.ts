/**
 * Upgrades the formats of the service (docs/spec/node.md §7). Every node tells the primary again
 * and again which release it runs. When all have known newer formats for long enough, the primary
 * asks them to bind their directories: from then on, no earlier release can start there. When all
 * are bound, one entry of the ledger switches the service to the new formats.
 *
 * A report counts only for a short time. So a node that is down, or that went back to an earlier
 * release, holds the switch up. A node that lies harms only itself: it cannot follow the others.
 *
 * Nobody waits for a node that counts for no majority and has been silent for long, such as a dead
 * spare. If it returns with an earlier release, it stops at the entry with the new formats, and
 * says which release it needs. A release before 0.5.0 gets no channel, and the others say so.
 */

import type { Reader, Store } from "@sealane/kv";
import { type NodeId, WireError, type WriteSet } from "@sealane/wire";
import { type Binding, type NodeRelease, parseBinding, parseJson, type UpgradeState } from "@sealane/wire/api";
import { migrationProgress } from "../../../app/migrations.js";
import { NODE_DEFAULTS } from "../../../base/defaults.js";
import { unlessThrown } from "../../../base/errors.js";
import type { Answer } from "../../../base/request.js";
import { formatsIn, SINGLE, serviceFormats } from "../../../base/tables.js";
import type { Duty } from "../../feature.js";
import type { BindOutput } from "../../log/log-output.js";
import type { ReplicatedLog } from "../../log/replicated-log.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { FORMATS_WITH_LOG_GATE, FORMATS_WITH_STAMPS, type Release, THIS_RELEASE } from "../../state/formats.js";
import { isTakingPart, type RecordedNode } from "../../state/tables.js";
import type { Migrator } from "./migrator.js";

/** A node reports to the primary once in this many heartbeats. */
const REPORT_HEARTBEATS = 20;
/** A report counts for this many times as long. */
const REPORTS_MISSED_MAX = 3;

interface Report {
  readonly release: NodeRelease;
  readonly untilMs: number;
}

export class Releases implements Duty {
  readonly #config: NodeParts["config"];
  readonly #migrator: Migrator;
  readonly #log: ReplicatedLog;
  readonly #own: Release;
  readonly #everyMs: number;
  readonly #upgradeAfterMs: number;
  readonly #reports = new Map<NodeId, Report>();
  readonly #outputs: NodeParts<BindOutput>["outputs"];
  /** What the service used when this node last looked. */
  #used: number | undefined;
  /** The formats to which the directory is bound, and those that the host is writing there. */
  #boundTo: number;
  #bindingTo: number;
  #isJoining = false;
  /** The time of the last turn. */
  #nowMs = 0;
  /** When to look again whether there is something to do. */
  #lookMs = Number.NEGATIVE_INFINITY;
  /** The primary and the news of this node's last report, and when the next one is due. */
  #reportedTo: string | undefined;
  #reportMs = 0;
  /** On the primary: the formats that all nodes know, since when, and whether they must bind. */
  #next: { readonly formats: number; readonly sinceMs: number; isDue: boolean } | undefined;

  constructor({ config, log, outputs }: NodeParts<BindOutput>, migrator: Migrator) {
    const { start, release = THIS_RELEASE, timing, upgradeAfterMs = NODE_DEFAULTS.upgradeAfterMs } = config;
    this.#config = config;
    this.#log = log;
    this.#outputs = outputs;
    this.#migrator = migrator;
    this.#own = release;
    this.#everyMs = REPORT_HEARTBEATS * timing.heartbeatMs;
    this.#upgradeAfterMs = upgradeAfterMs;
    this.#boundTo = ("replay" in start ? start.replay.hardState.needs?.formats : undefined) ?? 1;
    this.#bindingTo = this.#boundTo;
  }

  get waitUntilMs(): number {
    return this.#log.standing.isRetired ? Number.POSITIVE_INFINITY : Math.min(this.#lookMs, this.#reportMs);
  }

  /** On the primary: another node says what it runs. */
  handleReport(id: NodeId, release: NodeRelease, nowMs: number): Binding {
    const known = this.#reports.get(id)?.release;
    this.#reports.set(id, { release, untilMs: nowMs + REPORTS_MISSED_MAX * this.#everyMs });
    if (known?.boundTo !== release.boundTo || known.formats !== release.formats) this.#lookMs = nowMs;
    return { bindTo: this.#next?.isDue ? this.#next.formats : 1 };
  }

  /** The primary's answer to a report. Release 0.1.0 does not know such reports. */
  handleAnswer({ status, body }: Answer): void {
    if (status === 200) unlessThrown(WireError, () => this.#bind(parseBinding(parseJson(body)).bindTo));
  }

  /** The directory is bound. The primary should hear it at once. */
  handleBound(formats: number): void {
    this.#boundTo = formats;
    this.#bindingTo = Math.max(this.#bindingTo, formats);
    this.#reportedTo = undefined;
    this.#lookMs = Number.NEGATIVE_INFINITY;
  }

  /** @returns what to tell the primary now; undefined when nothing is due. */
  takeReport(nowMs: number): NodeRelease | undefined {
    const { replica, standing } = this.#log;
    const { primary, view } = replica;
    if (primary === undefined || primary === this.#config.id || !(standing.isVoter || standing.isSpare)) {
      this.#reportMs = Number.POSITIVE_INFINITY;
      this.#reportedTo = undefined;
      return undefined;
    }
    const to = `${view} ${primary} ${this.#canLead}`;
    if (this.#reportedTo === to && nowMs < this.#reportMs) return undefined;
    this.#reportedTo = to;
    this.#reportMs = nowMs + this.#everyMs;
    return this.#ownReport;
  }

  /** Call this in every turn. */
  handleTurn(nowMs: number): void {
    this.#nowMs = nowMs;
    // A joiner binds its directory as soon as it can, because only then its files have copies.
    const wasJoining = this.#isJoining;
    this.#isJoining = this.#log.standing.phase === "joining";
    if (nowMs < this.#lookMs && !wasJoining) return;
    this.#lookMs = nowMs + this.#everyMs;
    const latest = this.#log.store.read("latest");
    const formats = formatsIn(latest);
    if (this.#used !== undefined && this.#used !== formats) this.#outputs.observe?.({ type: "formats", formats });
    this.#used = formats;
    this.#bind(formats);
    if (this.#log.standing.role !== "primary") return;
    this.#upgrade(latest, nowMs);
    this.#handOver(latest, nowMs);
  }

  /** Switches the service to the new formats once all nodes are bound to them. */
  take(store: Store, _timeOfDay: number, nowMs: number): WriteSet {
    if (this.#next?.isDue !== true) return [];
    const { formats } = this.#next;
    if (this.#awaited(nowMs).some((id) => (this.#releaseOf(id, nowMs)?.boundTo ?? 1) < formats)) return [];
    this.#next = undefined;
    this.#lookMs = nowMs;
    const tx = store.begin();
    tx.map(serviceFormats).put(SINGLE, { formats, release: this.#own.name });
    return tx.writeSet();
  }

  handleNoPrimary(): void {
    this.#next = undefined;
  }

  /** What the primary knows. A backup knows only its own release. */
  state(): UpgradeState {
    const nowMs = this.#nowMs;
    const latest = this.#log.store.read("latest");
    const formats = formatsIn(latest);
    const nodes = this.#takingPart.map(({ id }) => ({ id, release: this.#releaseOf(id, nowMs) ?? null }));
    const awaited = this.#awaited(nowMs);
    const newest = Math.max(...nodes.map(({ release }) => release?.formats ?? 1));
    const sinceMs = this.#next?.sinceMs ?? nowMs;
    return {
      formats,
      nodes,
      next:
        newest <= formats || this.#keeps(formats)
          ? null
          : {
              formats: newest,
              waitsFor: awaited.filter((id) => (this.#releaseOf(id, nowMs)?.formats ?? 1) < newest),
              inMs: Math.max(0, Math.ceil(sinceMs + this.#delayMs(latest) - nowMs)),
            },
      application: this.#migrator.state(this.#log.store),
    };
  }

  /**
   * An embedded ledger switches once a write has bound its directory (`SealingPolicy`). Until then
   * its program can go back, and a newer command that only looks does not lock that program out.
   */
  #keeps(formats: number): boolean {
    return this.#config.isEmbedded === true && formats >= FORMATS_WITH_STAMPS && this.#boundTo <= formats;
  }

  /** A log must not go back to a release that would let everybody in. */
  #delayMs(latest: Reader): number {
    return formatsIn(latest) < FORMATS_WITH_LOG_GATE && this.#migrator.fitness.isLog(latest) ? 0 : this.#upgradeAfterMs;
  }

  get #ownReport(): NodeRelease {
    const { name, formats } = this.#own;
    // A visitor only stands in for the application, which has the migrations of the ledger.
    const migrations = this.#migrator.fitness.claim.isVisitor
      ? migrationProgress(this.#log.store.read("latest")).done.length
      : this.#config.app.migrations.length;
    return { release: name, formats, boundTo: this.#boundTo, migrations, ...(!this.#canLead && { canLead: false }) };
  }

  get #canLead(): boolean {
    const fit = this.#migrator.fitness.in(this.#log.store.read("latest"));
    return fit === "fits" || fit === "ahead" || this.#migrator.fitness.claim.isVisitor === true;
  }

  /** A node that was removed takes part until the service no longer needs it. */
  get #takingPart(): readonly RecordedNode[] {
    return this.#log.state.nodes.filter(isTakingPart);
  }

  /** The nodes that must know the new formats before the service uses them. */
  #awaited(nowMs: number): readonly NodeId[] {
    const { replaceAfterMs = NODE_DEFAULTS.replaceAfterMs } = this.#config;
    const { peers } = this.#log.replica;
    const silent = new Set(
      peers.filter(({ lastAckMs }) => nowMs - lastAckMs >= replaceAfterMs).map(({ node }) => node),
    );
    return this.#takingPart.filter(({ id, learns }) => !(learns && silent.has(id))).map(({ id }) => id);
  }

  #releaseOf(id: NodeId, nowMs: number): NodeRelease | undefined {
    if (id === this.#config.id) return this.#ownReport;
    const report = this.#reports.get(id);
    return report === undefined || report.untilMs < nowMs ? undefined : report.release;
  }

  #bind(formats: number): void {
    if (formats <= this.#bindingTo || formats > this.#own.formats) return;
    this.#bindingTo = formats;
    this.#outputs.push({ type: "bind", needs: { formats, release: this.#own.name } });
  }

  #upgrade(latest: Reader, nowMs: number): void {
    const ids = this.#awaited(nowMs);
    for (const id of this.#reports.keys()) if (!ids.includes(id)) this.#reports.delete(id);
    const formats = Math.min(...ids.map((id) => this.#releaseOf(id, nowMs)?.formats ?? 1));
    if (formats <= formatsIn(latest) || this.#keeps(formatsIn(latest))) {
      this.#next = undefined;
      return;
    }
    if (this.#next?.formats !== formats) this.#next = { formats, sinceMs: nowMs, isDue: false };
    const dueMs = this.#next.sinceMs + this.#delayMs(latest);
    if (nowMs < dueMs) {
      this.#lookMs = Math.min(this.#lookMs, dueMs);
      return;
    }
    this.#next.isDue = true;
    this.#bind(formats);
  }

  /**
   * If this primary cannot run the application, it makes a node the primary that can. So a service
   * keeps working while only some of its nodes have a new application.
   */
  #handOver(latest: Reader, nowMs: number): void {
    if (this.#migrator.canRun(latest)) return;
    const { done, current } = migrationProgress(latest);
    const begun = done.length + Number(current !== undefined);
    const isBehind = !this.#canLead;
    // A spare cannot lead.
    const voters = this.#log.replica.configurations.at(-1)?.nodes ?? [];
    const able = voters.find((id) => {
      const { migrations, canLead = true } = this.#releaseOf(id, nowMs) ?? {};
      if (id === this.#config.id || migrations === undefined || !canLead) return false;
      // If a migration cannot run here, only a node without it can help.
      return isBehind ? migrations >= begun : migrations === done.length && current === undefined;
    });
    if (able !== undefined) this.#log.handOver(able, nowMs);
  }
}
