/** Entry point `@sealane/client` in browsers. It has the same names and types as `index.ts`. */
import { browserPlatform } from "./browser/platform.js";
import { ServiceClient } from "./client.js";
import { malformed } from "./errors.js";
import type { ConnectOptions } from "./interface.js";
import { checkConnect } from "./known-options.js";
import { isGivenAsSetting } from "./origins.js";
import type { RecordsClient } from "./records-client.js";

const NO_SETTINGS =
  "a setting needs Node.js. Its key does not belong in a page, where each visitor can read it. Let your server call the ledger";

export function connect(options: ConnectOptions | string | undefined): RecordsClient {
  if (isGivenAsSetting(options)) throw malformed(NO_SETTINGS);
  checkConnect(options);
  return new ServiceClient(options, browserPlatform);
}

export { Decimal, isRecordKey, migrationOf } from "@sealane/wire/api";
export { Auditor, ContradictionError } from "./auditor.js";
export { ATTEMPT_TIMEOUT_MS_DEFAULT, TIMEOUT_MS_DEFAULT } from "./calls.js";
export { BACKOFF_MS_MAX, BACKOFF_MS_MIN, createClient } from "./deprecated.js";
export { ClientError } from "./errors.js";
export { URLS_MAX } from "./origins.js";
export { Proofs } from "./proofs.js";
