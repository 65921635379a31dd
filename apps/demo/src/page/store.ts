/** The state of the page as signals, and the event stream that changes it. */

import { computed, signal } from "@preact/signals";
import { writeJson } from "@sealane/wire/api";
import {
  type ClusterView,
  type ExchangeRow,
  type FeedMessages,
  isUp,
  type MeetingView,
  type NodeView,
  type WriteView,
} from "../server/feed.js";
import { request } from "./request.js";

/** The page keeps at most this many rows. */
export const ROWS_MAX = 500;
/** The page redraws the list this often, and not for every batch of a busy cluster. */
const ROWS_EVERY_MS = 250;
/** As many as the demo follows at the same time. */
const WRITES_MAX = 32;

export type Connection = "connecting" | "live" | "lost";

export const connection = signal<Connection>("connecting");
export const cluster = signal<ClusterView | null>(null);
export const writes = signal<readonly WriteView[]>([]);
export const meetings = signal<readonly MeetingView[]>([]);
/** Newest first. */
export const rows = signal<readonly ExchangeRow[]>([]);
/** How many rows the demo left out because there were too many. */
export const leftOut = signal(0);
/** Why the last button failed, in one sentence. */
export const trouble = signal<string | null>(null);

export const nodes = computed(() => cluster.value?.nodes ?? []);
export const links = computed(() => cluster.value?.links ?? []);
/** The nodes that count for the majority. */
export const voters = computed(() => nodes.value.filter(({ isVoter }) => isVoter));
export const primary = computed(() => nodes.value.find((node) => isUp(node) && node.role === "primary"));
/** A node that can take requests: the primary, if there is one. */
export const liveNode = computed(() => primary.value ?? nodes.value.find(isUp));

export function nodeAt(index: number): NodeView | undefined {
  return nodes.value.find((node) => node.index === index);
}

let arrived: ExchangeRow[] = [];

/** Opens the event stream. The browser reconnects by itself and gets the current state again. */
export function connect(): void {
  const source = new EventSource("/events");
  source.addEventListener("open", () => {
    connection.value = "live";
    rows.value = [];
    arrived = [];
  });
  source.addEventListener("error", () => {
    connection.value = "lost";
  });
  on(source, "cluster", (view) => {
    cluster.value = view;
  });
  on(source, "meeting", (meeting) => {
    const others = meetings.value.filter(({ a, b }) => a !== meeting.a || b !== meeting.b);
    meetings.value = [...others, meeting];
  });
  on(source, "write", (write) => {
    const others = writes.value.filter((known) => known.number !== write.number);
    writes.value = [write, ...others].sort((a, b) => b.number - a.number).slice(0, WRITES_MAX);
  });
  on(source, "rows", ({ rows: batch, dropped }) => {
    leftOut.value += dropped;
    if (arrived.length === 0) setTimeout(takeRows, ROWS_EVERY_MS);
    arrived.push(...batch);
  });
}

/** Sends the request of a button. @returns the answer, or undefined if `trouble` says why not. */
export async function post<T>(path: string, body: unknown = {}): Promise<T | undefined> {
  return ask<T>(path, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: writeJson(body),
  });
}

/** @returns the answer, or undefined if `trouble` says why not. */
export async function ask<T>(path: string, init?: RequestInit): Promise<T | undefined> {
  trouble.value = null;
  const asked = await request<T>(path, init);
  if ("view" in asked) return asked.view;
  trouble.value = asked.trouble;
  return undefined;
}

/** Resolves when the condition holds. It must use signals. */
export function when(condition: () => boolean, timeoutMs: number): Promise<boolean> {
  const holds = computed(condition);
  return new Promise((resolve) => {
    let stop: (() => void) | undefined;
    const end = (result: boolean) => {
      clearTimeout(timer);
      queueMicrotask(() => stop?.());
      resolve(result);
    };
    const timer = setTimeout(() => end(false), timeoutMs);
    stop = holds.subscribe((value) => {
      if (value) end(true);
    });
  });
}

function on<Name extends keyof FeedMessages>(
  source: EventSource,
  name: Name,
  handle: (data: FeedMessages[Name]) => void,
): void {
  source.addEventListener(name, (event) => {
    // Named events are MessageEvents, and the server uses the types of feed.ts.
    handle(JSON.parse((event as MessageEvent<string>).data) as FeedMessages[Name]);
  });
}

/** Nodes report in batches, so the newest rows may arrive in the wrong order. */
function takeRows(): void {
  const newestFirst = (a: ExchangeRow, b: ExchangeRow) => b.atMs - a.atMs || b.number - a.number;
  rows.value = [...arrived, ...rows.value].sort(newestFirst).slice(0, ROWS_MAX);
  arrived = [];
}
