#!/usr/bin/env node
/** The command line of the benchmarks. `pnpm bench --help` explains it. */
import { Command, InvalidArgumentError } from "commander";
import { benchChannel } from "./channel/index.js";
import { conditionsNow, publish, writeFigures } from "./figures.js";
import { benchLedger } from "./ledger/index.js";
import { formatSection, type Section } from "./measure/report.js";
import { type MillionOptions, runMillion } from "./million/index.js";
import { benchProofs } from "./proofs/index.js";
import { benchRanges } from "./ranges/index.js";
import { benchRestarts } from "./restarts/index.js";
import { etcdVersion } from "./servers/etcd.js";
import { benchTable } from "./table/index.js";
import type { Choice } from "./table/operations.js";

const MILLION_FILE = "docs/performance/million.json";

interface Options {
  readonly quick: boolean;
  readonly json?: string;
}

const program = new Command("pnpm bench").description(
  "Measure Sealane beside its peers. docs/performance.md explains the results.",
);

bench("etcd", "Sealane beside etcd (default)", { isDefault: true })
  .option("--only <text>", "measure only the lines whose name contains this text", "")
  .option("--profile <dir>", "also write CPU profiles of all Sealane nodes, and their most expensive functions")
  .action(async (options: Options & Choice) => {
    await warnWithoutEtcd();
    await print(benchTable(options.quick, options), options);
  });
bench("channel", "channels between nodes beside TCP, TLS and Noise").action((options: Options) =>
  print(benchChannel(options.quick), options),
);
bench("ledger", "entries beside their cryptographic calls").action((options: Options) =>
  print(benchLedger(options.quick), options),
);
bench("proofs", "what stamps cost, and histories and proofs in a short and a long ledger").action((options: Options) =>
  print(benchProofs(options.quick), options),
);
bench("ranges", "ranges of maps with few keys and with a million").action((options: Options) =>
  print(one(benchRanges(options.quick)), options),
);
bench("restarts", "how long clients wait while all nodes restart, beside etcd").action(async (options: Options) => {
  await warnWithoutEtcd();
  await print(one(benchRestarts(options.quick ? 1 : 5)), options);
});

program
  .command("million")
  .description("follow services with a million keys, and draw charts for docs/performance.md")
  .option("--minutes <n>", "how long each service is under load", count, 60)
  .option("--keys <n>", "how many keys it holds", count, 1_000_000)
  .option("--per-second <n>", "how many operations begin in a second; half of them are writes", count, 2_000)
  .action(async (options: MillionOptions) => {
    await warnWithoutEtcd();
    const conditions = await conditionsNow();
    for await (const figures of runMillion(options, (text) => void process.stdout.write(`${text}\n`))) {
      await writeFigures(MILLION_FILE, { conditions, ...figures });
    }
    await publish();
  });
program
  .command("commit", { hidden: true })
  .description("deprecated: use pnpm bench --only write")
  .option("--full", "measure exactly", false)
  .option("--json", "print the figures as JSON", false)
  .action(async ({ full, json }: { readonly full: boolean; readonly json: boolean }) => {
    const sections = benchTable(!full, { only: "write" });
    if (!json) return print(sections, { quick: !full });
    const all: Section[] = [];
    for await (const section of sections) all.push(section);
    process.stdout.write(`${JSON.stringify(all, undefined, 2)}\n`);
  });
program
  .command("docs")
  .description("fill the tables and charts of the documentation from docs/performance/*.json")
  .action(publish);

// What runs on the exit of this process ends servers and removes their files.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(signal, () => process.exit(1));
await program.parseAsync();

function bench(name: string, description: string, options: { readonly isDefault?: true } = {}): Command {
  return program
    .command(name, options)
    .description(description)
    .option("--quick", "measure roughly, in about a minute", false)
    .option("--json <file>", "also write the figures to this file");
}

async function print(sections: AsyncIterable<Section>, { quick, json }: Options): Promise<void> {
  const conditions = await conditionsNow(quick);
  const all: Section[] = [];
  for await (const section of sections) {
    all.push(section);
    process.stdout.write(`${formatSection(section)}\n`);
  }
  if (all.length === 0) {
    program.error("--only matches no line. docs/performance.md has their names. Try --only 'write, 64'.");
  }
  if (json !== undefined) await writeFigures(json, { conditions, sections: all });
}

async function* one(section: Promise<Section>): AsyncGenerator<Section> {
  yield await section;
}

async function warnWithoutEtcd(): Promise<void> {
  if ((await etcdVersion()) !== undefined) return;
  process.stderr.write(
    "etcd is not installed, so only Sealane is measured. To compare them, install Debian's package etcd-server.\n",
  );
}

function count(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError("It must be a whole number above 0.");
  return Number(text);
}
