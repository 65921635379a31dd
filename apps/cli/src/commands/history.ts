/** `sealane history`: asks a service for committed changes. */
import type { RangeOptions } from "@sealane/client";
import type { TimedChange } from "@sealane/client/proofs";
import { errorCode, formatTxId, safeText, type TxId } from "@sealane/wire";
import { parsePosition, writeJson } from "@sealane/wire/api";
import { type Command, InvalidArgumentError, Option } from "commander";
import { CliError, usageError } from "../cli-error.js";
import { changeLine } from "../history/change-line.js";
import type { Io } from "../io.js";
import { addLedgerOptions, ledgerFlagsOf } from "../proof/ledger-options.js";
import { sentenceOf } from "../sentence.js";
import { txId, wholeNumber } from "../values.js";
import { addCommand } from "./command.js";
import { withRecords } from "./records.js";
import { addServiceOptions, addUserOptions, type ServiceOptions, withService } from "./service-options.js";
import { addSubject, type SubjectFlags, subjectOf, subjectText, withProofs } from "./subject.js";

interface RangeFlags extends ServiceOptions {
  readonly from?: number;
  readonly after?: string;
  readonly positions?: boolean;
  readonly to?: number;
  readonly newestFirst?: boolean;
  readonly serializable?: boolean;
  readonly watch?: boolean;
  readonly limit?: number;
}

/** The most items that a service returns at once. */
const PAGE_ITEMS_MAX = 1_000;
const seqno = wholeNumber(1, Number.MAX_SAFE_INTEGER);

/** A history does not follow a key through a migration of its codec. */
const OTHER_FORM = "Write it as `sealane list` shows it. For a time before a migration, use `sealane proof get --at`";

export function addHistory(program: Command, io: Io): void {
  const history = addCommand(program, "history", {
    summary: "show earlier values of a record, or earlier transactions",
    description:
      "Show the earlier values of a record, or earlier transactions. The node could send false data. To prove a value, use `sealane " +
      "proof get`. To check the whole ledger, use `sealane ledger verify`.",
    example: "history ship-1 --service-cert service.pem",
  });

  const key = addCommand(history, "key", {
    isDefault: true,
    summary: "print the changes of a record",
    description:
      "Print every committed change of one record: the transaction and the value as JSON. With --ledger it needs no service, and verifies the whole ledger first.",
    example: [
      "history key ship-1 --newest-first --limit 3 --service-cert service.pem",
      "history key ship-1 --ledger ./backup --secrets secrets.json --service-cert service.pem",
    ],
  });
  addLedgerOptions(addUserOptions(addRangeOptions(addSubject(key))))
    .option("--times", "also print the time and the caller of each change (default: in a terminal)")
    .action(
      async (
        key: string | undefined,
        flags: RangeFlags & SubjectFlags & { readonly times?: boolean },
        command: Command,
      ) => {
        const ledger = ledgerFlagsOf(command);
        if (ledger !== undefined && (flags.watch ?? flags.serializable) === true)
          throw usageError("--watch and --serializable are for a node, and do not go with --ledger");
        const subject = subjectOf(key, flags);
        const range = rangeOf(io, flags);
        // Scripts rely on the columns that they have always got.
        const hasTimes = flags.times ?? io.stdoutIsTerminal;
        const isStored = flags.map !== undefined && ledger === undefined;
        const stored = isStored ? await import("../history/stored-change.js") : undefined;
        const print = (changes: AsyncIterable<TimedChange>) =>
          printEach(io, changes, flags, (sent) => {
            const change = stored?.decodedChange(sent) ?? sent;
            const shown = ledger === undefined || hasTimes ? change : { ...change, time: undefined };
            return io.printLine(safeText(flags.json === true ? writeJson(shown) : changeLine(change, hasTimes)));
          });
        const read = async (): Promise<number> => {
          if (typeof subject !== "string" || (ledger === undefined && hasTimes))
            return withProofs(flags, (proofs) => print(proofs.history(subject, range)));
          if (ledger === undefined) return withRecords(flags, (client) => print(client.history(subject, range)));
          const { changesFromLedger } = await import("../history/from-ledger.js");
          return print(changesFromLedger(io, ledger, subject, range));
        };
        if ((await read()) > 0) return;
        const what = subjectText(subject);
        const isRange = (flags.from ?? flags.after ?? flags.to) !== undefined;
        if (isStored && flags.map !== "records") {
          const why = `nothing is found for ${what}, as today's codec reads it. ${OTHER_FORM}`;
          if (!isRange) throw new CliError(why);
          if (flags.after === undefined) io.warnLine(safeText(`sealane: ${why}.`));
        }
        if (isRange) return;
        throw new CliError(
          ledger === undefined ? `no record ever had ${what}` : `this ledger has no change of ${what}`,
        );
      },
    );

  const entry = addCommand(history, "entry", {
    summary: "print one transaction",
    description: "Print one transaction. If it is not committed yet, the command waits until it is.",
    example: "history entry 2.17 --service-cert service.pem",
  })
    .argument("<txid>", "the transaction, such as 2.17", txId)
    .option("--json", "print it as one JSON line");
  addServiceOptions(entry).action(async (transaction: TxId, flags: ServiceOptions) => {
    const { printEntry } = await import("../history/print-entry.js");
    const { requireKnown } = await import("../history/require-known.js");
    const id = formatTxId(transaction);
    await withService(flags, async (client) => {
      await requireKnown(client, id);
      await printEntry(io, await client.entry(id), flags.json === true);
    });
  });

  const entries = addCommand(history, "entries", {
    summary: "print a range of transactions",
    description:
      "Print a range of committed transactions: their public maps, and the private maps that the application shows to clients. Without a service, use `sealane ledger show`.",
    example: "history entries --from 10 --to 12 --service-cert service.pem",
  });
  addServiceOptions(addRangeOptions(entries)).action(async (flags: RangeFlags) => {
    const range = rangeOf(io, flags);
    const { printEntry } = await import("../history/print-entry.js");
    await withService(flags, (client) =>
      printEach(io, client.entries(range), flags, (entry) => printEntry(io, entry, flags.json === true)),
    );
  });
}

function addRangeOptions(command: Command): Command {
  return command
    .option("--from <seqno>", "the first entry (default: 1)", seqno)
    .addOption(
      new Option("--after <cursor>", "continue after a cursor or transaction; it fails if a restore has lost that")
        .argParser(position)
        .conflicts("from"),
    )
    .option("--positions", "print a cursor for --after with each line; unlike a transaction id, it notices a restore")
    .option("--to <seqno>", "the last entry; the command waits for it (default: the last committed one)", seqno)
    .option("--newest-first", "start with the newest")
    .option("--serializable", "ask one node, even without a quorum; the newest changes may be missing")
    .addOption(
      new Option("--watch", "continue with new changes until you stop the command").conflicts(["to", "newestFirst"]),
    )
    .option("--limit <n>", "stop after this many", wholeNumber(1, Number.MAX_SAFE_INTEGER))
    .option("--json", "print each one as a JSON line");
}

function position(text: string): string {
  try {
    parsePosition(text);
    return text;
  } catch {
    throw new InvalidArgumentError("Expected a cursor that --positions has printed, or a transaction such as 2.17.");
  }
}

function rangeOf(io: Io, flags: RangeFlags): RangeOptions {
  const { from, after, to, newestFirst, serializable, watch, limit = PAGE_ITEMS_MAX } = flags;
  if (from !== undefined && to !== undefined && from > to)
    throw usageError(`--from ${from} is greater than --to ${to}`);
  if (after !== undefined && to !== undefined && parsePosition(after).txId.seqno >= to)
    throw usageError(`--after ${after} is not before --to ${to}`);
  const consistency = serializable === true ? "serializable" : "linearizable";
  const onRecovery = (txId: string): void => {
    const risk = `If you have ${from} from before that, this skips changes`;
    const advice = "Give --after the last transaction that you have read, and the service checks it";
    if (to === undefined)
      io.warnLine(`sealane: the service was restored or recovered after ${txId}. ${risk}. ${advice}.`);
  };
  const pageSize = Math.min(limit, PAGE_ITEMS_MAX);
  return { from, after, to, newestFirst, consistency, watch, pageSize, positions: true, onRecovery };
}

/**
 * Prints items until there are `limit` of them, or until nobody reads the output.
 * @returns how many items there were.
 */
async function printEach<T extends { readonly position?: string }>(
  io: Io,
  items: AsyncIterable<T>,
  { limit = Number.POSITIVE_INFINITY, positions, watch }: RangeFlags,
  print: (item: T) => Promise<boolean>,
): Promise<number> {
  let count = 0;
  let last: string | undefined;
  try {
    for await (const item of items) {
      count += 1;
      if (!(await print(positions === true ? item : { ...item, position: undefined })) || count >= limit) break;
      last = item.position;
    }
  } catch (cause) {
    if (errorCode(cause) === "conflict")
      throw new CliError(`${sentenceOf(cause)} The flag for a cursor is --after`, { cause });
    if (watch === true && last !== undefined) io.warnLine(`sealane: to continue this watch, give --after ${last}`);
    throw cause;
  }
  return count;
}
