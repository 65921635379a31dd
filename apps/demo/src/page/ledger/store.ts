/** The state of the ledger explorer: a page of one node's entries, and the selected entry. */

import { batch, computed, effect, signal } from "@preact/signals";
import { webCrypto } from "@sealane/verify/parts";
import type { LedgerPageView, OpenedEntryView, ReceiptView } from "../../server/feed.js";
import { committedSeqno as committedOf } from "../format.js";
import { request } from "../request.js";
import { nodeAt } from "../store.js";
import { type Examined, examine } from "./examine.js";
import { type ListedEntry, readEntries } from "./read-entries.js";

export const PAGE_ENTRIES = 15;
/** The list follows new entries at most this often. */
const FOLLOW_EVERY_MS = 1_000;
/** On a busy machine, a node may hear late that an entry is committed. */
const PROOF_ATTEMPTS = 150;
const PROOF_RETRY_MS = 200;

export const node = signal(0);
/** Whether the list always shows the newest entries. */
export const following = signal(true);
export const listed = signal<readonly ListedEntry[]>([]);
export const selected = signal<ListedEntry | null>(null);
/** Why the last request failed, in one sentence. */
export const trouble = signal<string | null>(null);

export const tab = signal<"contents" | "proof">("contents");
/** The changed bytes of the selected entry. Null while nothing is changed. */
export const changed = signal<Uint8Array | null>(null);
/** The offset of the byte that the form changes. */
export const chosenByte = signal(0);
export const opened = signal<OpenedEntryView | null>(null);
export const receipt = signal<ReceiptView | null>(null);
/** The result of checking the selected entry against its receipt. */
export const examined = signal<Examined | null>(null);

effect(() => {
  if (selected.value === null || receipt.value === null) examined.value = null;
  else void examineSelected(changed.value);
});

export const lastSeqno = computed(() => nodeAt(node.value)?.lastSeqno ?? 0);
export const committedSeqno = computed(() => {
  const shown = nodeAt(node.value);
  return shown === undefined ? 0 : committedOf(shown);
});
export const lastListed = computed(() => listed.value.at(-1)?.entry.seqno ?? 0);
export const firstListed = computed(() => listed.value[0]?.entry.seqno ?? 1);

/**
 * Fills the list, and follows the newest entries only while the element is in sight, because
 * reading them costs time.
 * @returns a function that ends it.
 */
export function startFollowing(element: Element): () => void {
  let waiting: ReturnType<typeof setTimeout> | undefined;
  const inSight = signal(false);
  const observer = new IntersectionObserver((seen) => (inSight.value = seen.at(-1)?.isIntersecting === true));
  observer.observe(element);
  const stop = effect(() => {
    if ((!inSight.value && listed.value.length > 0) || !following.value || lastSeqno.value === 0) return;
    waiting ??= setTimeout(
      () => {
        waiting = undefined;
        if (following.peek()) void showNewest();
      },
      listed.peek().length === 0 ? 0 : FOLLOW_EVERY_MS,
    );
  });
  return () => {
    stop();
    observer.disconnect();
    clearTimeout(waiting);
  };
}

export function chooseNode(index: number): void {
  batch(() => {
    node.value = index;
    listed.value = [];
    following.value = true;
    select(null);
  });
}

export async function showNewest(): Promise<void> {
  following.value = true;
  await load(lastSeqno.value - PAGE_ENTRIES + 1);
}

export async function showFrom(seqno: number): Promise<void> {
  following.value = false;
  await load(seqno);
}

/** Shows the list around an entry, and selects the entry. */
export async function jumpTo(seqno: number): Promise<void> {
  await showFrom(seqno - Math.floor(PAGE_ENTRIES / 2));
  const found = listed.value.find(({ entry }) => entry.seqno === seqno);
  if (found !== undefined) select(found);
  else trouble.value ??= `This node's ledger has no entry ${seqno}.`;
}

export function select(one: ListedEntry | null): void {
  batch(() => {
    if (one !== null) following.value = false;
    selected.value = one;
    changed.value = null;
    chosenByte.value = 0;
    opened.value = null;
    receipt.value = null;
    trouble.value = null;
  });
}

export async function openPrivate(): Promise<void> {
  const view = await askAboutSelected<OpenedEntryView>("private");
  if (view !== undefined) opened.value = view;
}

export async function buildReceipt(): Promise<void> {
  const view = await askAboutSelected<ReceiptView>("receipt");
  if (view !== undefined) receipt.value = view;
}

/**
 * Selects an entry, gets its receipt and checks the proof. Repeats this while the node lacks the
 * entry.
 */
export async function prove(index: number, seqno: number): Promise<Examined | undefined> {
  if (node.value !== index) chooseNode(index);
  tab.value = "proof";
  for (let attempt = 0; attempt < PROOF_ATTEMPTS; attempt++) {
    select(null);
    await jumpTo(seqno);
    if (selected.value !== null) await buildReceipt();
    if (receipt.value !== null) return examineSelected(null);
    await new Promise((resolve) => setTimeout(resolve, PROOF_RETRY_MS));
  }
  return undefined;
}

/** Flips the first bit of the encrypted record, and checks the proof again. */
export async function flipOneBit(): Promise<Examined | undefined> {
  const entry = selected.value?.entry;
  if (entry === undefined) return undefined;
  const at = entry.bytes.length - Math.max(1, entry.privateBytes);
  chosenByte.value = at;
  setByte(at, (entry.bytes[at] ?? 0) ^ 0x80);
  return examineSelected(changed.value);
}

async function examineSelected(bytes: Uint8Array | null): Promise<Examined | undefined> {
  const entry = selected.value?.entry;
  const given = receipt.value;
  if (entry === undefined || given === null) return undefined;
  const result = await examine(bytes ?? entry.bytes, entry, given, webCrypto(crypto.subtle));
  if (selected.value?.entry === entry && changed.value === bytes) examined.value = result;
  return result;
}

/** Changes one byte of the selected entry, in this page only. */
export function setByte(offset: number, value: number): void {
  const stored = selected.value?.entry.bytes;
  if (stored === undefined || offset >= stored.length) return;
  const next = (changed.value ?? stored).slice();
  next[offset] = value;
  changed.value = next.every((byte, index) => byte === stored[index]) ? null : next;
}

async function load(from: number): Promise<void> {
  const index = node.value;
  const first = Math.max(1, Math.min(from, Math.max(1, lastSeqno.value)));
  const asked = await request<LedgerPageView>(`/api/nodes/${index}/ledger?from=${first}&count=${PAGE_ENTRIES}`);
  if (node.value !== index) return;
  if ("trouble" in asked) {
    trouble.value = asked.trouble;
    return;
  }
  const page = readEntries(asked.view);
  batch(() => {
    listed.value = page.listed;
    trouble.value = page.trouble ?? null;
  });
}

/** Returns undefined after an error, or if the user has selected another entry meanwhile. */
async function askAboutSelected<View>(what: string): Promise<View | undefined> {
  const about = selected.value;
  if (about === null) return undefined;
  const asked = await request<View>(`/api/nodes/${node.value}/ledger/${about.entry.seqno}/${what}`);
  if (selected.value !== about) return undefined;
  trouble.value = "trouble" in asked ? asked.trouble : null;
  return "trouble" in asked ? undefined : asked.view;
}
