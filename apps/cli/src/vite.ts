/**
 * Entry point `sealane/vite`: runs an application beside its web page while somebody writes both.
 *
 * The page and the service have one address, so the page needs no certificate and no permission for
 * another origin. Vite starts its server again when a file changes that its configuration imports.
 * So it also starts the nodes again when the application changes.
 */

import { join } from "node:path";
import type { RunningConsole } from "@sealane/console";
import type { App } from "@sealane/node";
import { type Cluster, startCluster } from "@sealane/node/testing";
import { errorMessage } from "@sealane/wire";
import { ANY, checkOptions } from "@sealane/wire/internal";
import type { Plugin, ProxyOptions } from "vite";
import { type DevService, devUsers, openDevConsole, tryLine, userLines } from "./dev-service.js";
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
  /**
   * The roles of each user, such as `{ ada: ["clerk"] }`. Every other role that the application
   * names gets a user with the role's name. The application must take API keys.
   */
  readonly users?: Readonly<Record<string, readonly string[]>>;
}

/** What the page gets from `/@sealane`. Anyone who reaches Vite's server gets these keys too. */
export interface Development {
  readonly users: Readonly<Record<string, { readonly apiKey: string; readonly roles: readonly string[] }>>;
  readonly serviceCertificate: string;
  /** The address of the console. */
  readonly console: string | undefined;
}

/** What a client asks a node for, besides the endpoints of the application. */
const SERVICE_PATHS = ["governance", "node", "openapi.json", "tx"];

/**
 * Vite makes its next server before it closes the last one. The last nodes must stop first, because
 * the next ones use the same directory.
 */
let last: { stop(): Promise<void> } | undefined;
/** An open page of the console keeps working when the nodes start again. */
let consoleAddress: { readonly port?: number; readonly secret?: string } = {};

/**
 * Runs the application with Vite's development server. The page calls it with
 * `connect<typeof app>({ urls: [location.origin] })`.
 * @example
 * export default defineConfig({ plugins: [sealane({ app })] });
 */
export function sealane(options: SealaneOptions): Plugin {
  checkOptions("sealane", options, { app: ANY, nodes: ANY, dir: ANY, users: ANY });
  const { app, nodes = 1, dir = join("node_modules", ".sealane") } = options;
  let running: { readonly service: DevService; readonly development: Development; stop(): Promise<void> } | undefined;
  // A migration can fail before Vite has a logger.
  let printError = (line: string): void => process.emitWarning(line, "SealaneWarning");
  const warnLine = (line: string): void => printError(line);
  return {
    name: "sealane",
    // Vitest has a server of Vite, too.
    apply: (_config, { command }) => command === "serve" && process.env.VITEST === undefined,
    async config() {
      await last?.stop();
      const users = await devUsers(app, dir, options.users);
      const cluster = await startCluster({ app, nodes, dir, users, development: true, ...failureLog(warnLine) });
      const service = { dir, urls: cluster.urls, users };
      const page = await openPage(service, warnLine);
      let stopped: Promise<void> | undefined;
      const development = { users, serviceCertificate: cluster.serviceCertificate, console: page?.url };
      const stopBoth = async (): Promise<void> => {
        try {
          await page?.stop();
        } finally {
          await cluster.stop();
        }
      };
      running = { service, development, stop: () => (stopped ??= stopBoth()) };
      last = running;
      return { server: { proxy: { [pathsOf(app)]: proxyTo(cluster) } } };
    },
    configureServer({ config: { logger }, middlewares }) {
      printError = (line) => logger.error(line);
      if (running === undefined) return;
      const { service, development } = running;
      middlewares.use("/@sealane", ({ headers }, response) => {
        // Vite lets the pages of all other ports on this machine read its answers.
        const isOwn = headers.origin === undefined || headers.origin === `http://${headers.host}`;
        response.writeHead(isOwn ? 200 : 403, { "content-type": "application/json", "cache-control": "no-store" });
        response.end(JSON.stringify(isOwn ? development : {}));
      });
      const lines = [
        ...service.urls.map((url, index) => `node ${index}: ${url}`),
        ...userLines(service),
        ...(development.console === undefined ? [] : [`console: ${development.console}`]),
        `Try: ${tryLine(app, service, "npx sealane")}`,
      ];
      for (const line of lines) logger.info(`  ${line}`);
    },
    closeBundle: () => running?.stop(), // at the end of the server
  };
}

/** The nodes run even if the console cannot. */
async function openPage(service: DevService, warnLine: (line: string) => void): Promise<RunningConsole | undefined> {
  try {
    const open = (address: typeof consoleAddress) => openDevConsole({ warnLine }, service, address);
    const page = await open(consoleAddress).catch(() => open({}));
    const { port, hash } = new URL(page.url);
    consoleAddress = { port: Number(port), secret: hash.replace("#secret=", "") };
    return page;
  } catch (error) {
    warnLine(`sealane: the console cannot start: ${errorMessage(error)}`);
    return undefined;
  }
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
