/** Conditions in SQL about the event `e`, which hold for the events of each release. */
import { DEPTH } from "@sealane/receipt/audit";

export const HAS_CONTENT = `case when e.digest is null then coalesce(e.depth, ${DEPTH.whole}) > ${DEPTH.head} else e.event is not null end`;

/** Release 0.3.0 and its triggers kept the rows in one JSON text. */
export const IS_OLD = "(e.table_id is null and (e.digest is not null or e.kind is null))";
export const TABLE_ID = `coalesce(e.table_id, case when ${IS_OLD} then table_of(e) end)`;
