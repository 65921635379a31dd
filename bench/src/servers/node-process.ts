/** One Sealane node in a process of its own. */
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { Session } from "node:inspector/promises";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { setFlagsFromString } from "node:v8";
import type { NodeOptions, RunningNode, startNode } from "@sealane/node";
import { type Pauses, watchPauses } from "../measure/pauses.js";
import { serve } from "../measure/worker.js";
import { type Cost, costsOf } from "./costs.js";

let node: RunningNode | undefined;
let endPauses: (() => Pauses) | undefined;
const inspector = new Session();

const functions = {
  async start(options: NodeOptions, release?: string) {
    const { entry, defaults } = modulesOf(release);
    // The command sets this flag, from release 0.4.0 on.
    const flag: string | undefined = defaults && (await import(defaults)).NODE_V8_FLAG;
    if (flag !== undefined) setFlagsFromString(flag);
    const start: typeof startNode = (await import(entry)).startNode;
    node = await start({ ...options, public: true });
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

/** The process loads only one release, because its time to start and its memory are measured. */
function modulesOf(release: string | undefined): { entry: string; defaults: string | undefined } {
  if (typeof release !== "string") return { entry: "@sealane/node", defaults: "@sealane/node/defaults" };
  const entry = pathToFileURL(resolve(release, "packages/node/dist/index.js"));
  if (existsSync(entry)) {
    const defaults = new URL("base/defaults.js", entry);
    return { entry: entry.href, defaults: existsSync(defaults) ? defaults.href : undefined };
  }
  const installed = (name: string): string =>
    pathToFileURL(createRequire(resolve(release, "package.json")).resolve(name)).href;
  return { entry: installed("sealane/node"), defaults: installed("sealane/node/defaults") };
}
