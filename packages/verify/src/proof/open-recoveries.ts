/** A recovery limits a file until its reader accepts it by name. */
import { recoveryName } from "@sealane/wire/internal";
import type { Recovery } from "./facts.js";

export function openRecoveries(all: readonly Recovery[] = [], accepted: readonly string[] = []): Recovery[] {
  return all.filter((each) => !accepted.includes(recoveryName(each)));
}
