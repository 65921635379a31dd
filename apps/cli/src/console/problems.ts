/** Turns an error into a sentence for the page that says what to do. */
import { errorCode } from "../cli-error.js";
import { sentenceOf } from "../sentence.js";

export const NO_RIGHT =
  "these credentials may not look into the service. Start the console with `--member-key` or `--member-pass`, " +
  "or let this user in with `inspect` in `defineApp`";

export function problemOf(error: unknown): string {
  const code = errorCode(error);
  if (code === "forbidden") return asSentence(NO_RIGHT);
  if (code !== "unauthenticated") return asSentence(sentenceOf(error));
  const advice = "Put a valid token, key or pass into its file, or start the console with other credentials.";
  return `The service refuses these credentials. ${asSentence(sentenceOf(error))} ${advice}`;
}

export function asSentence(text: string): string {
  // An address stays as it is.
  return text.replace(/^(?!https?:)./, (first) => first.toUpperCase()).replace(/\.?$/, ".");
}
