/** What both pages need to take a reader's policy, and to say why a file was refused. */
import { decodeText, InputError } from "@sealane/crypto/input";
import { type Invalid, parsePolicy, ReceiptError, type VerifyOptions, WitnessError } from "@sealane/verify";
import { visibleText } from "@sealane/verify/parts";

/** A page has no network. So the log of a file without a checkpoint cannot be read. */
const NO_CHECKPOINT = "this file has no checkpoint, so your policy cannot be checked here";

/** @throws {ReceiptError} `cannot-check` if the policy is invalid. */
export function witnessesOf(policy: Uint8Array | string | undefined): VerifyOptions["witnesses"] {
  try {
    return policy === undefined ? undefined : { policy: parsePolicy(decodeText(policy)) };
  } catch (error) {
    if (!(error instanceof WitnessError || error instanceof InputError)) throw error;
    throw new ReceiptError("cannot-check", `your policy is invalid: ${error.message}`);
  }
}

/** The verifier's words for a missing checkpoint name an option that a reader does not have. */
export function reasonOf({ error, kind }: Invalid, kinds: VerifyOptions["kinds"], hasPolicy: boolean): string {
  const isLogMissing = hasPolicy && error.code === "cannot-check" && kind !== undefined && kinds?.includes(kind);
  return isLogMissing ? `${NO_CHECKPOINT}. Ask for a file with the signatures of the witnesses` : error.message;
}

/** Makes a sentence of a reason, and marks its hidden characters. */
export function sentenceOf(reason: string): string {
  return `${visibleText(reason).replace(/^./, (first) => first.toUpperCase())}.`;
}
