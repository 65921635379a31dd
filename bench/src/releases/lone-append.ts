/** Lone appends to a folder, beside an earlier release. */
import { join } from "node:path";
import { runNode } from "../embedded/run-node.js";
import { withDirectory } from "../measure/directory.js";
import { type Section, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { bundleIn, REPOSITORY } from "./short-lived.js";

const EARLIER = "earlier release";
const NAMES = ["sealane", EARLIER] as const;
const PARTS = { firstUs: "a lone append in the first 200", warmUs: "a lone append after 5,000" } as const;

/** The event has 138 bytes as JSON. */
const PROGRAM = `import { open } from "./embedded-index.js";
  const ledger = await open(process.argv[1], { as: "ada" });
  let number = 100_000;
  async function append(count) {
    const began = performance.now();
    for (let left = count; left > 0; left--)
      await ledger.append({ action: "invoice.approved", invoice: "2027-" + number++, total: 900,
        currency: "EUR", by: "ada@example.com", note: "in a weekly payment run" });
    return (1000 * (performance.now() - began)) / count;
  }
  const [firstUs, , warmUs] = [await append(200), await append(4800), await append(2000)];
  await ledger.close();
  console.log(JSON.stringify({ firstUs, warmUs }));`;

type Times = Readonly<Record<keyof typeof PARTS, number>>;

/** @param release - A built checkout. */
export async function benchLoneAppend(isQuick: boolean, release: string): Promise<Section> {
  const rounds = await Rounds.cold(NAMES, isQuick ? 3 : 7, (name) =>
    withDirectory(async (directory): Promise<Times> => {
      const bundle = bundleIn(name === EARLIER ? release : REPOSITORY);
      return JSON.parse((await runNode(bundle, ["--input-type=module", "-e", PROGRAM, join(directory, "l")])).stdout);
    }),
  );
  const parts = (["firstUs", "warmUs"] as const).map((key) => ({ what: PARTS[key], of: (times: Times) => times[key] }));
  return {
    title: "Lone appends to a folder",
    measures: parts.flatMap(({ what, of }) =>
      NAMES.map((contestant) => ({ what, unit: "µs", contestant, value: rounds.spread(contestant, of) })),
    ),
    verdicts: parts.map(({ what, of }) => verdict(`time of ${what}`, EARLIER, rounds.ratio(...NAMES, of))),
    remarks: [],
  };
}
