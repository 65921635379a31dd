/** The flag with which a reader, or the maker of a file, accepts a recovery. */
import { formatTxId, parseTxId, type TxId } from "@sealane/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Io } from "../io.js";

export function acceptRecoveryOption(): Option {
  const what = "accept a recovery or restore that you know of, such as 3.17; the verdict still names it (repeatable)";
  return new Option("--accept-recovery <transaction>", what).argParser((text, earlier: string[] = []) => {
    try {
      return [...earlier, ...text.split(",").map((each) => formatTxId(parseTxId(each)))];
    } catch {
      throw new InvalidArgumentError("Expected the transaction that the verdict names, such as 3.17.");
    }
  });
}

/** Only the typed flag counts. A forgotten variable must not let a loss pass. */
export function acceptedRecoveriesOf(command: Command, io: Io): readonly string[] | undefined {
  const source = command.getOptionValueSource("acceptRecovery");
  if (source === "config") io.warnLine("sealane: SEALANE_ACCEPT_RECOVERY does not count. Type --accept-recovery.");
  if (source !== "cli") return undefined;
  return command.opts<{ acceptRecovery: string[] }>().acceptRecovery;
}

/** @returns undefined if all recoveries of the file are accepted. */
export function lostInRecovery(
  { recoveries = [] }: { readonly recoveries?: readonly { readonly txId: TxId }[] | undefined },
  accepted: readonly string[] = [],
): string | undefined {
  const open = recoveries.map(({ txId }) => formatTxId(txId)).filter((id) => !accepted.includes(id));
  if (open.length === 0) return undefined;
  const advice = `A reader who knows of it gives \`sealane verify\` the flag --accept-recovery ${open.join(",")}`;
  return `a recovery or a restore may have lost changes of this time. Look for them in other records. ${advice}`;
}
