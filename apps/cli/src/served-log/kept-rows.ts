/** Says which time stamps, witnesses and backup the nodes of a log keep. */
import type { Settings } from "@sealane/embedded/internal";
import { parsePolicy } from "@sealane/ledger/witness";

export interface KeptFacts {
  /** Only the hosts, because an address may hold a password. */
  readonly timestamp: readonly string[];
  readonly witnesses: readonly string[];
  readonly backup: string | null;
}

export function keptFacts({ checkpoints: { timestamp = [], policy } = {}, backup }: Settings): KeptFacts {
  return {
    timestamp: timestamp.map(({ url }) => new URL(url).host),
    witnesses: policy === undefined ? [] : parsePolicy(policy).witnesses.map(({ name }) => name),
    backup: backup?.place ?? null,
  };
}

export function keptRows({ timestamp, witnesses, backup }: KeptFacts): [label: string, text: string][] {
  return [
    ["time stamps", timestamp.join(", ") || "none (--timestamp-url URL begins them)"],
    ...(witnesses.length === 0 ? [] : [["witnesses", witnesses.join(", ")] satisfies [string, string]]),
    ["backup", backup ?? "none (--backup-to PLACE begins one)"],
  ];
}
