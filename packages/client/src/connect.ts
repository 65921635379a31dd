/** `connect` in Node. The entry point `sealane` has it too, so this file loads no verifier. */
import type { Schema } from "@sealane/wire/api";
import { malformed } from "./errors.js";
import type { ApplicationClient, ConnectOptions, ProvingClient } from "./interface.js";
import { checkConnect } from "./known-options.js";
import { NodeClient } from "./node/node-client.js";
import { nodePlatform } from "./node/platform.js";
import { isGivenAsSetting } from "./origins.js";
import type { RecordsClient } from "./records-client.js";
import { checkSettingOptions, connectOptionsOf, type SettingOptions, settingIn } from "./setting/options.js";
import { SettingClient } from "./setting/setting-client.js";

/** Only a program's own `RecordsClient` may lack `log` and `noteErasure`. */
type WithLogs<Input = unknown, Output = Input> = RecordsClient<Input, Output> &
  Required<Pick<RecordsClient<Input, Output>, "log" | "noteErasure">>;

/** It fits wherever the result of `open` does. */
type OfSetting<Client> = Omit<Client, "close" | "serviceCertificate"> &
  AsyncDisposable & {
    /**
     * An auditor needs it. The client learns it with its first call.
     * @throws {ClientError} `malformed` before that.
     */
    readonly serviceCertificate: string;
    /**
     * Finishes the writes that were begun, and refuses new ones. Then it ends all other calls with
     * `aborted`. An idle client does not keep the process alive, so a program may just end.
     * @throws the code of a write that it could not store, or `timeout` after `timeoutMs`.
     */
    close(): Promise<void>;
    /** Says how far the backup of the service is. */
    backupStatus(): Promise<{
      readonly txId: string | undefined;
      readonly isCurrent: boolean;
      readonly error: string | undefined;
    }>;
  };

// An argument of the type `any` takes the first form, and `Parameters` takes the last one. So the
// released forms stand at both ends.

/** Connects to a service, and checks and types the values of its records with a schema. */
export function connect<Input, Output>(
  options: ConnectOptions & { readonly schema: Schema<Input, Output> },
): WithLogs<Input, Output>;
/**
 * Connects to a service. It opens the first connection with the first call.
 * @throws {ClientError} `malformed` when an option is invalid.
 * @example
 * const client = connect({ urls: ["https://127.0.0.1:8001"], serviceCertificate });
 * const { txId } = await client.put("ship-1", { name: "Vega" });
 */
export function connect(options: ConnectOptions): WithLogs;
/** Connects to the service of a setting, and checks and types its values with a schema. */
export function connect<Input, Output>(
  setting: string | undefined,
  options: SettingOptions & { readonly schema: Schema<Input, Output> },
): OfSetting<WithLogs<Input, Output>>;
/**
 * Connects to the service of a setting, in Node.js. The result has the calls of a folder's ledger.
 * It opens the first connection with the first call.
 * @param setting - `sealane://KEY@HOST:PORT/FINGERPRINT`. It holds a key, so no error shows it.
 * @throws {ClientError} `malformed` when the setting is missing or invalid, or an option is.
 * @example
 * const ledger = connect(process.env.AUDIT_LOG);
 * const { key } = await ledger.append({ action: "invoice.approved", total: 900 }, { as: "ada" });
 */
export function connect(setting: string | undefined, options?: SettingOptions): OfSetting<WithLogs>;
/** Connects to the service of a setting, whose application has the type `App`. */
export function connect<App>(setting: string | undefined, options?: SettingOptions): OfSetting<ApplicationClient<App>>;
/**
 * Connects to a service whose application has the type `App`. Import only its type, so that no code
 * of the application gets into your program.
 * @example
 * import type { bank } from "./bank.js";
 * const api = connect<typeof bank>({ urls, serviceCertificate });
 * const { balance, txId } = await api.call("POST /transfers", { body: { from, to, amount } });
 */
export function connect<App>(options: ConnectOptions): ApplicationClient<App>;
export function connect(given: ConnectOptions | string | undefined, options?: SettingOptions): ProvingClient {
  if (!isGivenAsSetting(given)) {
    if (options !== undefined) throw malformed("with `urls`, `connect` takes all its options in one object");
    if (!("setting" in given)) checkConnect(given);
    if (given.urls === undefined || "setting" in given)
      throw malformed("write `connect(setting)`, or `connect({ urls, serviceCertificate })`");
    return new NodeClient(given, nodePlatform(given));
  }
  checkSettingOptions(options);
  const setting = settingIn(given);
  return new SettingClient(setting, connectOptionsOf(setting, options ?? {}));
}
