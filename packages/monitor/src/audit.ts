/** The metrics of a relay that brings an audit log of PostgreSQL into the ledger. */

import type { AddressInfo } from "node:net";
import { formatAddress } from "@sealane/wire";
import { ANY, checkOptions } from "@sealane/wire/internal";
import { Gauge, Registry } from "prom-client";
import { openPort } from "./port.js";

export interface AuditMonitorOptions {
  readonly listen: { readonly host: string; readonly port: number };
  /** The name of the log, for a label. */
  readonly log: string;
  /** It is called for each scrape. `status` of `@sealane/audit` fits. */
  readonly status: () => Promise<{
    readonly problem: string | undefined;
    readonly waiting: number;
    readonly oldestAgeMs: number;
    readonly tables: readonly { readonly state: string }[];
  }>;
  readonly onError: (error: unknown) => void;
}

const STATES = ["watched", "baseline", "gap", "unwatched", "undecided"];

/** @throws the error of the system if the port cannot be opened, as a rejection. */
export async function startAuditMonitor(options: AuditMonitorOptions): Promise<{ readonly url: string; stop(): void }> {
  checkOptions("startAuditMonitor", options, { listen: ANY, log: ANY, status: ANY, onError: ANY });
  checkOptions("listen", options.listen, { host: ANY, port: ANY });
  const { listen, log, status, onError } = options;
  async function metrics() {
    const registry = new Registry();
    registry.setDefaultLabels({ log });
    const gauge = (name: string, help: string, ...labelNames: string[]) =>
      new Gauge({ name: `sealane_audit_${name}`, help, labelNames, registers: [registry] });
    const found = await status().catch((error: unknown) => void onError(error));
    const isFailing = found === undefined || found.problem !== undefined;
    gauge("failing", "1 if the database or the ledger does not answer, or they disagree.").set(Number(isFailing));
    // Without the database these are unknown, and an old value would mislead.
    if (found !== undefined) {
      gauge("waiting_events", "Events that the ledger lacks.").set(found.waiting);
      gauge("waiting_seconds", "The age of the oldest event that the ledger lacks.").set(found.oldestAgeMs / 1_000);
      const tables = gauge("tables", "Tables in each state.", "state");
      for (const state of STATES) tables.set({ state }, found.tables.filter((table) => table.state === state).length);
    }
    return { status: 200, contentType: registry.contentType, text: await registry.metrics() } as const;
  }
  // Scrapes share one question, so no number of them can queue up at the database.
  let asking: ReturnType<typeof metrics> | undefined;
  const server = await openPort(listen, onError, {
    "/live": () => ({ status: 200, text: "This process runs." }),
    "/metrics": () => {
      asking ??= metrics().finally(() => {
        asking = undefined;
      });
      return asking;
    },
  });
  const { address: host, port } = server.address() as AddressInfo; // a TCP server has no other kind
  return { url: `http://${formatAddress({ host, port })}`, stop: () => server.close().closeAllConnections() };
}
