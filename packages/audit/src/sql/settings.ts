/** The settings under which the functions of the log run, whatever their caller has chosen. */

/** PostgreSQL searches `pg_catalog` first if the path does not name it, and that costs less. */
export const SCHEMAS = "sealane_audit, pg_temp";
export const PATH = `set search_path = ${SCHEMAS}`;

/** Functions without this clause are helpers, and have the path of their caller. */
export const OWN_PATH = `${PATH} set quote_all_identifiers = off`;

/** Each setting that changes how PostgreSQL prints a value. */
export const PRINTING = `${OWN_PATH} set extra_float_digits = 3 set datestyle = iso set intervalstyle = postgres
  set timezone = utc set bytea_output = hex set lc_monetary = "C"`;

/** Writers queue behind a request for a lock. So no request waits for longer than this. */
export const SHORT_WAITS = "set lock_timeout = 100";

/** The planner gets no choice, whatever the statistics say. */
export const BY_INDEX = "set enable_seqscan = off set enable_bitmapscan = off set jit = off";

/** Each statement is planned once, and takes an index even if its table is empty then. */
export const ONE_PLAN = `${BY_INDEX} set plan_cache_mode = force_generic_plan`;
