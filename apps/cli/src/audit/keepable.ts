/** The reasons that `sealane audit erase --keep` takes. The help needs them without the library. */
import type { EraseOptions } from "@sealane/audit";
import { InvalidArgumentError } from "commander";

/** As the keys of a record, they fail to compile if one is wrong or missing. */
export const KEEPABLE: readonly string[] = Object.keys({
  disputed: true,
  unreadable: true,
  "other-key": true,
  "hidden-key": true,
  "shared-key": true,
  "other-value": true,
  "new-key": true,
  referred: true,
  undeleted: true,
  "lost-link": true,
} satisfies Record<NonNullable<EraseOptions["keep"]>[number], true>);

export function keepable(text: string): string {
  if (KEEPABLE.includes(text)) return text;
  throw new InvalidArgumentError(`Expected one of ${KEEPABLE.join(", ")}.`);
}
