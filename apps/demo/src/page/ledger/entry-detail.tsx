/** The selected entry: its contents, its bytes and its proof. */

import { bytes as bytesText, Segments, shortId } from "@sealane/console/ui";
import { type DecodedEntry, type Shown, type ShownMap, shownMaps } from "@sealane/ledger";
import { formatTxId } from "@sealane/wire";
import { exactNumber, parseJsonNumbers, writeJson } from "@sealane/wire/api";
import { nodeName } from "../../server/feed.js";
import { decryptCommands } from "../commands.js";
import { nodes } from "../store.js";
import { showCommands } from "../terminal.js";
import { Proof } from "./proof.js";
import type { ListedEntry } from "./read-entries.js";
import { opened, openPrivate, tab } from "./store.js";
import { StoredBytes } from "./stored-bytes.js";

const TABS = [
  { value: "contents", label: "Contents" },
  { value: "proof", label: "Bytes and proof" },
] as const;

export function EntryDetail({ listed }: { readonly listed: ListedEntry }) {
  const { entry, file, offset } = listed;
  return (
    <section class="entry-detail" aria-label={`Entry ${entry.seqno}`}>
      <header>
        <h3>
          Transaction <span class="mono">{formatTxId(entry)}</span>
        </h3>
        <Segments label="Show" choices={TABS} chosen={tab.value} onChoose={(value) => (tab.value = value)} />
      </header>
      <p class="hint">
        {bytesText(entry.bytes.length)} at offset {offset} of <span class="mono">{file}</span>
        {entry.signature !== undefined && <>, signed by {signer(entry.signature.node)}</>}
      </p>
      {tab.value === "contents" ? (
        <Contents listed={listed} />
      ) : (
        <>
          <StoredBytes entry={entry} />
          <Proof />
        </>
      )}
    </section>
  );
}

async function decrypt(entry: DecodedEntry): Promise<void> {
  showCommands((target) => decryptCommands(target, formatTxId(entry)));
  await openPrivate();
}

function Contents({ listed: { entry } }: { readonly listed: ListedEntry }) {
  return (
    <>
      <h4>Public part</h4>
      <p class="hint">Anyone who has the file can read this part. Nobody can change it unnoticed.</p>
      {entry.publicMaps.length === 0 ? (
        <p class="hint">This entry changes no public map.</p>
      ) : (
        <Maps maps={shownMaps(entry.publicMaps)} />
      )}
      <h4>Private part</h4>
      {entry.privateBytes === 0 ? (
        <p class="hint">This entry has no private part.</p>
      ) : (
        <>
          <p class="hint">
            {bytesText(entry.privateBytes)} encrypted with AES-256-GCM. Every node stores the same bytes:
          </p>
          <pre class="stored mono">{spacedHex(entry.bytes.subarray(entry.bytes.length - entry.privateBytes))}</pre>
          {opened.value === null ? (
            <>
              <button type="button" onClick={() => void decrypt(entry)}>
                Decrypt it as a trusted node does
              </button>
              <p class="hint">
                This takes the secret of the ledger. Only nodes have it, and members can recover it. So a client gets
                the public part alone.
              </p>
            </>
          ) : (
            <Maps maps={opened.value.maps} />
          )}
        </>
      )}
    </>
  );
}

function Maps({ maps }: { readonly maps: readonly ShownMap[] }) {
  return (
    <dl class="maps">
      {maps.map(({ name, writes, removes }) => (
        <div key={name}>
          <dt class="mono">{name}</dt>
          {writes.map(({ key, value }) => (
            <dd key={textOf(key)}>
              <span class="mono key">{textOf(key)}</span>
              <pre class="mono">{pretty(value)}</pre>
            </dd>
          ))}
          {removes.map((key) => (
            <dd key={textOf(key)}>
              <span class="mono key">{textOf(key)}</span> <span class="muted">removed</span>
            </dd>
          ))}
        </div>
      ))}
    </dl>
  );
}

const STORED_BYTES_SHOWN = 256;

function spacedHex(bytes: Uint8Array): string {
  const pairs = Array.from(bytes.subarray(0, STORED_BYTES_SHOWN), (byte) => byte.toString(16).padStart(2, "0"));
  return pairs.join(" ") + (bytes.length > STORED_BYTES_SHOWN ? " …" : "");
}

function textOf(bytes: Shown): string {
  if (typeof bytes === "string") return bytes;
  return /^(00)+$/.test(bytes.hex) ? "(the only key)" : bytes.hex;
}

/** Indents JSON. Returns other text as it is. */
function pretty(bytes: Shown): string {
  if (typeof bytes !== "string") return bytes.hex;
  try {
    // `JSON.stringify` would change long numbers. Such a value stays on one line.
    const value = JSON.parse(bytes);
    return writeJson(parseJsonNumbers(bytes, exactNumber)) === JSON.stringify(value)
      ? JSON.stringify(value, null, 2)
      : bytes;
  } catch {
    return bytes;
  }
}

function signer(id: string): string {
  const known = nodes.value.find((node) => node.id === id);
  return known === undefined ? shortId(id) : nodeName(known.index);
}
