/** Asks the demo's server. Both are one build, so an answer has the type of its route. */
import type { ActionError } from "../server/feed.js";

/** `trouble` is a sentence for the visitor. */
export type Asked<T> = { readonly view: T } | { readonly trouble: string };

export async function request<T>(path: string, init: RequestInit = {}): Promise<Asked<T>> {
  try {
    const response = await fetch(path, init);
    if (response.ok) return { view: await response.json() };
    const { error }: ActionError = await response.json();
    return { trouble: error.slice(0, 1).toUpperCase() + error.slice(1) + (/[.!?]$/.test(error) ? "" : ".") };
  } catch {
    return { trouble: "The demo does not answer. Check that pnpm dev still runs." };
  }
}
