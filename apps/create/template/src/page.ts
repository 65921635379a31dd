/** The page. The compiler checks its calls, because it knows the type of the application. */
import { connect } from "sealane/client";
import type app from "./app.ts";

const api = connect<typeof app>({ urls: [location.origin] });

async function showVotes(): Promise<void> {
  const votes = await api.call("GET /votes");
  const most = Math.max(1, ...votes.map(({ count }) => count));
  const buttons = votes.map(({ dish, count }) => {
    const button = document.createElement("button");
    button.textContent = `${dish} ${count}`;
    button.style.setProperty("--share", `${(100 * count) / most}%`);
    button.onclick = async () => {
      const { txId } = await api.call("POST /votes", { body: { dish } });
      document.querySelector("#note")?.replaceChildren(`Your vote is transaction ${txId}. Most nodes have it on disk.`);
    };
    return button;
  });
  document.querySelector("#votes")?.replaceChildren(...buttons);
}

await showVotes();
// Each vote is an entry in the ledger, so the page learns of all new votes.
const { lastSeqno } = await api.state();
for await (const _ of api.entries({ from: lastSeqno + 1, watch: true })) await showVotes();
