/** Lone appends with and without a backup, which a program makes in the same process. */
import { join } from "node:path";
import { withDirectory } from "../measure/directory.js";
import { type Section, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { runNode } from "./run-node.js";

const WITHOUT = "no backup";
/** Each measure has a whole number of the backup's steps, which come every five seconds. */
const PROGRAM = `import { open } from "sealane";
  const [, path, backup] = process.argv;
  const options = { as: "ada", ...(backup && { backup }) };
  await (await open(path, options)).close();
  const ledger = await open(path, options);
  const event = { action: "invoice.approved", invoice: crypto.randomUUID(), total: 900 };
  const marks = [];
  let lateMs = 0;
  const timer = backup && setInterval(async () => {
    const reached = Number((await ledger.backupStatus()).txId.split(".")[1]);
    while (marks[0]?.seqno <= reached) lateMs = Math.max(lateMs, performance.now() - marks.shift().atMs);
  }, 500);
  async function measure(ms) {
    let count = 0;
    for (const until = performance.now() + ms; performance.now() < until; count++) {
      const { txId } = await ledger.append(event);
      if (count % 100 === 0) marks.push({ seqno: Number(txId.split(".")[1]), atMs: performance.now() });
    }
    return 1000 * ms / count;
  }
  await measure(4000);
  console.log(JSON.stringify({ microseconds: await measure(15000), lateMs }));
  clearInterval(timer);
  await ledger.close();`;

/** @param project - A folder in which `sealane` is installed. */
export async function* benchBackup(isQuick: boolean, project: string): AsyncGenerator<Section> {
  yield await withDirectory(async (directory) => {
    let runs = 0;
    const rounds = await Rounds.cold(["sealane", WITHOUT], isQuick ? 3 : 7, async (name) => {
      const path = join(directory, `${runs++}`);
      const backup = name === WITHOUT ? [] : [`${path}-backup`];
      const { stdout } = await runNode(project, ["--input-type=module", "-e", PROGRAM, path, ...backup]);
      return JSON.parse(stdout) as { microseconds: number; lateMs: number }; // The program prints this.
    });
    const measures = rounds.names.map((contestant) => ({
      what: "a lone append",
      unit: "µs",
      contestant,
      value: rounds.spread(contestant, ({ microseconds }) => microseconds),
    }));
    const verdicts = [
      verdict(
        "time of a lone append",
        WITHOUT,
        rounds.ratio("sealane", WITHOUT, ({ microseconds }) => microseconds),
      ),
      {
        what: "longest time until a write is in the backup, in s",
        contestant: "sealane",
        result: rounds.spread("sealane", ({ lateMs }) => lateMs / 1_000),
      },
    ];
    return { title: "The backup of a folder", measures, verdicts, remarks: [] };
  });
}
