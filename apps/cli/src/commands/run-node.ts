/** Runs a node for each command that starts one, with the flags that they all have. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Keeper } from "@sealane/embedded/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { Logger, Monitor } from "@sealane/monitor";
import type { NodeOptions, RunningNode } from "@sealane/node";
import { NODE_DEFAULTS } from "@sealane/node/defaults";
import { errorCode, parseAddress } from "@sealane/wire";
import { awaitsRepair } from "@sealane/wire/internal";
import { type Command, Option } from "commander";
import { announce, shareCommand, trustCommand } from "../announce.js";
import { AUDIT_APP, appFileOf, importLike, LOG_APP, olderProject, RECORDS_APP, readApp } from "../app.js";
import { CliError, usageError } from "../cli-error.js";
import { duration, durationText } from "../durations.js";
import { type Io, type StopSignal, signalExitCode } from "../io.js";
import { LOG_LEVELS, makeLogger } from "../log.js";
import { withNodeAddress } from "../served-log/node-address.js";
import {
  collect,
  type ListenAddress,
  listenAddress,
  pageOrigin,
  paths,
  publishedAddress,
  wholeNumber,
} from "../values.js";
import { addKeeperOptions, keeperPlan } from "./keeper-flags.js";
import { attestationOptions, checkNodeFlags, type NodeFlags, webOptions } from "./node-checks.js";

export type { NodeFlags };

const NODE_DEFAULT: ListenAddress = { host: "127.0.0.1", port: 7001 };
const API_DEFAULT: ListenAddress = { host: "127.0.0.1", port: 8001 };
/** With port 0, a node that continues keeps its host and port. */
const AS_BEFORE: ListenAddress = { host: "127.0.0.1", port: 0 };
const TIME_MS_MAX = 3_600_000;
/** With a greater drift, a lease would be too short to help. */
const DRIFT_PERCENT_MAX = 50;
/** Without `--json`, a node says at once that it waits. */
const VOTES_PATIENCE_MS = 2_000;
const YEAR_MS = 365 * 24 * 3_600_000;

export function addNodeOptions(command: Command): Command {
  const { electionTimeoutMs, heartbeatMs, snapshotEvery, scrubEveryMs, upgradeAfterMs, replaceAfterMs } = NODE_DEFAULTS;
  command
    .requiredOption(
      "--data-dir <dir>",
      "where the node keeps everything; if it already holds a node, that node continues",
    )
    .option(
      "--node <host:port>",
      `where to listen for other nodes (default: 127.0.0.1:7001; with ${LOG_APP} or a setting: as --api, 1,000 ports lower)`,
      listenAddress,
    )
    .option("--api <host:port>", "where to listen for clients, over HTTPS (default: 127.0.0.1:8001)", listenAddress)
    .option("--published-node <host:port>", "the address for other nodes, if it differs from --node", publishedAddress)
    .option("--published-api <host:port>", "the address for clients, if it differs from --api", publishedAddress)
    .option(
      "--election-timeout <duration>",
      `start an election after this time without a primary (default: ${durationText(electionTimeoutMs)})`,
      duration(1, TIME_MS_MAX),
    )
    .option(
      "--heartbeat <duration>",
      `how often a primary sends heartbeats (default: ${durationText(heartbeatMs)})`,
      duration(1, TIME_MS_MAX),
    )
    .option(
      "--read-lease <percent>",
      "answer reads without asking other nodes. The number is the most that a clock may run fast or slow. " +
        "It takes effect when the primary and a majority of the nodes have this option (default: off)",
      wholeNumber(1, DRIFT_PERCENT_MAX),
    )
    .option(
      "--snapshot-every <n>",
      `take a snapshot after about this many entries; use the same number on all nodes (default: ${snapshotEvery})`,
      wholeNumber(1, Number.MAX_SAFE_INTEGER),
    )
    .option(
      "--cache-mb <n>",
      "keep this many MiB of the state in memory (default: an eighth of the memory, from 64 to 1024)",
      wholeNumber(1, 2 ** 20),
    )
    .option(
      "--scrub-every <duration>",
      `check all files for damage once in this time (default: ${durationText(scrubEveryMs)})`,
      duration(1, YEAR_MS),
    )
    .option(
      "--upgrade-after <duration>",
      `use the formats of a new release when all nodes have run it for this time (default: ${durationText(upgradeAfterMs)})`,
      duration(0, YEAR_MS),
    )
    .option(
      "--replace-after <duration>",
      `let a spare take the place of a node that has been silent for this time (default: ${durationText(replaceAfterMs)})`,
      duration(1, YEAR_MS),
    )
    .option(
      "--archive <dir>",
      "a folder of old ledger files, a backup, or s3://BUCKET/PREFIX, where the node reads what its disk lacks, and from which it repairs damaged files; repeat it for each place",
      paths,
    );
  return addKeeperOptions(command)
    .option("--public", "confirm that an embedded ledger gets ports, although its application lets everyone in")
    .option("--old-clients", "deprecated: tell clients of release 0.1.0 the state in the form that they know")
    .option(
      "--app <file>",
      `a module that exports your application as its default, ${LOG_APP} for a log with API keys, or ${AUDIT_APP}; use the same one on all nodes (default: ${RECORDS_APP}, which the ledger of another application takes only if you name it)`,
      appFileOf,
    )
    .addOption(
      new Option(
        "--attestation <kind>",
        "prove what this node runs, and write no key to a file; give it on all nodes. virtual proves nothing (default: off)",
      ).choices(["snp", "virtual"]),
    )
    .option("--endorsements <file>", "AMD's certificates for this chip, if the machine does not supply them", paths)
    .option(
      "--web <host:port>",
      "where to listen for web pages, with a certificate that browsers trust (default: nowhere)",
      listenAddress,
    )
    .option("--web-cert <file>", "that certificate and its chain in PEM; the node notices when the file changes")
    .option("--web-key <file>", "its private key in PEM")
    .option(
      "--web-origin <origin>",
      "a site whose pages may use --web, such as https://app.example.com; repeat it for each site",
      collect(pageOrigin),
    )
    .option(
      "--web-idle <duration>",
      "close idle connections of --web after this time; a proxy must close them first (default: 75s)",
      duration(1_000, 3_600_000),
    )
    .addOption(
      new Option("--web-tls-min <version>", "the oldest version of TLS that --web takes (default: 1.3)").choices([
        "1.2",
        "1.3",
      ]),
    )
    .option(
      "--monitor <host:port>",
      "where to answer /live, /ready and /metrics, over plain HTTP for your monitoring (default: nowhere)",
      listenAddress,
    )
    .addOption(
      new Option("--log-level <level>", "the least important lines to write to stderr (default: warn)").choices(
        LOG_LEVELS,
      ),
    )
    .option("--log-json", "write these lines as JSON")
    .option("--config <file>", "a file with these settings; `sealane config example` prints one")
    .option("--json", "print the node's addresses and files as one JSON line");
}

/** Opening reads nothing. So a node starts without an archive that is missing, and logs that. */
async function openArchives(places: readonly string[], isAttested: boolean): Promise<NodeOptions["archives"]> {
  const { openStore } = await import("@sealane/operate/store");
  const web = places.find((place) => /^https?:/.test(place));
  if (web !== undefined) throw usageError(`--archive takes a folder or s3://BUCKET/PREFIX, and not ${web}`);
  const stores = await Promise.all(places.map(openStore));
  // An attested node opens a folder itself, and follows no link there.
  return stores.map((store) => (isAttested && !store.location.startsWith("s3:") ? store.location : store));
}

/**
 * Runs a node until a signal stops it. A second signal ends the process at once.
 * @param service - Returns how the node begins. `isHeld` says that the directory already holds one.
 */
export async function runNode(
  io: Io,
  typed: NodeFlags,
  service: (isHeld: boolean, signal: AbortSignal) => Promise<NodeOptions["service"]>,
): Promise<void> {
  const flags = await withNodeAddress(typed);
  await checkNodeFlags(flags);
  const web = webOptions(flags);
  const attestation = await attestationOptions(flags, io.attestation);
  const stopping = new AbortController();
  let stoppedBy: StopSignal | undefined;
  let running: RunningNode | undefined;
  let keeper: Keeper | undefined;
  const ignoreSignals = io.onStopSignal((signal) => {
    if (stoppedBy !== undefined) io.exit(signalExitCode(signal));
    stoppedBy = signal;
    const handedOver = (keeper?.finish() ?? Promise.resolve()).then(() => running?.handOver());
    void handedOver.finally(() => stopping.abort());
  });
  try {
    // This takes a while to load, and other commands do not need it.
    const own = () => import("@sealane/node");
    const library = await (flags.app === undefined ? own() : importLike(flags.app, "node", own));
    const { holdsNode, startNode } = library;
    if (flags.attestation === "snp") {
      if (!Object.hasOwn(library, "isHostPath"))
        throw new CliError(
          `${flags.app} imports a release of Sealane that trusts its host. Upgrade it to 0.4.0 or later`,
        );
      io.leaveUncaughtErrors?.();
    }
    // Node.js can fail to follow the link to a package just after it has removed the socket of a
    // lock, so this is loaded before the directory is opened.
    const { curveOf } = await import("@sealane/console/wording");
    const { servesLog } = await import("@sealane/node/internal");
    await io.tuneForNode?.();
    const resumed = await holdsNode(flags.dataDir, attestation);
    const logger = await makeLogger(io, flags.logLevel ?? "warn", flags.logJson === true);
    const app = flags.app === undefined ? undefined : await readApp(flags.app);
    const older = await olderProject(flags.app);
    if (older !== undefined) logger.warn({ event: "older-project" }, older);
    const given = flags.archive && (await openArchives(flags.archive, attestation !== undefined));
    const monitor = await openMonitor(flags, logger);
    stopping.signal.addEventListener("abort", () => monitor.stop());
    const stopMonitor = (cause: unknown): never => {
      monitor.stop();
      throw cause;
    };
    const beginning = await service(resumed, stopping.signal).catch(stopMonitor);
    const warnOfKeeper = (text: string): void => logger.warn({ event: "keeper" }, `${text.replace(/\.$/, "")}.`);
    const plan = await keeperPlan(flags, !resumed && beginning.type === "new", warnOfKeeper).catch(stopMonitor);
    const hadSetting = existsSync(join(flags.dataDir, NODE_FILES.setting));
    const archives = plan?.archive === undefined ? given : [...(given ?? []), plan.archive];
    const node = await startNode({
      ...nodeOptions(flags, resumed),
      service: beginning,
      signal: stopping.signal,
      observer: monitor.observer,
      observeTraffic: monitor.observeTraffic ?? true,
      ...(archives && { archives }),
      ...(app && { app }),
      ...(web && { web }),
      ...(attestation && { attestation }),
    }).catch(stopMonitor);
    running = node;
    keeper = plan && new (await import("@sealane/embedded/internal")).Keeper(plan, node);
    monitor.watch(node);
    const settings = await keeper?.settings();
    node.retired.then(
      () => logger.warn({ event: "removed" }, `the service has removed node ${node.nodeId}. You can stop it now.`),
      () => undefined, // it stopped before it was removed
    );
    for (const unused of resumed ? unusedOptions(flags, beginning, node, curveOf) : []) {
      logger.warn({ event: "unused-option" }, `the node in ${flags.dataDir} continues and does not use ${unused}.`);
    }
    const isLog = servesLog(node);
    const ofKeys =
      isLog &&
      attestation === undefined &&
      (await (await import("../served-log/owner-keys.js")).gatherOwnerKeys(flags.dataDir));
    if (ofKeys) logger.warn({ event: "owner-keys" }, ofKeys);
    const { unendorsedHost } = node;
    if (unendorsedHost !== undefined) {
      const what = `clients will refuse this node at its new host ${unendorsedHost} until a member trusts it again`;
      const how = isLog
        ? `If it is the only node, put ${NODE_FILES.recoveryKey} into its directory for one start. Otherwise run`
        : "Run";
      logger.warn({ event: "unendorsed", host: unendorsedHost }, `${what}. ${how}: ${trustCommand(node)}`);
    }
    if (flags.attestation === "snp" && web !== undefined) {
      const what = "the host can know the key of --web, and then read what web pages send and get";
      logger.warn({ event: "web-key" }, `${what}. Use that port only for data that the host may see.`);
    }
    if (flags.attestation === "virtual") {
      logger.warn(
        { event: "virtual" },
        "this node has a virtual quote, which proves nothing. Its host can read all keys.",
      );
    }
    for (const warning of node.quoteWarnings ?? []) logger.warn({ event: "weak-quote" }, warning);
    const isRecovery = beginning.type === "recover" || beginning.type === "restore";
    if (flags.json === true && waitsForMembers(node)) {
      const message = isRecovery
        ? `This node waits for the shares of the members. They run: ${shareCommand(node)}`
        : `This node waits for the votes of the members. They run: ${trustCommand(node, undefined, flags.url)}`;
      const warn = () => waitsForMembers(node) && logger.warn({ event: "waiting" }, message);
      const timer = setTimeout(warn, VOTES_PATIENCE_MS).unref();
      stopping.signal.addEventListener("abort", () => clearTimeout(timer));
    }
    // The node may fail while `announce` still prints.
    const isFirst = !resumed && beginning.type === "new";
    await Promise.race([
      announce(io, flags, node, monitor.url, { resumed, isFirst, isRecovery, hadSetting, settings }),
      node.closed,
    ]);
    await node.closed;
    await keeper?.close();
  } catch (error) {
    await keeper?.close().catch(() => {}); // The first error says why the command has failed.
    if (stoppedBy !== undefined && errorCode(error) === "aborted") return;
    throw error;
  } finally {
    ignoreSignals();
  }
}

function waitsForMembers(node: RunningNode): boolean {
  const state = node.state();
  return state.phase === "pending" && !awaitsRepair(state);
}

async function openMonitor({ dataDir, monitor: listen, attestation }: NodeFlags, logger: Logger): Promise<Monitor> {
  const { startMonitor } = await import("@sealane/monitor");
  const disk = attestation && (await import("@sealane/ledger/files")).confinedDisk(dataDir);
  try {
    return await startMonitor({ dataDir, logger, ...(listen && { listen }), ...(disk && { disk }) });
  } catch (cause) {
    const { host, port } = listen ?? {};
    throw new CliError(`--monitor cannot listen on ${host}:${port}. Choose another port`, { cause });
  }
}

/** Says which options a node that continues cannot follow, and why. */
function unusedOptions(
  flags: NodeFlags,
  beginning: NodeOptions["service"],
  node: RunningNode,
  curveOf: (certificate: string) => string,
): string[] {
  const unused: string[] = [];
  if (beginning.type === "new") {
    const { members = [], recoveryThreshold, curve } = beginning;
    const founding = [
      ...(members.length > 0 ? ["--member-cert"] : []),
      ...(members.some((member) => typeof member !== "string") ? ["--member-encryption-key"] : []),
      ...(recoveryThreshold === undefined ? [] : ["--recovery-threshold"]),
    ];
    if (founding.length > 0) unused.push(`${founding.join(", ")}: only a vote changes that. See "sealane member"`);
    const actual = node.serviceCertificate === undefined ? curve : curveOf(node.serviceCertificate);
    if (curve !== undefined && curve !== actual) unused.push(`--curve: its service keeps the curve ${actual}`);
  }
  if (beginning.type === "join" && beginning.from === "beginning" && !waitsForMembers(node)) {
    unused.push("--from-beginning: it keeps the ledger that it has");
  }
  for (const [name, address, published] of [
    ["node", node.nodeAddress, flags.publishedNode],
    ["api", node.apiUrl.replace("https://", ""), flags.publishedApi],
  ] as const) {
    if (flags[name]?.port !== 0 || published !== undefined || flags[name].host === parseAddress(address).host) continue;
    unused.push(`the host of --${name}: with port 0 it stays at ${address}. Give a port to move it`);
  }
  return unused;
}

/** A node that continues listens where it did before, unless the flags say otherwise. */
function nodeOptions(flags: NodeFlags, resumed: boolean): Omit<NodeOptions, "service"> {
  const node = flags.node ?? (resumed ? flags.publishedNode && AS_BEFORE : NODE_DEFAULT);
  const api = flags.api ?? (resumed ? flags.publishedApi && AS_BEFORE : API_DEFAULT);
  return {
    dataDir: flags.dataDir,
    ...(node && { node: { ...node, ...(flags.publishedNode && { published: flags.publishedNode }) } }),
    ...(api && { api: { ...api, ...(flags.publishedApi && { published: flags.publishedApi }) } }),
    ...(flags.electionTimeout !== undefined && { electionTimeoutMs: flags.electionTimeout }),
    ...(flags.heartbeat !== undefined && { heartbeatMs: flags.heartbeat }),
    ...(flags.readLease !== undefined && { readLease: { clockDriftMax: flags.readLease / 100 } }),
    ...(flags.snapshotEvery !== undefined && { snapshotEvery: flags.snapshotEvery }),
    ...(flags.cacheMb !== undefined && { cacheBytes: flags.cacheMb * 2 ** 20 }),
    ...(flags.scrubEvery !== undefined && { scrubEveryMs: flags.scrubEvery }),
    ...(flags.upgradeAfter !== undefined && { upgradeAfterMs: flags.upgradeAfter }),
    ...(flags.replaceAfter !== undefined && { replaceAfterMs: flags.replaceAfter }),
    ...(flags.public === true && { public: true }),
    ...(flags.oldClients === true && { oldClients: true }),
  };
}
