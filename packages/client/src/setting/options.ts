/** Reads the two arguments of `connect(setting, options)`. No error quotes either of them. */
import { fieldsOf, WireError } from "@sealane/wire";
import { ANY, FLAG, type Known, parseSetting, type Setting } from "@sealane/wire/internal";
import type { NamedCaller } from "../call-options.js";
import { malformed } from "../errors.js";
import type { ConnectOptions } from "../interface.js";
import { refuseUnknown } from "../known-options.js";
import { headersFor } from "../naming.js";
import { headersOf } from "../requests.js";

export interface SettingOptions
  extends Pick<
    ConnectOptions,
    "schema" | "numbers" | "gather" | "headers" | "timeoutMs" | "attemptTimeoutMs" | "random" | "clock"
  > {
  /** Names the caller of each call that names none itself. The key's user vouches for it. */
  readonly as?: NamedCaller | undefined;
  /** Whether the client also uses the nodes that the setting does not name. Default true. */
  readonly follow?: boolean | undefined;
}

const OPTIONS: Known<SettingOptions> = {
  ...{ as: ANY, schema: ANY, numbers: ["exact"], gather: FLAG, headers: ANY, follow: FLAG },
  ...{ timeoutMs: ANY, attemptTimeoutMs: ANY, random: ANY, clock: ANY },
};
const OF_A_FOLDER = "is for a folder. A service keeps such settings itself, so leave it out";
const IN_THE_SETTING = "contradicts the setting, which names the nodes and the service. Leave it out";
const NEEDS_URLS = "does not work with a setting. Use `connect({ urls, serviceCertificate })`";
/** Why an option of `open`, or of `connect` with URLs, has no place here. */
const REFUSED: Readonly<Record<string, string>> = {
  ...{ backup: OF_A_FOLDER, checkpoints: OF_A_FOLDER, cacheBytes: OF_A_FOLDER, create: OF_A_FOLDER },
  ...{ observer: OF_A_FOLDER, visit: OF_A_FOLDER, urls: IN_THE_SETTING, serviceCertificate: IN_THE_SETTING },
  ...{ fetch: NEEDS_URLS, attested: NEEDS_URLS, clientCertificate: NEEDS_URLS },
  app: "is for a folder. A service runs its own application. For its types, write `connect<typeof app>(setting)`",
};
const NO_SETTING =
  "connect has got no setting. Set its environment variable to the line that `sealane start` has printed: sealane://…";

/** @throws {ClientError} `malformed`. */
export function settingIn(text: unknown): Setting {
  if (text === undefined || text === null || `${text}`.trim() === "") throw malformed(NO_SETTING);
  try {
    return parseSetting(`${text}`);
  } catch (cause) {
    throw cause instanceof WireError ? malformed(cause.message) : cause;
  }
}

/** @throws {ClientError} `malformed`. */
export function checkSettingOptions(given: SettingOptions | undefined): void {
  for (const [name, reason] of Object.entries(REFUSED)) {
    if (fieldsOf(given)[name] !== undefined) throw malformed(`the option "${name}" ${reason}`);
  }
  refuseUnknown("connect", given, OPTIONS);
}

/** @returns the same client in the options of every client. @throws {ClientError} `malformed`. */
export function connectOptionsOf({ key, addresses }: Setting, given: SettingOptions): ConnectOptions {
  const { as, headers, follow = true, ...others } = given;
  // The option of `open` with this name is a function.
  if (typeof others.clock === "function") throw malformed(`the option "clock" ${OF_A_FOLDER}`);
  if (headers && typeof headers !== "function")
    throw malformed('"headers" must be a function that returns the headers');
  const own = { ...(key !== undefined && { "x-api-key": key }), ...(as !== undefined && headersFor(as)) };
  return {
    ...others,
    urls: addresses.map((address) => `https://${address}`),
    follow,
    headers: headers ? () => ({ ...headersOf(headers()), ...own }) : () => own,
  };
}
