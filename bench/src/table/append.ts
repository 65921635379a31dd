/** Measures the command `sealane append` from its start to its end, as its user sees it. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { open, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { withDirectory } from "../measure/directory.js";
import type { Section } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { NODES } from "../servers/field.js";
import { type SealaneServers, startSealane } from "../servers/sealane.js";

const CURVES = ["P-384", "P-256"] as const;
const COMMAND = join(dirname(createRequire(import.meta.url).resolve("@sealane/cli/package.json")), "dist", "main.js");

export interface AppendEffort {
  readonly rounds: number;
  readonly lines: number;
}

export function benchAppend({ rounds: count, lines }: AppendEffort): Promise<Section> {
  return withDirectory(async (dir) => {
    const file = join(dir, "lines.ndjson");
    const text = "v".repeat(100);
    await writeFile(file, Array.from({ length: lines }, (_, line) => `${JSON.stringify({ line, text })}\n`).join(""));
    const services = new Map<string, SealaneServers>();
    let runs = 0;
    const append = async (curve: string): Promise<number> => {
      const service = join(dir, curve, "node0", "service.pem");
      const url = services.get(curve)?.target.url ?? "";
      const args = ["append", file, "--prefix", `run${runs++}`, "--url", url, "--service-cert", service];
      const output = await open(join(dir, "transactions.txt"), "w");
      const startMs = performance.now();
      const command = spawn(process.execPath, [COMMAND, ...args], { stdio: ["ignore", output.fd, "inherit"] });
      const [code] = await once(command, "exit");
      const ms = performance.now() - startMs;
      await output.close();
      if (code !== 0) throw new Error(`sealane append ended with ${code}`);
      return (1000 * lines) / ms;
    };
    try {
      for (const curve of CURVES) services.set(curve, await startSealane(join(dir, curve), NODES, curve));
      const rounds = await Rounds.run(CURVES, count, append);
      const what = "lines a second of `sealane append`";
      const verdicts = CURVES.map((contestant) => {
        return { what, contestant, result: rounds.spread(contestant) };
      });
      const remarks = [`\`sealane append\` had ${lines.toLocaleString("en")} lines of 120 B.`];
      return { title: "The command `sealane append`", measures: [], verdicts, remarks };
    } finally {
      await Promise.all([...services.values()].map((service) => service.stop()));
    }
  });
}
