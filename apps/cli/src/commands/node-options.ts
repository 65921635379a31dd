/** The flags that all commands which start a node have, and the options that they stand for. */
import type { NodeOptions } from "@sealane/node";
import { NODE_DEFAULTS } from "@sealane/node/defaults";
import { type Command, Option } from "commander";
import { AUDIT_APP, appFileOf, LOG_APP } from "../app.js";
import { duration, durationText } from "../durations.js";
import { LOG_LEVELS } from "../log.js";
import {
  collect,
  type ListenAddress,
  listenAddress,
  pageOrigin,
  paths,
  publishedAddress,
  wholeNumber,
} from "../values.js";
import { addKeeperOptions } from "./keeper-flags.js";
import type { NodeFlags } from "./node-checks.js";

const NODE_DEFAULT: ListenAddress = { host: "127.0.0.1", port: 7001 };
const API_DEFAULT: ListenAddress = { host: "127.0.0.1", port: 8001 };
/** With port 0, a node that continues keeps its host and port. */
const AS_BEFORE: ListenAddress = { host: "", port: 0 };
const TIME_MS_MAX = 3_600_000;
/** With a greater drift, a lease would be too short to help. */
const DRIFT_PERCENT_MAX = 50;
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
      `where to listen for other nodes (default: 127.0.0.1:7001; for a service with a setting: as --api, 1,000 ports lower)`,
      listenAddress,
    )
    .option("--api <host:port>", "where to listen for clients, over HTTPS (default: 127.0.0.1:8001)", listenAddress)
    .option("--published-node <host:port>", "the address for other nodes, if it differs from --node", publishedAddress)
    .option("--published-api <host:port>", "the address for clients, if it differs from --api", publishedAddress)
    .option(
      "--election-timeout <duration>",
      `start an election after this time without a primary; between continents, give all nodes 5s and --heartbeat 500ms (default: ${durationText(electionTimeoutMs)})`,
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
        "It takes effect when the primary and a majority of the nodes have this option. Such a primary cannot hand over, so each " +
        "of its restarts costs an election (default: off)",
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
    .option("--public", "let everybody in without a key; the ledger records this, so give it once (default: closed)")
    .option(
      "--app <file>",
      `a module that exports your application as its default, or ${AUDIT_APP}; use the same one on all nodes; ${LOG_APP} closes a public service (default: records and events, for users with an API key)`,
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

/** A node that continues listens where it did before, unless the flags say otherwise. */
export function nodeOptions(flags: NodeFlags, resumed: boolean): Omit<NodeOptions, "service"> {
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
  };
}
