import { AttestationError } from "../src/index.js";

/** Returns the code of the refusal, or "accepted". Other errors fail the test. */
export function outcome(run: () => unknown): string {
  try {
    run();
    return "accepted";
  } catch (error) {
    if (error instanceof AttestationError) return error.code;
    throw error;
  }
}
