/** `sealane put`: writes one record. */
import { formatTxId } from "@sealane/wire";
import type { Command } from "commander";
import { exactJson } from "../append/value.js";
import { EXIT_USAGE } from "../cli-error.js";
import type { Io } from "../io.js";
import { recordKey, txId } from "../values.js";
import { addCommand } from "./command.js";
import { withRecords } from "./records.js";
import { addUserOptions, type ServiceOptions } from "./service-options.js";

interface PutFlags extends ServiceOptions {
  readonly if?: string;
}

/** Shells remove the outer quotes, so people often lose those of JSON. */
const HINT = `Put it in single quotes, as in '"Vega"' or '{"name":"Vega"}'`;

export function addPut(program: Command, io: Io): void {
  const command = addCommand(program, "put", {
    summary: "write a record",
    description:
      "Write one record, and replace its earlier value. Prints the transaction id and the key when the record is committed.",
    example: `put ship-1 '{"name":"Vega"}' --service-cert service.pem`,
  })
    .argument("<key>", "the record's key", recordKey)
    .argument("<value>", "the value as JSON", (text) => exactJson(text, "the value", HINT, EXIT_USAGE))
    .option("--if <txid>", 'only if this transaction wrote the current value; "absent" only creates', condition)
    .option("--json", "print the answer as one JSON line");
  addUserOptions(command).action(async (key: string, value: unknown, flags: PutFlags) => {
    const answer = await withRecords(flags, (client) => client.put(key, value, { if: flags.if }));
    await io.printLine(flags.json === true ? JSON.stringify(answer) : `${answer.txId} ${key}`);
    if (answer.unchanged === true && flags.json !== true)
      io.warnLine(`sealane: nothing was written, because transaction ${answer.txId} has written this value already.`);
  });
}

function condition(text: string): string {
  return text === "absent" ? text : formatTxId(txId(text));
}
