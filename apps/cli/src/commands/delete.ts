/** `sealane delete`: removes one record. */
import { fieldsOf, formatTxId, type TxId } from "@sealane/wire";
import type { Command } from "commander";
import { CliError } from "../cli-error.js";
import type { Io } from "../io.js";
import { storedKey, txId } from "../values.js";
import { addCommand } from "./command.js";
import { withRecords } from "./records.js";
import { addUserOptions, type ServiceOptions } from "./service-options.js";

interface DeleteFlags extends ServiceOptions {
  readonly if?: TxId;
}

export function addDelete(program: Command, io: Io): void {
  const command = addCommand(program, "delete", {
    summary: "remove a record",
    description:
      "Remove one record. Prints the transaction id and the key when that is committed, and fails if there is no such record. Its earlier " +
      "values stay in the history and in backups.",
    example: "delete ship-1 --service-cert service.pem",
  })
    .argument("<key>", "the record's key", storedKey)
    .option("--if <txid>", "only if this transaction wrote the current value", txId)
    .option("--json", "print the answer as one JSON line");
  addUserOptions(command).action(async (key: string, flags: DeleteFlags) => {
    // Release 0.1.0 could store the keys "." and "..". A path keeps them only if escaped twice.
    const params = { key: /^\.\.?$/.test(key) ? "%2E".repeat(key.length) : key };
    const query = { if: flags.if && formatTxId(flags.if) };
    // `client.remove` does not say which transaction it was.
    const answer = fieldsOf(
      await withRecords(flags, (client) => client.call("DELETE /records/:key", { params, query })),
    );
    if (answer.removed === false) throw new CliError(`no record has the key ${key}, so nothing was removed`);
    await io.printLine(flags.json === true ? JSON.stringify(answer) : `${answer.txId} ${key}`);
  });
}
