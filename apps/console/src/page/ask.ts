/** Asks the server of the console, and keeps its answers for components. */
import { useEffect, useState } from "preact/hooks";
import type { Answers, Fields, Page, Reply } from "../views.js";
import { secret } from "./route.js";

const LOST = "The console does not answer. Check that its command still runs.";
const RETRY_MS = 3_000;

type PagedName = "keys" | "history" | "changes" | "events" | "users";

/** Both are missing until the first reply. */
export interface Loaded<T> {
  readonly answer?: T;
  readonly problem?: string;
}

export interface Paged<T> extends Loaded<readonly T[]> {
  readonly isBusy: boolean;
  /** Undefined after the last page. */
  readonly more: (() => void) | undefined;
}

/** It never throws. */
export async function ask<Name extends keyof Answers>(
  name: Name,
  fields: Fields = {},
  signal: AbortSignal | null = null,
): Promise<Loaded<Answers[Name]>> {
  try {
    const headers = { authorization: `Bearer ${secret.value}`, "content-type": "application/json" };
    const response = await fetch(`/api/${name}`, { method: "POST", headers, body: JSON.stringify(fields), signal });
    if (response.status === 401) secret.value = "";
    if (!response.ok) return { problem: await response.text() };
    return (await response.json()) as Reply<Answers[Name]>; // the server comes with this page
  } catch {
    return { problem: LOST };
  }
}

/** Asks again after `everyMs`, and soon after a problem. A hidden tab does not. */
export function useAnswer<Name extends keyof Answers>(name: Name, everyMs: number): Loaded<Answers[Name]> {
  const [loaded, setLoaded] = useState<Loaded<Answers[Name]>>({});
  useEffect(() => {
    const stop = new AbortController();
    let timer = 0;
    const load = async () => {
      const reply = await ask(name, {}, stop.signal);
      if (stop.signal.aborted) return;
      // What was known stays, so that a short failure does not empty a form.
      setLoaded(({ answer }) => ({ ...(answer && { answer }), ...reply }));
      timer = setTimeout(whenSeen, reply.problem === undefined ? everyMs : Math.min(everyMs, RETRY_MS));
    };
    const whenSeen = () => {
      if (document.hidden) document.addEventListener("visibilitychange", whenSeen, { once: true, signal: stop.signal });
      else void load();
    };
    void load();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [name, everyMs]);
  return loaded;
}

/** Collects the pages of a list. It begins again whenever `fields` is another object. */
export function usePages<Name extends PagedName>(name: Name, fields: Fields): Paged<Answers[Name]["items"][number]> {
  type Item = Answers[Name]["items"][number];
  const [paged, setPaged] = useState<Paged<Item>>({ isBusy: true, more: undefined });
  useEffect(() => {
    const stop = new AbortController();
    const load = async (before: readonly Item[] | undefined, next?: string) => {
      const known = before && { answer: before };
      setPaged({ ...known, isBusy: true, more: before && (() => {}) });
      const { answer, problem }: Loaded<Page<Item>> = await ask(name, { ...fields, next }, stop.signal);
      if (stop.signal.aborted) return;
      if (answer === undefined) {
        setPaged({ ...known, problem: problem ?? LOST, isBusy: false, more: () => void load(before, next) });
        return;
      }
      const items = [...(before ?? []), ...answer.items];
      const following = answer.next;
      setPaged({
        answer: items,
        isBusy: false,
        more: following === null ? undefined : () => void load(items, following),
      });
    };
    void load(undefined);
    return () => stop.abort();
  }, [name, fields]);
  return paged;
}

/** For a query that a button asks. A second press does nothing while the first one runs. */
export function useAction<Name extends keyof Answers>(name: Name) {
  const [state, setState] = useState<Loaded<Answers[Name]> & { readonly isBusy?: boolean }>({});
  const [stop] = useState(() => new AbortController());
  useEffect(() => () => stop.abort(), [stop]);
  const run = async (fields: Fields): Promise<Answers[Name] | undefined> => {
    if (state.isBusy) return undefined;
    setState({ isBusy: true });
    const reply = await ask(name, fields, stop.signal);
    setState(reply);
    return reply.answer;
  };
  return { ...state, run };
}
