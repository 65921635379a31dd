/** One Sealane node in a process of its own. */
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { Session } from "node:inspector/promises";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { setFlagsFromString } from "node:v8";
import { type NodeOptions, type RunningNode, startNode } from "@sealane/node";
import { NODE_V8_FLAG } from "@sealane/node/defaults";
import { type Pauses, watchPauses } from "../measure/pauses.js";
import { serve } from "../measure/worker.js";
import { type Cost, costsOf } from "./costs.js";

let node: RunningNode | undefined;
let endPauses: (() => Pauses) | undefined;
const inspector = new Session();

const functions = {
  async start(options: NodeOptions, release?: string) {
    const entry =
      typeof release === "string" ? pathToFileURL(resolve(release, "packages/node/dist/index.js")).href : undefined;
    // The command sets this flag, from release 0.4.0 on.
    const flag = entry === undefined ? NODE_V8_FLAG : await flagOf(entry);
    if (flag !== undefined) setFlagsFromString(flag);
    const start: typeof startNode = entry === undefined ? startNode : (await import(entry)).startNode;
    node = await start(options);
    const { nodeId, serviceCertificate = "" } = node;
    return { nodeId, serviceCertificate };
  },
  /** Resolves when the node takes part in its service. */
  ready: () => node?.ready,
  progress() {
    const { role = "none", view = 0, lastSeqno = 0, committed, snapshots } = node?.state() ?? {};
    return { role, view, lastSeqno, committed: committed ?? "", lastSnapshot: snapshots?.last ?? 0 };
  },
  /** Whether the node has the ledger from its first entry on. */
  isWhole: () => node?.vitals?.past?.nodes.find(({ id }) => id === node?.nodeId)?.holds?.first === 1,
  watchPauses(): void {
    endPauses = watchPauses();
  },
  endPauses: () => endPauses?.(),
  async startProfile(): Promise<void> {
    inspector.connect();
    await inspector.post("Profiler.enable");
    await inspector.post("Profiler.start");
  },
  /** Writes the profile for the developer tools of a browser. @returns what functions cost. */
  async stopProfile(file: string): Promise<readonly Cost[]> {
    const { profile } = await inspector.post("Profiler.stop");
    inspector.disconnect();
    await writeFile(file, JSON.stringify(profile));
    return costsOf(profile);
  },
};
export type NodeFunctions = typeof functions;

serve(functions, () => node?.stop());

async function flagOf(entry: string): Promise<string | undefined> {
  const defaults = new URL("base/defaults.js", entry);
  return existsSync(defaults) ? (await import(defaults.href)).NODE_V8_FLAG : undefined;
}
