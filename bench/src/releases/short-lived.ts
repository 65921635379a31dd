/** A new process that connects, appends once and ends, beside the client of an earlier release. */
import { createHash, randomBytes, X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { apiKey, recordsApp } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { formatSetting } from "@sealane/wire/internal";
import { runNode } from "../embedded/run-node.js";
import { type Section, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";

export const REPOSITORY = fileURLToPath(new URL("../../..", import.meta.url));
/** The files that Node.js loads from the package `sealane`. `pnpm build` makes them. */
const BUNDLE = "tools/pack/dist/dist/bundle";
const FILES = { sealane: "./embedded-index.js", "sealane/client": "./client-index.js" };
const EARLIER = "earlier release";
const ENTRY_POINTS = ["sealane", "sealane/client"] as const;

/** @throws {Error} if the checkout is not built. */
export function bundleIn(checkout: string): string {
  const bundle = join(checkout, BUNDLE);
  if (!existsSync(bundle)) throw new Error(`${bundle} is missing. Run "pnpm build" in that checkout.`);
  return bundle;
}

/** @param release - A built checkout. The node is always that of this release. */
export async function benchShortLived(isQuick: boolean, release: string): Promise<Section> {
  const key = randomBytes(32).toString("hex");
  const app = { ...recordsApp, authenticate: [apiKey()] };
  const cluster = await startCluster({ app, nodes: 1, users: { web: { apiKey: key, roles: [] } } });
  try {
    const { urls, serviceCertificate, nodes } = cluster;
    const spki = new X509Certificate(serviceCertificate).publicKey.export({ type: "spki", format: "der" });
    const fingerprint = createHash("sha256").update(spki).digest("hex");
    const setting = formatSetting({ key, addresses: nodes.map(({ apiAddress }) => apiAddress), fingerprint });
    const options = `{ ...${JSON.stringify({ urls, serviceCertificate })}, headers: () => ({ "x-api-key": "${key}" }) }`;
    const rounds = await Rounds.run([...ENTRY_POINTS, EARLIER], isQuick ? 21 : 101, (name) =>
      name === EARLIER
        ? processorMs(release, "sealane/client", options)
        : processorMs(REPOSITORY, name, `"${setting}"`),
    );
    const what = "processor time of a process that appends once";
    const verdicts = ENTRY_POINTS.map((name) => ({
      ...verdict(what, EARLIER, rounds.ratio(name, EARLIER)),
      contestant: name,
    }));
    return {
      title: "A short-lived process",
      measures: rounds.names.map((name) => ({ what, unit: "ms", contestant: name, value: rounds.spread(name) })),
      verdicts,
      remarks: rounds.ratio("sealane", EARLIER).median > 1 ? [`The ${what} has grown.`] : [],
    };
  } finally {
    await cluster.stop();
  }
}

/** @returns the time of all threads, from the start of Node.js on. */
async function processorMs(checkout: string, entryPoint: keyof typeof FILES, argument: string): Promise<number> {
  const program = `import { connect } from "${FILES[entryPoint]}";
    process.on("exit", () => {
      const { user, system } = process.cpuUsage();
      console.log((user + system) / 1000);
    });
    await connect(${argument}).append({ action: "invoice.approved", total: 900 });`;
  return Number((await runNode(bundleIn(checkout), ["--input-type=module", "-e", program])).stdout);
}
