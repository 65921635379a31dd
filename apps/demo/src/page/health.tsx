/** The first thing on the page: whether the service can commit writes, and what to do if not. */
import { clock, HealthBar } from "@sealane/console/ui";
import { nodeName, type Remedy } from "../server/feed.js";
import { effectCommands } from "./commands.js";
import { cluster, connection, post } from "./store.js";
import { showCommands } from "./terminal.js";

const LOST = {
  state: "bad",
  text: "No connection to the demo",
  detail: "Check that pnpm dev still runs.",
  sinceMs: null,
  remedy: null,
} as const;
const CONNECTING = { ...LOST, state: "busy", text: "Connecting", detail: "The demo starts its first node." } as const;

export function Health() {
  const known = connection.value === "lost" ? LOST : (cluster.value?.health ?? CONNECTING);
  const { state, text, detail, sinceMs, remedy } = known;
  const since = state === "bad" && sinceMs !== null && <small> since {clock(sinceMs)}</small>;
  return (
    <HealthBar state={state} text={[text, since]} detail={detail}>
      {remedy !== null && (
        <button type="button" onClick={() => void carryOut(remedy)}>
          {remedy.type === "restart" ? `Start ${nodeName(remedy.node)}` : "Heal the link"}
        </button>
      )}
    </HealthBar>
  );
}

export async function carryOut(remedy: Remedy): Promise<void> {
  if (remedy.type === "restart") await post(`/api/nodes/${remedy.node}/restart`);
  else await post("/api/links", { a: remedy.a, b: remedy.b, cut: false });
  showCommands(effectCommands);
}
