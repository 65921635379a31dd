/** The demo's command, `pnpm dev`: starts the nodes and their page, and stops them cleanly. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { safeLines } from "@sealane/wire";
import { userShell } from "@sealane/wire/internal";
import { Cluster, DEFAULT_TIMES } from "./cluster/cluster.js";
import { Wiretap } from "./cluster/wiretap.js";
import { dataDirectory } from "./directories.js";
import { DemoError, sentence } from "./errors.js";
import { type Options, parseOptions } from "./options.js";
import { dashboard } from "./server/dashboard.js";
import { servePage } from "./server/http.js";

// The reader of the output may go away, as in `pnpm dev | head`. The nodes must still stop cleanly.
process.stdout.on("error", () => undefined);
process.stderr.on("error", () => undefined);

main(process.argv.slice(2)).then(
  () => process.exit(),
  (error: unknown) => {
    process.stderr.write(`demo: ${sentence(error)}\n`);
    process.exit(1);
  },
);

async function main(args: readonly string[]): Promise<void> {
  const options = parseOptions(args);
  if (options !== undefined) await run(options, stopSignal());
}

async function run({ nodes, port, dataDir: wanted }: Options, signal: AbortSignal): Promise<void> {
  const { path: dataDir, temporary } = await dataDirectory(wanted);
  // Only an exit handler still runs when a second Ctrl-C ends the process.
  if (temporary) process.once("exit", () => rmSync(dataDir, { recursive: true, force: true, maxRetries: 3 }));
  const basePort = port === 0 ? undefined : port;
  const wiretap = new Wiretap();
  const cluster = await Cluster.open({ nodes, dataDir, temporary, basePort, tap: wiretap.tap, ...DEFAULT_TIMES });
  process.prependOnceListener("exit", () => cluster.killAllNow());
  const board = dashboard(cluster, wiretap);
  try {
    const page = await servePage(board, port);
    const stopped = new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve(), { once: true }));
    print(`Starting ${nodes === 1 ? "one node" : `${nodes} nodes`}…`);
    const up = cluster.bringUp().then(() => {
      board.begin();
      print(overview(page.url, cluster));
    });
    await Promise.race([up.then(() => stopped), stopped]);
    print("Stopping…");
    board.end();
    await Promise.all([page.close(), cluster.close(), up.catch(() => undefined)]);
  } catch (error) {
    board.end();
    await cluster.close();
    throw error;
  }
}

/** Aborts at the first signal to stop. A second one ends the process at once. */
function stopSignal(): AbortSignal {
  const abort = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    process.on(signal, () => {
      if (abort.signal.aborted) process.exit(1);
      abort.abort(new DemoError("the demo was asked to stop"));
    });
  }
  return abort.signal;
}

/** The addresses and directories of everything that runs. */
function overview(pageUrl: string, cluster: Cluster): string {
  const nodes = cluster
    .view()
    .nodes.map(
      ({ index, role, apiUrl, dataDir }) => `  node ${index}   ${role.padEnd(8)} ${apiUrl}   data in ${dataDir}`,
    );
  const [first] = cluster.view().nodes;
  const certificate = join(first?.dataDir ?? "", "service.pem");
  return `
  Open ${pageUrl}

${nodes.join("\n")}

  Write a record from another terminal:
    ${writeCommand(`${first?.apiUrl}`, certificate)}

  Ctrl-C stops everything.
`;
}

function writeCommand(url: string, certificate: string): string {
  const { name, word } = userShell(process);
  // No way to quote JSON for curl works in all shells of Windows.
  if (name !== "sh") return `npx -y pnpm@12 sealane put greeting 42 --url ${url} --service-cert ${word(certificate)}`;
  return `curl --cacert ${word(certificate)} -X PUT -H 'content-type: application/json' \\
      -d '{"value":"hello"}' ${url}/records/greeting`;
}

function print(text: string): void {
  process.stdout.write(`${safeLines(text)}\n`);
}
