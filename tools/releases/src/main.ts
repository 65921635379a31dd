/** Records a release, or prints what today's code breaks. README.md shows the commands. */
import { execFileSync } from "node:child_process";
import { appendFileSync, mkdirSync, realpathSync, writeFileSync } from "node:fs";
import path from "node:path";
import { program } from "commander";
import { allSamples, recordedBytes, recordOf } from "./bytes.js";
import { findBreaks } from "./find-breaks.js";
import { formatLists, readLists } from "./lists.js";
import { recordPrograms } from "./record-programs.js";
import { recordTypes } from "./record-types.js";
import { readExceptions, recordPath, TODAY } from "./release.js";

program
  .command("record")
  .description("write down what a release offers")
  .argument("<version>", "such as 0.3.0")
  .argument("<checkout>", "a built checkout of that release")
  .action((version: string, checkout: string) => record(version, realpathSync(checkout)));
program
  .command("bytes")
  .description("write down the bytes of each sample that has no record yet")
  .argument("<version>", "the first release that has these samples")
  .action(recordBytes);
program
  .command("breaks")
  .description("print each break that has no exception")
  .argument("[text]", "only breaks whose line has this text, such as @sealane/kv")
  .action(printBreaks);
await program.parseAsync();

async function record(version: string, root: string): Promise<void> {
  const files = {
    "commit.txt": execFileSync("git", ["rev-parse", "HEAD"], { cwd: root, encoding: "utf8" }),
    "exports.d.ts": recordTypes(root),
    "lists.txt": formatLists(await readLists({ root, modules: "dist" })),
    ...Object.fromEntries(recordPrograms(root)),
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(recordPath(version, name)), { recursive: true });
    writeFileSync(recordPath(version, name), text);
  }
}

async function recordBytes(version: string): Promise<void> {
  const recorded = recordedBytes();
  for (const [key, sample] of await allSamples(TODAY)) {
    if (recorded.has(key)) continue;
    mkdirSync(recordPath(version, ""), { recursive: true });
    appendFileSync(recordPath(version, "bytes.txt"), `${key} ${recordOf(sample)}\n`);
  }
}

async function printBreaks(text = ""): Promise<void> {
  for (const [version, breaks] of await findBreaks(TODAY)) {
    const allowed = new Set(Object.values(readExceptions(version)).flat());
    for (const { place, what } of breaks) {
      const line = `${version}: ${place} ${what}\n`;
      if (allowed.has(place) || !line.includes(text)) continue;
      process.stdout.write(line);
      process.exitCode = 1;
    }
  }
}
