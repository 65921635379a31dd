/** The lines in which a node says which time stamps, witnesses and backup its service keeps. */
import type { Kept } from "@sealane/embedded/internal";

export function keptRows({ timestamp, witnesses, logKey, backup }: Kept): [label: string, text: string][] {
  const ofWitnesses: [string, string][] = [
    ["witnesses", witnesses.join(", ")],
    ["log key", logKey ?? "none"],
  ];
  return [
    ["time stamps", timestamp.join(", ") || "none (--timestamp-url URL begins them)"],
    ...(witnesses.length === 0 ? [] : ofWitnesses),
    ["backup", backup ?? "none (--backup-to PLACE begins one)"],
  ];
}
