/** The reasons that `sealane audit erase --keep` takes. The help needs them without the library. */
import type { EraseOptions } from "@sealane/audit";
import { InvalidArgumentError } from "commander";

export const KEEPABLE: readonly string[] = [
  "disputed",
  "unreadable",
  "other-key",
  "hidden-key",
  "shared-key",
  "other-value",
  "new-key",
  "referred",
] satisfies EraseOptions["keep"];

export function keepable(text: string): string {
  if (KEEPABLE.includes(text)) return text;
  throw new InvalidArgumentError(`Expected one of ${KEEPABLE.join(", ")}.`);
}
