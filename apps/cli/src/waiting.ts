/**
 * Says on stderr what a command waits for. The client repeats a request in silence, so this watches
 * its calls, and asks the service for the reason when one of them takes long.
 */
import { type Client, ClientError } from "@sealane/client";
import { safeText } from "@sealane/wire";
import { standingOf } from "@sealane/wire/api";
import { AWAITS_REPAIR, awaitsRepair } from "@sealane/wire/internal";
import { connectionReason, sentenceOf } from "./sentence.js";

const PATIENCE_MS = 1_000;
/** A command says nothing about a service that works, unless the answer takes this long. */
const SLOW_MS = 5_000;
export const DIAGNOSIS_MS = 1_000;

/** Returns what a call waits for, such as "a quorum", or undefined if that is not worth a line. */
type Diagnosis = (waitedMs: number) => Promise<string | undefined>;

export function sayWaiting(what: string): void {
  process.stderr.write(`sealane: waiting for ${safeText(what).replace(/\.$/, "")}.\n`);
}

/** Returns a client that does the same, and says each new reason for a long wait once. */
export function explainingWaits<C extends Client>(client: C, diagnose: Diagnosis, say = sayWaiting): C {
  let said: string | undefined;
  let isAsking = false;
  const watch = <T>(answer: Promise<T>): Promise<T> => {
    let waitedMs = 0;
    let isOpen = true;
    const look = async (): Promise<void> => {
      waitedMs += PATIENCE_MS;
      // A watch may wait for days, so the questions become rare.
      if (isAsking || (waitedMs > 2 * SLOW_MS && waitedMs % SLOW_MS !== 0)) return;
      isAsking = true;
      const what = await diagnose(waitedMs).catch(() => undefined); // the call reports its own failure
      isAsking = false;
      if (!isOpen || what === undefined || what === said) return;
      said = what;
      say(what);
    };
    const timer = setInterval(() => void look(), PATIENCE_MS);
    return answer.finally(() => {
      isOpen = false;
      clearInterval(timer);
    });
  };
  const watched = (result: unknown): unknown => {
    if (result instanceof Promise) return watch(result);
    if (!isGenerator(result)) return result;
    const next = result.next.bind(result);
    return Object.assign(result, { next: () => watch(next()) });
  };
  return new Proxy(client, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name);
      return typeof member === "function" ? (...args: unknown[]) => watched(member.apply(target, args)) : member;
    },
  });
}

/**
 * @param probe - A client with the time limit `DIAGNOSIS_MS`.
 * @param isWatching - The command waits for news, which is no fault.
 */
export function diagnosisOf(probe: Pick<Client, "state">, urls: readonly string[], isWatching: boolean): Diagnosis {
  return async (waitedMs) => {
    const isSlow = !isWatching && waitedMs >= SLOW_MS;
    try {
      const state = await probe.state();
      const { canCommit, reason } = standingOf(state);
      if (!["active", "spare", "retiring"].includes(state.phase))
        return `a node that takes part. This one ${awaitsRepair(state) ? AWAITS_REPAIR : `is ${state.phase}`}`;
      if (!canCommit) return `the service: ${reason}`;
      return isSlow ? "an answer. The service can commit" : undefined;
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      if (error.status === undefined) {
        // With several nodes, the message would name another one each time.
        const isPlain = error.code === "timeout" || urls.length > 1;
        const why = isPlain ? "" : `: ${connectionReason(error) ?? sentenceOf(error)}`;
        return `a node to answer at ${urls.join(", ")}${why}`;
      }
      if (error.retryable) return `the service: ${sentenceOf(error)}`;
      // This caller may not see the state.
      if (isWatching || waitedMs < 2 * PATIENCE_MS) return undefined;
      return "the service, which may lack a primary or a quorum. A member sees why with `sealane status`";
    }
  };
}

function isGenerator(value: unknown): value is AsyncGenerator {
  return typeof value === "object" && value !== null && Symbol.asyncIterator in value;
}
