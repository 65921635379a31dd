/** The list of everything that the nodes report, for people who want all details. */

import { useSignal } from "@preact/signals";
import { bytes, whole } from "@sealane/console/ui";
import { type ExchangeRow, nodeName } from "../server/feed.js";
import { preciseClock } from "./format.js";
import { leftOut, rows } from "./store.js";

/** More rows would slow the page down on a busy cluster. */
const SHOWN_MAX = 100;
const GROUP_NAMES: Readonly<Record<ExchangeRow["group"], string>> = {
  joining: "Joining",
  exchange: "Key exchange",
  header: "Header",
  forwarded: "Forwarded",
  rejected: "Refused",
  channel: "Channel",
  role: "Role",
  repair: "Repair",
};

export function Traffic() {
  const isOpen = useSignal(false);
  return (
    <section id="messages" aria-labelledby="messages-title">
      <h2 id="messages-title">Everything that happened</h2>
      <details onToggle={(event) => (isOpen.value = event.currentTarget.open)}>
        <summary>Events of all nodes, the newest first</summary>
        {isOpen.value && <Rows />}
      </details>
    </section>
  );
}

function Rows() {
  return (
    <>
      <p class="hint">
        Heartbeats are left out{leftOut.value > 0 && `, and ${whole(leftOut.value)} messages while the nodes were busy`}
        .
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard */}
      <section class="scroll" tabIndex={0} aria-label="Events">
        <table>
          <tbody>
            {rows.value.slice(0, SHOWN_MAX).map((row) => (
              <tr key={row.number} class={row.group}>
                <td class="mono">{preciseClock(row.atMs)}</td>
                <td>{about(row)}</td>
                <td>{GROUP_NAMES[row.group]}</td>
                <td>
                  {row.what} <span class="hint">{row.detail}</span>
                </td>
                <td class="number">{bytes(row.bytes)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </>
  );
}

function about({ node, peer, direction }: ExchangeRow): string {
  if (peer === null || direction === "local") return nodeName(node);
  return direction === "sent" ? `${nodeName(node)} to ${peer}` : `${nodeName(node)} from ${peer}`;
}
