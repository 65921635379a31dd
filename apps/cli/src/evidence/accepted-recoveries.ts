/** The flag with which a reader, or the maker of a file, accepts a recovery. */
import { isRecoveryName } from "@sealane/wire/internal";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Io } from "../io.js";

export function acceptRecoveryOption(): Option {
  const what =
    "accept a recovery or restore that you know of, as TRANSACTION@TIME; the verdict still names it (repeatable)";
  return new Option("--accept-recovery <name>", what).argParser((text, earlier: string[] = []) => {
    const names = text.split(",");
    if (names.every(isRecoveryName)) return [...earlier, ...names];
    throw new InvalidArgumentError("Expected a transaction and its time, such as 4.7@2026-03-01T11:05:12.480Z.");
  });
}

/** Only the typed flag counts. A forgotten variable must not let a loss pass. */
export function acceptedRecoveriesOf(command: Command, io: Io): readonly string[] | undefined {
  const source = command.getOptionValueSource("acceptRecovery");
  if (source === "config") io.warnLine("sealane: SEALANE_ACCEPT_RECOVERY does not count. Type --accept-recovery.");
  if (source !== "cli") return undefined;
  return command.opts<{ acceptRecovery: string[] }>().acceptRecovery;
}
