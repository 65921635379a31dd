/** The error that carries a verdict, so that `--json` can print it. */
import type { Invalid } from "@sealane/verify";
import { CliError } from "../cli-error.js";

/** The file is false, or does not meet a demand. */
export class Refusal extends CliError {
  readonly verdict: Invalid;
  constructor(message: string, verdict: Invalid) {
    super(message, { cause: verdict.error });
    this.verdict = verdict;
  }
}
