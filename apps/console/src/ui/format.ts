/** Formats numbers, times and ids. */
const WHOLE = new Intl.NumberFormat("en");

export function whole(value: number): string {
  return WHOLE.format(value);
}

export function elapsed(ms: number): string {
  return ms < 1_000 ? `${ms} ms` : `${(ms / 1_000).toFixed(1)} s`;
}

export function bytes(count: number | null): string {
  if (count === null) return "";
  return count < 10_000 ? `${whole(count)} B` : `${whole(Math.round(count / 1_024))} KiB`;
}

/** The local time, such as 14:03:22. */
export function clock(atMs: number): string {
  return new Date(atMs).toLocaleTimeString("en-GB");
}

/** The first and last digits of an id. */
export function shortId(id: string): string {
  return `${id.slice(0, 8)}…${id.slice(-4)}`;
}
