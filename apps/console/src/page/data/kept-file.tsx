/** Checks a proof or a report that somebody has kept, also one of a former key. */
import { useState } from "preact/hooks";
import { useAction } from "../ask.js";
import { Field } from "../parts.js";
import { EvidenceView } from "./evidence.js";

const FILE_MIB_MAX = 64;
const TOO_LARGE = `This file has over ${FILE_MIB_MAX} MiB. Check it with \`sealane verify --with\`.`;
const UNREADABLE = "The browser cannot read this file. Choose it again.";

export function KeptFile() {
  const { run, isBusy = false, ...loaded } = useAction("kept");
  const [problem, setProblem] = useState<string>();
  const check = (file: File | undefined): void => {
    if (file === undefined) return;
    setProblem(file.size > FILE_MIB_MAX * 1024 * 1024 ? TOO_LARGE : undefined);
    if (file.size > FILE_MIB_MAX * 1024 * 1024) return;
    const reader = new FileReader();
    reader.onload = () => void run({ file: String(reader.result).replace(/^[^,]*,?/, "") });
    reader.onerror = () => setProblem(UNREADABLE);
    reader.readAsDataURL(file);
  };
  return (
    <details>
      <summary class="caption">Check a kept file</summary>
      <Field label={isBusy ? "Verifying…" : "A proof or a report of any age"}>
        <input type="file" disabled={isBusy} onChange={(event) => check(event.currentTarget.files?.[0])} />
      </Field>
      <EvidenceView of={problem === undefined ? loaded : { problem }} />
    </details>
  );
}
