/**
 * Keeps what was thrown beside the event that tells of it. A protected node makes its own text from
 * that (`host/protected/quiet-events.ts`). The field is hidden, so no copy and no log has it.
 */
import type { Happening } from "./events.js";

const THROWN = Symbol("thrown");

export function withThrown<Event extends Happening>(thrown: unknown, event: Event): Event {
  return Object.defineProperty(event, THROWN, { value: thrown });
}

export function thrownBy(event: Happening): unknown {
  return Reflect.get(event, THROWN);
}
