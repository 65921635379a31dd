import { open } from "sealane";
import { Event } from "./event";

const ledger = await open(process.env.LEDGER ?? "./ledger", { schema: Event });

export function log(user: string, event: Event): Promise<{ key: string }> {
  return ledger.append(event, { as: user });
}

export function eventsOf(user: string): AsyncIterable<{ key: string; time: string; value: Event }> {
  return ledger.events({ caller: user, newestFirst: true, limit: 50 });
}

export function reportOf(from: Date, to: Date, title: string): Promise<ReadableStream<Uint8Array>> {
  return ledger.report({ from, to, title });
}
