/** The demo's error class, and the text of any error. */
import { errorMessage } from "@sealane/wire";

/** An error that the user can fix. The message is one sentence without a full stop. */
export class DemoError extends Error {
  override readonly name = "DemoError";
}

/** The message of any thrown value, on one line. */
export function sentence(thrown: unknown): string {
  const oneLine = errorMessage(thrown).replace(/\s*\n\s*/g, " ");
  return oneLine.trim() || "an error without a message";
}
