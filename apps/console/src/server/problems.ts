/** Turns an error into a sentence for the page that says what to do. */
import { CodedError, errorCode } from "@sealane/wire";

export const NO_RIGHT =
  "these credentials may not look into the service. Start the console with `--member-key` or `--member-pass`, " +
  "or let this user in with `inspect` in `defineApp`";

export type Explain = (error: unknown) => string;

export function problemOf(error: unknown, explain: Explain): string {
  const code = errorCode(error);
  if (code === "forbidden") return asSentence(NO_RIGHT);
  if (code !== "unauthenticated") return asSentence(explain(error));
  const advice = "Put a valid token, key or pass into its file, or start the console with other credentials.";
  return `The service refuses these credentials. ${asSentence(explain(error))} ${advice}`;
}

export function isRefusal(error: unknown): boolean {
  return errorCode(error) === "forbidden" || errorCode(error) === "unauthenticated";
}

export function asSentence(text: string): string {
  // An address stays as it is.
  return text.replace(/^(?!https?:)./, (first) => first.toUpperCase()).replace(/\.?$/, ".");
}

/**
 * `startConsole` throws `cannot-listen` and `bad-secret`. The page shows the others as the answer
 * to a query.
 */
export type ConsoleErrorCode =
  "cannot-listen" | "bad-secret" | "bad-question" | "wrong-answer" | "refused" | "old-node" | "stopped";

export class ConsoleError extends CodedError<ConsoleErrorCode> {
  override readonly name = "ConsoleError";
}
