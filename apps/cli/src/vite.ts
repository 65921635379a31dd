/**
 * Entry point `sealane/vite`: runs an application beside its web page while somebody writes both.
 *
 * The page and the service have one address, so the page needs no certificate and no permission for
 * another origin. Vite starts its server again when a file changes that its configuration imports.
 * So it also starts the nodes again when the application changes.
 */
import { join } from "node:path";
import type { App } from "@sealane/node";
import { type Cluster, startCluster } from "@sealane/node/testing";
import type { Plugin, ProxyOptions } from "vite";
import { failureLog } from "./failure-log.js";

export interface SealaneOptions {
  /** Import it in the configuration of Vite. */
  readonly app: App;
  /** How many nodes. Default 1, which starts fastest. */
  readonly nodes?: number;
  /**
   * Where the nodes keep their data. Remove it to begin with an empty service. Default:
   * `node_modules/.sealane`.
   */
  readonly dir?: string;
}

/** What a client asks a node for, besides the endpoints of the application. */
const SERVICE_PATHS = ["governance", "node", "openapi.json", "tx"];

/**
 * Vite makes its next server before it closes the last one. The last nodes must stop first, because
 * the next ones use the same directory.
 */
let last: Cluster | undefined;

/**
 * Runs the application with Vite's development server. The page calls it with
 * `connect<typeof app>({ urls: [location.origin] })`.
 * @example
 * export default defineConfig({ plugins: [sealane({ app })] });
 */
export function sealane({ app, nodes = 1, dir = join("node_modules", ".sealane") }: SealaneOptions): Plugin {
  let cluster: Cluster | undefined;
  // A migration can fail before Vite has a logger.
  let printError = (line: string): void => process.emitWarning(line, "SealaneWarning");
  return {
    name: "sealane",
    // Vitest has a server of Vite, too.
    apply: (_config, { command }) => command === "serve" && process.env.VITEST === undefined,
    async config() {
      await last?.stop();
      cluster = await startCluster({ app, nodes, dir, development: true, ...failureLog((line) => printError(line)) });
      last = cluster;
      return { server: { proxy: { [pathsOf(app)]: proxyTo(cluster) } } };
    },
    configureServer({ config }) {
      printError = (line) => config.logger.error(line);
      for (const [index, url] of (cluster?.urls ?? []).entries()) config.logger.info(`  node ${index}: ${url}`);
    },
    closeBundle: () => cluster?.stop(), // at the end of the server
  };
}

/** A regular expression for Vite, which serves all other paths itself. */
function pathsOf({ routes }: App): string {
  const names = routes.flatMap(({ segments: [first = ""] }) => (first.startsWith(":") ? [] : [first]));
  const escaped = [...new Set([...names, ...SERVICE_PATHS])].map((name) => name.replace(/\W/g, "\\$&"));
  return `^/(${escaped.join("|")})([/?]|$)`;
}

function proxyTo({ urls: [target = ""], serviceCertificate: ca }: Cluster): ProxyOptions {
  return {
    target,
    ca,
    ws: true,
    changeOrigin: true,
    configure: (proxy) => {
      // A node opens sessions only for its own pages. Here these are the pages of Vite.
      proxy.on("proxyReqWs", (request, { headers }) => {
        if (headers.origin === `http://${headers.host}`) request.setHeader("origin", target);
      });
    },
  };
}
