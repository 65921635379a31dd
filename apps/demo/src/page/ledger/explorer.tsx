/** The ledger explorer: a list of one node's entries, and the selected entry. */

import { useSignal } from "@preact/signals";
import { Segments, whole } from "@sealane/console/ui";
import { formatTxId } from "@sealane/wire";
import { useEffect, useRef } from "preact/hooks";
import { nodeName } from "../../server/feed.js";
import { nodes } from "../store.js";
import { aboutEntry, kindOf } from "./describe.js";
import { EntryDetail } from "./entry-detail.js";
import type { ListedEntry } from "./read-entries.js";
import {
  chooseNode,
  committedSeqno,
  firstListed,
  following,
  jumpTo,
  lastListed,
  lastSeqno,
  listed,
  node,
  PAGE_ENTRIES,
  select,
  selected,
  showFrom,
  showNewest,
  startFollowing,
  trouble,
} from "./store.js";

const KIND_NAMES = { signature: "Signature", service: "Service", application: "Write" } as const;

export function Explorer() {
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => (list.current === null ? undefined : startFollowing(list.current)), []);
  return (
    <>
      <p class="lead">
        The files of {nodeName(node.value)}: {whole(lastSeqno.value)} entries, {whole(committedSeqno.value)} committed.
        Open one, change a byte, and see whether its proof still holds. Only your browser's copy changes.
      </p>
      <Toolbar />
      {trouble.value !== null && (
        <p class="fault" role="alert">
          {trouble.value}
        </p>
      )}
      <div class="ledger-parts" ref={list}>
        <EntryList />
        {selected.value === null ? (
          <p class="hint">Select an entry to see its contents and its proof.</p>
        ) : (
          <EntryDetail key={selected.value.entry.seqno} listed={selected.value} />
        )}
      </div>
    </>
  );
}

function Toolbar() {
  const target = useSignal("");
  const jump = (event: SubmitEvent) => {
    event.preventDefault();
    // Also accepts a transaction id. Its view does not matter.
    const seqno = Number(target.value.trim().split(".").at(-1));
    if (Number.isSafeInteger(seqno) && seqno > 0) void jumpTo(seqno);
    else trouble.value = "Type a whole number from 1, or a transaction id such as 2.17.";
  };
  return (
    <div class="ledger-bar">
      <Segments
        label="Ledger of"
        choices={nodes.value.map(({ index }) => ({ value: index, label: nodeName(index) }))}
        chosen={node.value}
        onChoose={chooseNode}
      />
      <div class="buttons">
        <button
          type="button"
          disabled={firstListed.value <= 1}
          onClick={() => void showFrom(firstListed.value - PAGE_ENTRIES)}
        >
          ‹ Older
        </button>
        <button
          type="button"
          disabled={lastListed.value >= lastSeqno.value}
          onClick={() => void showFrom(Math.min(firstListed.value + PAGE_ENTRIES, lastSeqno.value - PAGE_ENTRIES + 1))}
        >
          Newer ›
        </button>
        <button type="button" aria-pressed={following.value} onClick={() => void showNewest()}>
          {following.value ? "Following the newest" : "Newest"}
        </button>
      </div>
      <form class="jump" onSubmit={jump}>
        <label>
          Go to{" "}
          <input
            class="mono"
            name="seqno"
            value={target.value}
            placeholder="seqno"
            inputMode="decimal"
            autocomplete="off"
            onInput={(event) => (target.value = event.currentTarget.value)}
          />
        </label>
        <button type="submit">Go</button>
      </form>
    </div>
  );
}

function EntryList() {
  return (
    <ol class="entries" aria-label="Entries">
      {listed.value.map((one) => (
        <Row key={one.entry.seqno} one={one} />
      ))}
    </ol>
  );
}

function Row({ one }: { readonly one: ListedEntry }) {
  const { entry } = one;
  const kind = kindOf(entry);
  const isCommitted = entry.seqno <= committedSeqno.value;
  return (
    <li>
      <button
        type="button"
        class={`entry ${kind}`}
        aria-pressed={selected.value?.entry.seqno === entry.seqno}
        onClick={() => select(one)}
      >
        <span class="mono">{formatTxId(entry)}</span>
        <span class={`tag ${kind}`}>{KIND_NAMES[kind]}</span>
        <span class="about">{aboutEntry(entry)}</span>
        <span class="status">{isCommitted ? "" : "Pending"}</span>
      </button>
    </li>
  );
}
