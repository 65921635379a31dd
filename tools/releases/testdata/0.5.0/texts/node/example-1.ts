import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startNode } from "@sealane/node";

const dataDir = mkdtempSync(join(tmpdir(), "node-"));
const node = await startNode({ dataDir, service: { type: "new" } });
node.state().role; // => "primary"
await node.stop();
