/** Says which time stamps, witnesses and backup the nodes of a log keep. It shows no secret. */
import { publicKeyOf } from "@sealane/operate/in-folder/internal";
import { parsePolicy } from "@sealane/verify/parts";
import { type Head, type Settings, settingsIn } from "./settings.js";

export interface Kept {
  /** Only the hosts, because an address may hold a password. */
  readonly timestamp: readonly string[];
  readonly witnesses: readonly string[];
  /** Witnesses and policies need it. */
  readonly logKey: string | null;
  readonly backup: string | null;
}

export function keptIn(head: Head): Kept {
  return { ...namesIn(settingsIn(head)), logKey: head.key === undefined ? null : publicKeyOf(head.key) };
}

export function differences(before: Settings, after: Settings): Record<"what" | "from" | "to", string>[] {
  const [from, to] = [namesIn(before), namesIn(after)];
  const textOf = (names: string | readonly string[] | null): string => [names ?? []].flat().join(", ") || "none";
  const labels = { timestamp: "time-stamp authorities", witnesses: "witnesses", backup: "backup" } as const;
  return (["timestamp", "witnesses", "backup"] as const)
    .map((name) => ({ what: labels[name], from: textOf(from[name]), to: textOf(to[name]) }))
    .filter((each) => each.from !== each.to);
}

function namesIn({ checkpoints: { timestamp = [], policy } = {}, backup }: Settings): Omit<Kept, "logKey"> {
  return {
    timestamp: timestamp.map(({ url }) => new URL(url).host),
    witnesses: policy === undefined ? [] : parsePolicy(policy).witnesses.map(({ name }) => name),
    backup: backup?.place ?? null,
  };
}
