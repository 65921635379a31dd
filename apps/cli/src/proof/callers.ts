/** Gets the users' records for `--callers`. */
import type { ExportPage, Proofs } from "@sealane/client/proofs";
import { errorCode } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { sentenceOf } from "../sentence.js";

export async function* callerPages(
  proofs: Proofs,
  ...asked: Parameters<Proofs["callers"]>
): AsyncGenerator<ExportPage> {
  try {
    yield* proofs.callers(...asked);
  } catch (error) {
    explainCallers(error);
  }
}

/** For `catch`. The node's own message does not say which flag has asked for the users. */
export function explainCallers(cause: unknown): never {
  if (errorCode(cause) !== "forbidden" && errorCode(cause) !== "unauthenticated") throw cause;
  const advice = "--callers reads the users of the service, which needs a user whom `inspect` and `browse` allow";
  throw new CliError(`${sentenceOf(cause)} ${advice}`, { cause });
}
