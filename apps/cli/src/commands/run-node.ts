/** Runs a node for each command that starts one. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Keeper } from "@sealane/embedded/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { Logger, Monitor } from "@sealane/monitor";
import type { NodeOptions, RunningNode } from "@sealane/node";
import { errorCode } from "@sealane/wire";
import { importLike, olderProject, readApp } from "../app.js";
import { CliError, usageError } from "../cli-error.js";
import { type Io, type StopSignal, signalExitCode } from "../io.js";
import { makeLogger } from "../log.js";
import { withNodeAddress } from "../served-log/node-address.js";
import { keeperPlan } from "./keeper-flags.js";
import { attestationOptions, checkNodeFlags, type NodeFlags, webOptions } from "./node-checks.js";
import { nodeOptions } from "./node-options.js";

export type { NodeFlags };

/** Without `--json`, a node says at once that it waits. */
const VOTES_PATIENCE_MS = 2_000;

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
    // lock, so these are loaded before the directory is opened.
    const { announce, shareCommand, trustCommand } = await import("../announce.js");
    const { waitsForMembers, warnOfNode } = await import("./node-warnings.js");
    await io.tuneForNode?.();
    const resumed = await holdsNode(flags.dataDir, attestation);
    const logger = await makeLogger(io, flags.logLevel ?? "warn", flags.logJson === true);
    const app = flags.app === undefined ? undefined : await readApp(flags.app, flags.public);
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
    // This makes the recovery file of a log, which a script may copy as soon as the node is ready.
    await warnOfNode(logger, flags, node);
    monitor.watch(node);
    const settings = await keeper?.settings();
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
