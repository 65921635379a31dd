/** The flag that names the log of one tenant. */
import type { RecordsClient } from "@sealane/client";
import { Option } from "commander";
import { scopeText } from "../values.js";

export function logOption(): Option {
  return new Option("--log <name>", "only the log with this name, as your program gives it to `ledger.log`")
    .argParser(scopeText)
    .conflicts(["prefix", "endpoint", "map"]);
}

/** @returns the handle of the named log, or else the client. */
export function logIn(client: RecordsClient, name: string | undefined): Pick<RecordsClient, "events" | "report"> {
  if (name === undefined) return client;
  if (client.log === undefined) throw new TypeError("each client of `connect` and `open` has logs");
  return client.log(name);
}
