import { conceal, connect, open } from "sealane";
import { Event } from "./event";
import { idOf, keep, rowsOf } from "./people";

const { AUDIT_LOG, LEDGER = "./ledger", TIMESTAMP_URL: timestamp } = process.env;
const ledger = AUDIT_LOG
  ? connect(AUDIT_LOG, { schema: Event })
  : await open(LEDGER, { schema: Event, ...(timestamp && { checkpoints: { timestamp } }) });

export function log(name: string, address: string, event: Omit<Event, "details">): Promise<{ key: string }> {
  const { row, details } = conceal({ name, address });
  return ledger.append({ ...event, details }, { as: keep(name, row) });
}

export const eventsOf = (name: string) => ledger.events({ caller: idOf(name), newestFirst: true, limit: 50 });
export const noteErasure = (digests: string[], as: string) => ledger.noteErasure({ digests }, { as });
export const reportOf = (from: Date, to: Date, title: string) => ledger.report({ from, to, title, details: rowsOf });
