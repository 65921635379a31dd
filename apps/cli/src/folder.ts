/** Opens an embedded ledger for a command, whether or not a program has it open. */
import type { RecordsClient } from "@sealane/client";
import type { Embedded } from "@sealane/embedded";
import { errorCode, errorMessage, safeText } from "@sealane/wire";
import { importLike, LOG_APP, readApp } from "./app.js";
import { CliError } from "./cli-error.js";
import { headersOf, type Service, type ServiceOptions } from "./connection.js";
import { nativeSuite, readCertificate } from "./inputs.js";

/** Runs `work`, and then leaves the folder to others. */
export async function withFolder<T>(
  folder: string,
  flags: ServiceOptions,
  work: (ledger: Embedded<RecordsClient>, service: Service) => Promise<T>,
): Promise<T> {
  const { app: file, as: id, asRole: roles, timeout: timeoutMs } = flags;
  const own = () => import("@sealane/embedded");
  const { open } = await (file === undefined ? own() : importLike(file, "embedded", own));
  const headers = await headersOf(flags);
  const options = { visit: true, timeoutMs, headers: () => headers } as const;
  const app = file === undefined ? undefined : await readApp(file);
  const ledger = await open(folder, { ...options, app, as: id === undefined ? undefined : { id, roles } }).catch(
    (cause: unknown) => {
      // With a TypeError, `open` refuses what it was given, such as a path in a build of Next.js.
      const isClear = errorCode(cause) === "timeout" || cause instanceof TypeError;
      throw isClear ? new CliError(errorMessage(cause), { cause }) : cause;
    },
  );
  try {
    const file = await readCertificate(nativeSuite, flags.serviceCert, "the service certificate");
    return await work(ledger, { ...file, askPrimary: (_, ask) => ask(ledger) });
  } catch (cause) {
    throw await explained(cause, folder, flags);
  } finally {
    await ledger.close();
  }
}

async function explained(cause: unknown, folder: string, { app, as }: ServiceOptions): Promise<unknown> {
  const code = errorCode(cause instanceof CliError ? cause.cause : cause);
  const say = (advice: string) => new CliError(`${errorMessage(cause).replace(/\.$/, "")}. ${advice}`, { cause });
  if (code === "unauthenticated" && as === undefined) return say("Or name the caller with --as and --as-role");
  if (code !== "not-found" || app !== undefined) return cause;
  const { embeddedApp: name = "records" } = (await (await import("@sealane/node/embedded")).readFolder(folder)) ?? {};
  return name === "records" || name === LOG_APP
    ? cause
    : say(`Unless a program has it open, the application "${safeText(name)}" needs --app`);
}
