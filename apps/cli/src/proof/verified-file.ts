/** Writes a report that takes its name only after the verifier has accepted all of it. */

import { isOwnViewer } from "@sealane/receipt/audit";
import type { Valid } from "@sealane/verify";
import { checkFile } from "../evidence/check.js";
import { openEvidence } from "../evidence/evidence-file.js";
import type { Input } from "../inputs.js";
import { type NewFile, writeNewFile } from "./new-file.js";

/** @throws {Refusal} if the new file is not valid. An old file of that name then stays. */
export async function writeVerifiedFile(
  target: NewFile,
  parts: AsyncIterable<string>,
  { serviceCert, signal }: { readonly serviceCert: Input; readonly signal?: AbortSignal },
): Promise<Valid> {
  let verdict: Valid | undefined;
  await writeNewFile(target, parts, async (draft) => {
    const file = await openEvidence(draft, "the report");
    ({ verdict } = await checkFile(file, { serviceCert }, { isKnownViewer: isOwnViewer }));
    signal?.throwIfAborted();
  });
  if (verdict === undefined) throw new TypeError("a draft is checked before it takes the name");
  return verdict;
}
