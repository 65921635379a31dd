/** `sealane get`: reads one record. */
import { safeText } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import type { Command } from "commander";
import type { Io } from "../io.js";
import { storedKey } from "../values.js";
import { addUserOptions, type ServiceOptions, withService } from "./service-options.js";

interface GetOptions extends ServiceOptions {
  readonly serializable?: boolean;
  readonly json?: boolean;
}

export function addGet(program: Command, io: Io): void {
  const command = program
    .command("get")
    .summary("read a record")
    .description("Read one record and print its value as JSON.")
    .argument("<key>", "the record's key", storedKey)
    .option("--serializable", "read from one node, even without a quorum; the value may be outdated")
    .option("--json", "print key, value and transaction id as one JSON line");
  addUserOptions(command)
    .addHelpText("after", "\nExample:\n  $ sealane get ship-1 --service-cert service.pem")
    .action(async (key: string, options: GetOptions) => {
      const consistency = options.serializable === true ? "serializable" : "linearizable";
      const record = await withService(options, (client) => client.get(key, { consistency }));
      await io.printLine(safeText(writeJson(options.json === true ? record : record.value)));
    });
}
