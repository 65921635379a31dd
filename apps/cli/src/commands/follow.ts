/**
 * `sealane follow`: delivers each change of a service to a table of PostgreSQL, or to a webhook.
 */

import { errorCode } from "@sealane/wire";
import { type Command, Option } from "commander";
import { CliError, usageError } from "../cli-error.js";
import { type Io, untilStopped } from "../io.js";
import { Repeats } from "../repeats.js";
import { sentenceOf } from "../sentence.js";
import { prefixIn, scopeText } from "../values.js";
import { addCommand } from "./command.js";
import { type DatabaseFlags, databaseOption } from "./database-options.js";
import { logOption } from "./log-option.js";
import { addServiceOptions, type ServiceOptions, withService } from "./service-options.js";
import { endpointPath } from "./subject.js";

interface FollowFlags extends ServiceOptions, DatabaseFlags {
  readonly table?: string;
  readonly webhook?: string;
  readonly webhookSecret?: string;
  readonly cursor?: string;
  readonly endpoint?: string;
  readonly log?: string;
  readonly prefix?: string;
  readonly after?: string;
  readonly once?: boolean;
}

export function addFollow(program: Command, io: Io): void {
  const command = addCommand(program, "follow", {
    summary: "copy each change to PostgreSQL or a webhook",
    description:
      "Deliver each committed change in order, until you stop it. A table gets each change exactly once, and a webhook at least once. " +
      "A new run continues where the last one ended.",
    example: [
      "follow --table changes --database postgresql://localhost/shop --service-cert service.pem",
      "follow --webhook https://example.com/hook --webhook-secret hook.key --cursor hook.cursor \\\n      --service-cert service.pem",
    ],
  })
    .addOption(
      new Option("--table <name>", "the table to fill; it is created if it is missing").conflicts([
        "webhook",
        "webhookSecret",
        "cursor",
      ]),
    )
    .addOption(databaseOption())
    .option("--webhook <url>", "the address to post each transaction to")
    .option("--webhook-secret <file>", "with --webhook: a file with whsec_ and the base64 of 24 to 64 random bytes")
    .option("--cursor <file>", "with --webhook: where to remember what was delivered")
    .option("--endpoint <path>", "a changes endpoint of your application (default: the records)", endpointPath)
    .addOption(logOption())
    .option("--prefix <text>", "only the keys that begin with this text", scopeText)
    .option("--after <cursor>", "on the first run: begin after this cursor (the field position) or transaction")
    .option("--once", "stop after the changes that are committed now");
  addServiceOptions(command).action((flags: FollowFlags) => follow(io, flags));
}

async function follow(io: Io, flags: FollowFlags): Promise<void> {
  const { table, webhook, webhookSecret, cursor, endpoint, after, once = false } = flags;
  const hook = webhook !== undefined &&
    webhookSecret !== undefined &&
    cursor !== undefined && { url: webhook, cursor, secret: webhookSecret };
  if (table === undefined && !hook) throw usageError("give --table, or --webhook with --webhook-secret and --cursor");
  const { DeliveryError, followToTable, followToWebhook } = await import("@sealane/client/follow");
  const { readText } = await import("../inputs.js");
  const repeats = new Repeats(io);
  const explained = (cause: unknown) =>
    cause instanceof DeliveryError ? new CliError(cause.message, { cause }) : cause;
  await untilStopped(io, (_, signal) =>
    withService({ ...flags, watch: !once }, async (client, { pem }) => {
      const onRetry = (error: unknown) => repeats.warn(`${sentenceOf(explained(error))} The follower tries again.`);
      const patience = once && { watch: false, retryForMs: flags.timeout };
      const scope = flags.log === undefined ? prefixIn(flags) : { log: flags.log };
      const options = { serviceCertificate: pem, endpoint, ...scope, after, signal, onRetry, ...patience };
      if (hook) {
        const secret = (await readText(hook.secret, "the secret of the webhook")).trim().split(/\s+/);
        await followToWebhook(client, { ...options, ...hook, secret });
      } else {
        const { withDatabase } = await import("../database.js");
        await withDatabase(io, { ...flags, stopping: signal }, (database) =>
          followToTable(client, { ...options, database, table: table ?? "" }),
        );
      }
      if (once && signal.aborted) throw new CliError("the follower was stopped before it had all changes");
    }),
  ).catch((cause: unknown) => {
    if (errorCode(cause) === "not-found" && endpoint === undefined)
      throw new CliError("this service has no records. Name a changes endpoint of its application with --endpoint", {
        cause,
      });
    throw explained(cause);
  });
}
