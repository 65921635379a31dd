import { connect, open } from "sealane";
import { Event } from "./event";

const { AUDIT_LOG, LEDGER = "./ledger", TIMESTAMP_URL: timestamp } = process.env;
const ledger = AUDIT_LOG
  ? connect(AUDIT_LOG, { schema: Event })
  : await open(LEDGER, { schema: Event, ...(timestamp && { checkpoints: { timestamp } }) });

export const log = (user: string, event: Event): Promise<{ key: string }> => ledger.append(event, { as: user });

export function eventsOf(user: string): AsyncIterable<{ key: string; time: string; value: Event }> {
  return ledger.events({ caller: user, newestFirst: true, limit: 50 });
}

export function reportOf(from: Date, to: Date, title: string): Promise<ReadableStream<Uint8Array>> {
  return ledger.report({ from, to, title });
}
