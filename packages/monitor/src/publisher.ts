/** The metrics of a process that publishes checkpoints and asks witnesses to cosign them. */

import type { AddressInfo } from "node:net";
import { formatAddress } from "@sealane/wire";
import { ANY, checkOptions } from "@sealane/wire/internal";
import { Gauge, Registry } from "prom-client";
import { openPort } from "./port.js";

/** How the last request to a witness ended. */
export type WitnessOutcome =
  | { readonly type: "cosigned"; readonly size: number }
  /** It has seen another history, or does not know the log. */
  | { readonly type: "refused" }
  | { readonly type: "unreachable" };

export interface PublisherMonitor {
  /** Where `/live` and `/metrics` are. */
  readonly url: string;
  /** Call this after each run. `contradicted` means that the ledger does not fit the log. */
  handleRun(outcome: "done" | "failed" | "contradicted"): void;
  /**
   * Call this with the size of each checkpoint that the log has signed.
   * @param hasQuorum - Whether enough witnesses have cosigned it. Default: true.
   */
  handleCheckpoint(size: number, hasQuorum?: boolean): void;
  handleWitness(witness: string, outcome: WitnessOutcome): void;
  stop(): void;
}

export interface PublisherMonitorOptions {
  readonly listen: { readonly host: string; readonly port: number };
  /** The names of the witnesses that are asked. */
  readonly witnesses: readonly string[];
  readonly onError: (error: unknown) => void;
}

/** @throws the error of the system if the port cannot be opened, as a rejection. */
export async function startPublisherMonitor(options: PublisherMonitorOptions): Promise<PublisherMonitor> {
  checkOptions("startPublisherMonitor", options, { listen: ANY, witnesses: ANY, onError: ANY });
  checkOptions("listen", options.listen, { host: ANY, port: ANY });
  const registry = new Registry();
  const gauge = (name: string, help: string, ...labelNames: string[]) =>
    new Gauge({ name: `sealane_${name}`, help, labelNames, registers: [registry] });
  const size = gauge("checkpoint_size", "Entries in the newest checkpoint.");
  const witnessed = gauge("checkpoint_witnessed_size", "Entries in the newest checkpoint that has a quorum.");
  const failing = gauge("checkpoint_failing", "1 if the last run made no checkpoint.");
  const contradicted = gauge("checkpoint_contradicted", "1 if the ledger lacks or changes published entries.");
  const witnessSize = gauge("witness_size", "Entries that the witness has cosigned to this process.", "witness");
  const refusing = gauge("witness_refusing", "1 if the witness has refused, and has not cosigned since.", "witness");
  const lagging = gauge("witness_lagging", "1 if the witness has not cosigned the newest checkpoint.", "witness");
  for (const witness of options.witnesses)
    for (const each of [witnessSize, refusing, lagging]) each.set({ witness }, 0);

  const server = await openPort(options.listen, options.onError, {
    "/live": () => ({ status: 200, text: "This process runs." }),
    "/metrics": async () => ({ status: 200, contentType: registry.contentType, text: await registry.metrics() }),
  });
  const { address: host, port } = server.address() as AddressInfo; // a TCP server has no other kind
  return {
    url: `http://${formatAddress({ host, port })}`,
    handleRun(outcome) {
      failing.set(Number(outcome !== "done"));
      if (outcome !== "failed") contradicted.set(Number(outcome === "contradicted"));
    },
    handleCheckpoint(entries, hasQuorum = true) {
      size.set(entries);
      if (hasQuorum) witnessed.set(entries);
    },
    handleWitness(witness, outcome) {
      lagging.set({ witness }, Number(outcome.type !== "cosigned"));
      if (outcome.type !== "unreachable") refusing.set({ witness }, Number(outcome.type === "refused"));
      if (outcome.type === "cosigned") witnessSize.set({ witness }, outcome.size);
    },
    stop: () => server.close().closeAllConnections(),
  };
}
