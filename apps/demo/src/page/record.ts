/** The records that the tour writes and then looks at. */
import { computed } from "@preact/signals";
import type { WriteView } from "../server/feed.js";
import { writeCommands } from "./commands.js";
import { seqnoOf } from "./format.js";
import { post, trouble, when, writes } from "./store.js";
import { showCommands } from "./terminal.js";

const SHIPS = ["Vega", "Lyra", "Orion", "Altair", "Mira"] as const;
/** The demo gives up earlier and says why. */
const WRITE_TIMEOUT_MS = 90_000;
/** A word that is in each record, and must not be on the network. */
export const CARGO = "coffee";

let count = 0;

export const lastCommitted = computed(() => writes.value.find(({ state }) => state === "committed"));

/** Writes a record and waits for its commit. @returns undefined if `trouble` says why not. */
export async function writeRecord(): Promise<WriteView | undefined> {
  const ship = SHIPS[count++ % SHIPS.length] ?? "Vega";
  return write(`${ship.toLowerCase()}-1`, { ship, cargo: CARGO, tonnes: 40 + count });
}

export async function write(key: string, value: unknown, via?: number): Promise<WriteView | undefined> {
  showCommands((target) => writeCommands(target, key, value));
  const started = await post<WriteView>("/api/writes", { via, key, value });
  if (started === undefined) return undefined;
  const current = () => writes.value.find(({ number }) => number === started.number);
  await when(() => ["committed", "failed"].includes(current()?.state ?? ""), WRITE_TIMEOUT_MS);
  const ended = current();
  if (ended?.state === "committed") return ended;
  trouble.value = ended?.error ?? "The demo did not say what became of the write.";
  return undefined;
}

/** The newest committed record. Writes one if there is none. */
export async function anyRecord(): Promise<{ readonly txId: string; readonly seqno: number } | undefined> {
  const txId = (lastCommitted.value ?? (await writeRecord()))?.txId;
  return txId === undefined || txId === null ? undefined : { txId, seqno: seqnoOf(txId) };
}
