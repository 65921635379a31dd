/** For commands that assume records. With an application, they say what to do instead. */
import { errorCode } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { type ServiceOptions, withService } from "./service-options.js";

type Flags = ServiceOptions & { readonly endpoint?: string; readonly map?: string };

const ADVICE = "Write with `sealane call`. To read or prove, give --endpoint, or name one of its maps with --map";

/** Like `withService`. */
export const withRecords: typeof withService = (flags: Flags, work) =>
  withService(flags, (client, service) =>
    work(client, service).catch(async (cause: unknown) => {
      const code = errorCode(cause instanceof CliError ? cause.cause : cause);
      // An application may have an endpoint /changes of its own, whose proof is for another map.
      const mayLackRecords = code === "not-found" || code === "bad-receipt";
      if (!mayLackRecords || (flags.endpoint ?? flags.map) !== undefined) throw cause;
      const probed = await client.call("GET /records", { query: { limit: "1" } }).then(() => undefined, errorCode);
      throw probed === "not-found" ? await (await import("../list/rows.js")).noRecords(client, ADVICE, cause) : cause;
    }),
  );
