/** The reasons for which a link ends. */
import { errorCode } from "@sealane/wire";
import { ConnectionError, interrupted } from "./errors.js";
import { explain } from "./peer.js";

/** @param advice - More sentences, each after a space. */
export function refusalOf(reason: string, advice = ""): ConnectionError {
  if (reason === "busy") return new ConnectionError("busy", "The listener has too many connections. Try again later.");
  if (reason === "version") {
    return new ConnectionError("incompatible", "The two programs speak different versions. Update the older one.");
  }
  return new ConnectionError(
    "refused",
    `The other program refuses this one's certificate: ${explain(reason)}.${advice}`,
  );
}

export function notPostQuantum(): ConnectionError {
  const what = "The other program has no post-quantum key exchange.";
  return new ConnectionError("incompatible", `${what} Update it to Sealane 0.5.0 or later.`);
}

export function changedBytes(): ConnectionError {
  return interrupted("bytes were changed on the way");
}

export function otherProtocol(): ConnectionError {
  return new ConnectionError("incompatible", "The other end speaks another protocol. Check the host and the port.");
}

/** A name with several addresses has an error for each. */
export function codeOf(cause: unknown): string {
  return String(errorCode(cause instanceof AggregateError ? cause.errors[0] : cause));
}
