/** Reads the flags that demand witnesses, and shows what those have signed. */
import { type LogSource, parsePolicy, type VerifyOptions } from "@sealane/verify";
import type { WitnessedCheckpoint, WitnessPolicy } from "@sealane/verify/parts";
import { base64 } from "@sealane/wire";
import { durationText } from "../durations.js";
import { readText } from "../inputs.js";

/** An age is shown in the largest of these units that it reaches twice. */
const AGE_UNITS_S = [86_400, 3_600, 60];

interface QuorumFlags {
  readonly policy: string;
  readonly maxAge?: number | undefined;
}

/** @param checkpoints - Where the log is published. */
export async function witnessesOf(
  { policy, maxAge }: QuorumFlags,
  checkpoints?: string,
): Promise<VerifyOptions["witnesses"]> {
  return {
    policy: await openPolicy(policy),
    ...(maxAge !== undefined && { recent: { now: nowSeconds(), ageMax: maxAge } }),
    log: checkpoints === undefined ? undefined : await openPublishedLog(checkpoints),
  };
}

export async function openPolicy(path: string): Promise<WitnessPolicy> {
  return parsePolicy(await readText(path, "the policy"));
}

export async function openPublishedLog(place: string): Promise<LogSource> {
  const { openLogSource } = await import("@sealane/operate/store");
  return openLogSource(place);
}

export function renderWitnessed(facts: WitnessedCheckpoint): { readonly json: object; readonly lines: string[] } {
  const now = nowSeconds();
  return { json: jsonOf(facts, now), lines: linesOf(facts, now) };
}

function linesOf(
  { checkpoint, cosignatures, quorumTime, unsupported = [] }: WitnessedCheckpoint,
  now: number,
): string[] {
  const when = (time: number): string => `${dateOf(time)}, ${ageText(now - time)}`;
  return [
    `checkpoint: up to entry ${checkpoint.size - 1}`,
    ...cosignatures.map(({ witness, time }) => `witness ${witness}: ${when(time)}`),
    ...unsupported.map((witness) => `witness ${witness}: not counted, because its key is not Ed25519`),
    `quorum: ${quorumTime === undefined ? "the policy demands none, so this rules out no other history" : when(quorumTime)}`,
  ];
}

function jsonOf({ checkpoint, cosignatures, quorumTime, unsupported }: WitnessedCheckpoint, now: number): object {
  const when = (time: number) => ({ time: dateOf(time), ageSeconds: now - time });
  return {
    checkpoint: { ...checkpoint, root: base64(checkpoint.root) },
    cosignatures: cosignatures.map(({ witness, time }) => ({ witness, ...when(time) })),
    quorum: quorumTime === undefined ? null : when(quorumTime),
    unsupported,
  };
}

function nowSeconds(): number {
  return Math.floor(Date.now() / 1_000);
}

function dateOf(seconds: number): string {
  return new Date(seconds * 1_000).toISOString();
}

function ageText(seconds: number): string {
  if (seconds === 0) return "just now";
  const distance = Math.abs(seconds);
  const unit = AGE_UNITS_S.find((each) => distance >= 2 * each) ?? 1;
  return `${durationText(Math.floor(distance / unit) * unit * 1_000)} ${seconds > 0 ? "ago" : "ahead of this clock"}`;
}
