/** What an auditor gets: the proof of one write, and a file with all changes. */
import { signal } from "@preact/signals";
import { h } from "preact";
import type { ProofView, WriteView } from "../server/feed.js";
import { auditorCommands } from "./commands.js";
import { lastCommitted, writeRecord } from "./record.js";
import { ask } from "./store.js";
import { showCommands } from "./terminal.js";

const shown = signal<ProofView | null>(null);

/**
 * @param write - By default the newest one.
 * @returns whether the proof is shown. If not, `trouble` says why.
 */
export async function showProof(write?: WriteView): Promise<boolean> {
  const { key, txId } = write ?? lastCommitted.value ?? (await writeRecord()) ?? {};
  if (key === undefined || typeof txId !== "string") return false;
  showCommands((target) => auditorCommands(target, key, txId));
  const [view] = await Promise.all([
    ask<ProofView>(`/api/proofs/${txId}?key=${encodeURIComponent(key)}`),
    import("@sealane/receipt"),
  ]);
  shown.value = view ?? null;
  return view !== undefined;
}

export function Auditor() {
  const proof = shown.value;
  const link = `/receipt.html#${proof?.link}`;
  return (
    <section id="auditor" aria-labelledby="auditor-title">
      <h2 id="auditor-title">What your auditor gets</h2>
      <p class="lead">
        A proof shows what was written, by whom and when, and no other record. This browser checks it. This page writes
        as the user ada. The report below the proof has all changes.
      </p>
      <div class="bar">
        <button type="button" onClick={() => void showProof()}>
          Prove the last write
        </button>
        <a href="/audit.html">Download all changes as one report</a>
      </div>
      {proof !== null && (
        <div class="shown-proof" role="status">
          {h("sealane-receipt", { service: proof.serviceCertificate, src: link })}
          <a href={link} target="_blank" rel="noreferrer">
            This proof as a link
          </a>
          <iframe
            key={proof.link}
            title="The auditor's report"
            src="/audit.html?inline"
            sandbox="allow-scripts allow-downloads allow-modals"
          />
        </div>
      )}
    </section>
  );
}
