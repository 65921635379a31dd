/**
 * Runs a node of release 0.1.0, whose command cannot load an application. It takes the arguments
 * of today's `start` and `join`. The module of `--app` exports the release's library too.
 */
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import type { App } from "@sealane/node";
import type { Library } from "@sealane/release-data/programs";
import { parseAddress } from "@sealane/wire";

const text = { type: "string", default: "" } as const;
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    ...{ app: text, node: text, api: text, url: text, json: { type: "boolean" } },
    ...{ "data-dir": text, "service-cert": text, "snapshot-every": text },
  },
});
const { default: app, library }: { default: App; library: Library } = await import(pathToFileURL(values.app).href);
const running = await library.node.startNode({
  app,
  dataDir: values["data-dir"],
  node: parseAddress(values.node),
  api: parseAddress(values.api),
  snapshotEvery: Number(values["snapshot-every"]),
  service:
    positionals[0] === "join"
      ? { type: "join", url: values.url, serviceCertificate: readFileSync(values["service-cert"], "utf8") }
      : { type: "new" },
});
process.once("SIGTERM", () => void running.stop());
process.stdout.write(`${JSON.stringify({ apiUrl: running.apiUrl, nodeId: running.nodeId })}\n`);
