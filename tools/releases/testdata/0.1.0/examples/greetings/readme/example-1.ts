import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { greetingsApp } from "@sealane/example-greetings";
import { startNode } from "@sealane/node";

const dataDir = mkdtempSync(join(tmpdir(), "greetings-"));
const node = await startNode({ app: greetingsApp, dataDir, service: { type: "new" } });
if (!node.apiUrl.startsWith("https://127.0.0.1:")) throw new Error("it serves HTTPS on a free port");
await node.stop();
rmSync(dataDir, { recursive: true });
