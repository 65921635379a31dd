/** `start [DIR]`: runs a service with one node, and keeps its data in DIR (default `data`). */
import { resolve } from "node:path";
import { NodeError, startNode } from "@sealane/node";
import { greetingsApp } from "./app.js";

const API = { host: "127.0.0.1", port: 8443 };

async function main(dataDir: string): Promise<void> {
  const stopping = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => stopping.abort());
  const node = await startNode({
    app: greetingsApp,
    dataDir,
    service: { type: "new" }, // or the node that the directory has
    api: API,
    signal: stopping.signal,
  });
  process.stdout.write(
    [
      `The service runs at ${node.apiUrl}/greetings. Its data is in ${dataDir}. Try:`,
      `  curl --cacert ${dataDir}/service.pem -X PUT -H 'content-type: application/json' \\`,
      `    ${node.apiUrl}/greetings/ada -d '{"text":"Good morning, Ada"}'`,
      `  curl --cacert ${dataDir}/service.pem ${node.apiUrl}/greetings/ada`,
      "Press Ctrl-C to stop it.",
      "",
    ].join("\n"),
  );
  await node.closed;
}

main(resolve(process.argv[2] ?? "data")).catch((error: unknown) => {
  // Somebody pressed Ctrl-C during the start.
  if (error instanceof NodeError && error.code === "aborted") return;
  process.stderr.write(`greetings: ${error instanceof NodeError ? error.message : String(error)}\n`);
  process.exitCode = 1;
});
