/** Saves a proof or a report, and says what it shows. */
import type { Answers, Download, Evidence, Fields } from "../../views.js";
import { type Loaded, useAction } from "../ask.js";
import { Problem } from "../parts.js";
import { Words } from "../words.js";

/** The browser has begun to save the file by then. */
const KEPT_MS = 60_000;

export function useEvidence(name: "proof" | "audit") {
  const { run, isBusy = false, ...loaded } = useAction(name);
  const save = (fields: Fields): void => void run(fields).then((evidence) => evidence && download(evidence));
  return { ...loaded, isBusy, save };
}

export function EvidenceView({
  of: { answer, problem },
}: {
  readonly of: Loaded<Answers["kept"] & Partial<Evidence>>;
}) {
  return (
    <>
      <Problem text={problem} />
      <div role="status">
        {answer !== undefined && (
          <div class="card evidence">
            <p>
              <Tag {...answer} />
              <strong>{answer.title}</strong>
            </p>
            <dl class="fields">
              {answer.fields.map(({ label, text }) => (
                <div key={label}>
                  <dt>{label}</dt>
                  <dd>
                    <bdi>
                      <Words text={text} />
                    </bdi>
                  </dd>
                </div>
              ))}
            </dl>
            {answer.parts.map(({ isLimit, text }) => (
              <p key={text} class={isLimit ? "limit" : "holds"}>
                <Words text={text} />
              </p>
            ))}
            {answer.fileName !== undefined && (
              <p class="muted">
                Anyone with the service certificate can check the download:{" "}
                <code>
                  <Words text={`sealane verify ${answer.fileName}`} />
                </code>
              </p>
            )}
          </div>
        )}
      </div>
    </>
  );
}

/** Green says that the ledger has every part. The operators' word alone is not enough for that. */
function Tag({ isWhole, level }: Answers["kept"]) {
  if (!isWhole) return <span class="tag warn">Verified, with limits</span>;
  if (level === "recorded" || level === "witnessed") return <span class="tag good">Verified</span>;
  return <span class="tag warn">Verified, on the operators' word</span>;
}

export function download({ fileName, content }: Download): void {
  const link = document.createElement("a");
  // With its real type, a report could run as a part of this site.
  link.href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  link.download = fileName;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEPT_MS);
}
