/** The handle of one log. Nothing that its user passes can lead to another one. */
import { fieldsOf } from "@sealane/wire";
import { isKeyOfLog } from "@sealane/wire/internal";
import { malformed } from "./errors.js";
import { prefixOfName } from "./prefix.js";
import type { RecordsClient } from "./records-client.js";
import { OF_LOG } from "./report/options.js";

/** Like `prefix`, these can reach other records, or the names of all users. */
const FOREIGN = ["endpoint", "callers"];

export type Log = ReturnType<NonNullable<RecordsClient["log"]>>;

/** @throws {ClientError} `malformed`. */
export function logOf(
  client: Pick<Required<RecordsClient>, "append" | "events" | "noteErasure" | "report" | "proof">,
  name: string,
): Log {
  const prefix = prefixOfName(name);

  function own<Options extends object>(options: Options): Options {
    // A copy would hide the mistake from the call's own check.
    if (Object.prototype.toString.call(options) !== "[object Object]")
      throw malformed("a log takes its options as a plain object");
    const foreign = "prefix" in options ? "prefix" : FOREIGN.find((option) => fieldsOf(options)[option]);
    if (foreign !== undefined) throw malformed(`a log has no option "${foreign}"`);
    return { ...options };
  }

  function ownKey(key: unknown, what: string): string {
    if (typeof key === "string" && isKeyOfLog(key, prefix)) return key;
    throw malformed(`${what} must be the key of an event of this log`);
  }

  return {
    prefix,
    append: async (value, options = {}) => client.append(value, { ...own(options), prefix }),
    async *events(options = {}) {
      const { after, ...rest } = own(options);
      yield* client.events({ ...rest, after: after === undefined ? undefined : ownKey(after, '"after"'), prefix });
    },
    noteErasure: async (erased, options = {}) => client.noteErasure(erased, { ...own(options), prefix }),
    report: async (options = {}) => client.report({ ...own(options), [OF_LOG]: prefix }),
    proof: async (key, options = {}) => client.proof(ownKey(key, "the subject of a proof"), own(options)),
  };
}
