#!/usr/bin/env node
/** The command line of the benchmarks. `pnpm bench --help` explains it. */
import { Command, InvalidArgumentError, Option } from "commander";
import { benchAuditGrowth } from "./audit/growth.js";
import { benchAudit } from "./audit/index.js";
import { benchCache } from "./cache/index.js";
import { benchCatchUp } from "./catch-up/index.js";
import { benchChannel } from "./channel/index.js";
import { benchBackup } from "./embedded/backup.js";
import { benchEmbedded } from "./embedded/index.js";
import { benchLarge } from "./embedded/large.js";
import { benchLog } from "./embedded/log.js";
import { benchTenants } from "./embedded/tenants.js";
import { conditionsNow, openTable, publish, writeFigures } from "./figures.js";
import { benchLedger } from "./ledger/index.js";
import { buildEtcdGenerator } from "./load/etcd-generator.js";
import { formatSection, type Section } from "./measure/report.js";
import { type MillionOptions, runMillion } from "./million/index.js";
import { benchReleases } from "./releases/index.js";
import { benchLoneAppend } from "./releases/lone-append.js";
import { benchRebuild } from "./releases/rebuild.js";
import { benchShortLived } from "./releases/short-lived.js";
import { etcdVersion } from "./servers/etcd.js";
import { benchTable, type TableOptions } from "./table/index.js";
import { BACKLOGS, GROUPS, STEADY } from "./table/lines.js";
import { etcdPeer, releasePeer } from "./table/peer.js";
import { comparisonTable, progressLine } from "./table/report.js";

const MILLION_FILE = "docs/performance/million.json";
const MISSED_MIB = { full: 500, quick: 50 };
const DELAYS_MS = [0, 40];
const INSTALL = "On Debian, install etcd-server, golang-etcd-server-dev and golang-go.";

interface Options {
  readonly quick: boolean;
  readonly json?: string;
}

interface CompareOptions extends Omit<TableOptions, "peer"> {
  readonly etcd?: string;
  readonly release?: string;
}

const program = new Command("pnpm bench").description(
  "Measure Sealane beside its peers. bench/RESULTS.md explains the results.",
);

bench("etcd", "Sealane beside etcd (default)", { isDefault: true })
  .option("--only <text...>", "measure only the lines whose name contains one of these texts")
  .option("--etcd <program>", "measure this etcd instead of the one on the PATH")
  .addOption(
    new Option("--release <dir>", "measure this built checkout instead of etcd").conflicts(["etcd", "json", "into"]),
  )
  .option("--profile <dir>", "also write CPU profiles of all Sealane nodes, and their most expensive functions")
  .option("--into <file>", "also put the measured lines into this file of an earlier run, and keep its other lines")
  .action(async (options: Options & CompareOptions & { readonly into?: string }) => {
    const { into } = options;
    const refuse = (error: unknown) =>
      program.error(`--into needs a file that --json has written with this Node.js.\n${into}: ${error}`);
    const add = into === undefined ? undefined : await openTable(into).catch(refuse);
    const { figures, peer } = await compare(options);
    await add?.(figures);
    say([figures.conditions, "", ...comparisonTable(figures, peer)].join("\n"));
    if (options.json !== undefined) await writeFigures(options.json, figures);
  });
bench("catch-up", "a backup that returns while writes continue; fails if it stays behind or slows them")
  .option(
    "--mib <n>",
    `how many MiB it has missed (default: ${MISSED_MIB.full}, or ${MISSED_MIB.quick} with --quick)`,
    count,
  )
  .option("--delay <ms>", `the delay between nodes in each direction (default: ${DELAYS_MS.join(", then ")})`, delay)
  .action(async (options: Options & { readonly mib?: number; readonly delay?: number }) => {
    const mib = options.mib ?? MISSED_MIB[options.quick ? "quick" : "full"];
    const delaysMs = options.delay === undefined ? DELAYS_MS : [options.delay];
    await print(failOnRemarks(benchCatchUp(mib, delaysMs, (text) => process.stderr.write(`${text}\n`))), options);
  });
bench("releases", "the processor time of a write beside that of an earlier release; fails if it has grown")
  .requiredOption("--release <dir>", "a built checkout of the earlier release")
  .action((options: Options & { readonly release: string }) =>
    print(failOnRemarks(one(benchReleases(options.quick, options.release))), options),
  );
bench("function", "a new process that appends once, beside an earlier release; fails if it needs more processor time")
  .requiredOption("--release <dir>", "a built checkout of the earlier release")
  .action((options: Options & { readonly release: string }) =>
    print(failOnRemarks(one(benchShortLived(options.quick, options.release))), options),
  );
bench("append", "lone appends to a folder, beside an earlier release")
  .requiredOption("--release <dir>", "a built checkout of the earlier release")
  .action((options: Options & { readonly release: string }) =>
    print(one(benchLoneAppend(options.quick, options.release)), options),
  );
bench("rebuild", "a node that builds its state from a snapshot")
  .option("--events <n>", "how many events it has (default: a million, or a tenth of that with --quick)", count)
  .option("--release <dir>", "also measure this built checkout")
  .action((options: Options & { readonly events?: number; readonly release?: string }) =>
    print(one(benchRebuild(options.events ?? (options.quick ? 100_000 : 1_000_000), options.release)), options),
  );
bench("channel", "connect() and listen() beside TCP and TLS")
  .option("--stream", "measure only the streams of 1 MiB messages", false)
  .action((options: Options & { readonly stream: boolean }) =>
    print(benchChannel(options.quick, options.stream), options),
  );
bench("ledger", "entries beside their cryptographic calls").action((options: Options) =>
  print(benchLedger(options.quick), options),
);
bench("audit", "the audit log for PostgreSQL beside a plain trigger").action((options: Options) =>
  print(benchAudit(options.quick), options),
);
bench("growth", "the jobs of the audit log for PostgreSQL with 200,000 and two million events").action(
  (options: Options) => print(benchAuditGrowth(options.quick), options),
);
bench("embedded", "a ledger inside one program beside SQLite")
  .requiredOption("--project <dir>", "a folder in which sealane and better-sqlite3 are installed")
  .action((options: Options & { readonly project: string }) =>
    print(benchEmbedded(options.quick, options.project), options),
  );
bench("backup", "lone appends to a folder, with and without its backup")
  .requiredOption("--project <dir>", "a folder in which sealane is installed")
  .action((options: Options & { readonly project: string }) =>
    print(benchBackup(options.quick, options.project), options),
  );
bench("large", "a ledger with ten million events beside SQLite; it takes one or two hours and 30 GB")
  .requiredOption("--project <dir>", "a folder in which sealane and better-sqlite3 are installed")
  .action((options: Options & { readonly project: string }) =>
    print(benchLarge(options.quick, options.project), options),
  );
bench("tenants", "a rare tag and a small tenant's month among a million events; it takes five minutes")
  .requiredOption("--project <dir>", "a folder in which sealane is installed")
  .action((options: Options & { readonly project: string }) =>
    print(benchTenants(options.quick, options.project), options),
  );
bench("log", "queries to an audit log with ten million events; it takes about an hour and 20 GB")
  .requiredOption("--project <dir>", "a folder in which sealane and better-sqlite3 are installed")
  .action((options: Options & { readonly project: string }) =>
    print(benchLog(options.quick, options.project), options),
  );
bench("cache", "three nodes that hold many times their cache; fails if they hold an election")
  .requiredOption("--project <dir>", "a folder in which sealane is installed")
  .action((options: Options & { readonly project: string }) =>
    print(failOnRemarks(one(benchCache(options.quick, options.project))), options),
  );

program
  .command("million")
  .description("follow a service with a million keys, and draw charts for bench/RESULTS.md")
  .option("--minutes <n>", "how long it is under load", count, 60)
  .option("--keys <n>", "how many keys it holds", count, 1_000_000)
  .option("--per-second <n>", "how many operations begin in a second; half of them are writes", count, 2_000)
  .action(async (options: MillionOptions) => {
    await writeFigures(MILLION_FILE, { conditions: conditionsNow(), ...(await runMillion(options, say)) });
    await publish();
  });
program
  .command("commit", { hidden: true })
  .description("deprecated: use pnpm bench --only write")
  .option("--full", "measure exactly", false)
  .option("--json", "print the figures as JSON", false)
  .action(async ({ full, json }: { readonly full: boolean; readonly json: boolean }) => {
    const { figures } = await compare({ quick: !full, only: ["write"] });
    say(json ? JSON.stringify(figures, undefined, 2) : comparisonTable(figures).join("\n"));
  });
program
  .command("docs")
  .description("fill the tables and charts of the documentation from docs/performance/*.json")
  .action(publish);

// What runs on the exit of this process ends servers and removes their files.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(signal, () => process.exit(1));
await program.parseAsync();

async function* one(section: Promise<Section>): AsyncGenerator<Section> {
  yield await section;
}

async function* failOnRemarks(sections: AsyncIterable<Section>): AsyncGenerator<Section> {
  for await (const section of sections) {
    if (section.remarks.length > 0) process.exitCode = 1;
    yield section;
  }
}

function bench(name: string, description: string, options: { readonly isDefault?: true } = {}): Command {
  return program
    .command(name, options)
    .description(description)
    .option("--quick", "measure roughly, in a fraction of the time", false)
    .option("--json <file>", "also write the figures to this file");
}

async function print(sections: AsyncIterable<Section>, { quick, json }: Options): Promise<void> {
  const conditions = conditionsNow(quick);
  const all: Section[] = [];
  for await (const section of sections) {
    all.push(section);
    say(formatSection(section));
  }
  if (json !== undefined) await writeFigures(json, { conditions, sections: all });
}

/** Measures the table. Progress goes to stderr. */
async function compare(options: CompareOptions) {
  refuseUnknownLines(options.only, [...GROUPS.flatMap(({ lines }) => lines), ...BACKLOGS, STEADY]);
  const etcd = options.etcd ?? "etcd";
  const version = options.release === undefined ? await etcdVersion(etcd) : undefined;
  let peer = options.release === undefined ? undefined : releasePeer(options.release);
  const conditions = conditionsNow(options.quick, version);
  if (version !== undefined) {
    peer = etcdPeer(etcd);
    await buildEtcdGenerator().catch((error: unknown) => {
      program.error(`Go cannot build the client for etcd. ${INSTALL}\n${error}`);
    });
  } else if (options.etcd !== undefined) {
    program.error(`"${etcd} --version" names no version of etcd. Give --etcd the path of the server's program.`);
  } else if (peer === undefined) {
    process.stderr.write(`etcd is not installed, so only Sealane is measured. ${INSTALL}\n`);
  }
  const rows = await benchTable({ ...options, peer }, (row) => {
    process.stderr.write(`${progressLine(row, peer?.name)}\n`);
  });
  return { figures: { conditions, node: process.versions.node, rows }, peer: peer?.name };
}

function refuseUnknownLines(only: readonly string[] | undefined, lines: readonly { readonly name: string }[]): void {
  const names = lines.map(({ name }) => name);
  const unknown = only?.find((text) => !names.some((name) => name.includes(text)));
  if (unknown !== undefined) program.error(`--only "${unknown}" matches none of these lines:\n${names.join("\n")}`);
}

function say(text: string): void {
  process.stdout.write(`${text}\n`);
}

function delay(text: string): number {
  if (!/^\d{1,3}$/.test(text)) throw new InvalidArgumentError("It must be a whole number from 0 to 999.");
  return Number(text);
}

function count(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError("It must be a whole number above 0.");
  return Number(text);
}
