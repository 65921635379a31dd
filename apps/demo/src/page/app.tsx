/** The whole page. */

import { signal } from "@preact/signals";
import { Themes } from "@sealane/console/ui";
import type { ComponentType } from "preact";
import { Answers } from "./answers.js";
import { Attacks } from "./attacks.js";
import { Auditor } from "./auditor.js";
import { Health } from "./health.js";
import { Meeting } from "./meeting.js";
import { Nodes } from "./nodes.js";
import { Tour } from "./tour.js";
import { Traffic } from "./traffic.js";
import { Wire } from "./wire.js";
import { Writer } from "./writer.js";

export function App() {
  return (
    <>
      <Health />
      <header class="top">
        <h1>One ledger on several machines that check each other</h1>
        <p>
          Sealane keeps records on a few nodes. Every write is copied, signed and provable, and the network between the
          nodes can be hostile. See for yourself, or <a href="/simulator">break a simulated service</a>.
        </p>
      </header>
      <div class="layout">
        <Tour />
        <main>
          <Meeting />
          <Writer />
          <Nodes />
          <Wire />
          <LazyExplorer />
          <Auditor />
          <Attacks />
          <Answers />
          <Traffic />
        </main>
      </div>
      <footer>
        <Themes />
      </footer>
    </>
  );
}

/** The explorer needs cryptography and the ledger format. The rest of the page loads before it. */
const explorer = signal<ComponentType | null>(null);

export function loadExplorer(): void {
  void import("./ledger/explorer.js").then(({ Explorer }) => {
    explorer.value = Explorer;
  });
}

function LazyExplorer() {
  const Explorer = explorer.value;
  return (
    <section id="ledger" class="ledger" aria-labelledby="ledger-title">
      <h2 id="ledger-title">The ledger</h2>
      {Explorer !== null && <Explorer />}
    </section>
  );
}
