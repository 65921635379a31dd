/** What the commands need for large auditors' files, beside those of an earlier release. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { connect, type ProvingClient } from "@sealane/client";
import { withDirectory } from "../measure/directory.js";
import { type Measure, type Section, type Verdict, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { spreadOf } from "../measure/statistics.js";
import { cpuMs, poll } from "../servers/servers.js";

const [TODAY, EARLIER] = ["sealane", "earlier release"] as const;
const COMMAND = "apps/cli/dist/main.js";
const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const FIRST_PORT = 28_400;
const IN_FLIGHT = 256;
const BATCH = 1_000;
const HEAP = "--max-old-space-size=256";
/** A command prints its own usage when it ends. */
const REPORT = `--import=data:text/javascript,process.on("exit",()=>console.error(JSON.stringify(process.resourceUsage())))`;

interface Usage {
  /** That of the command and the node together. */
  readonly cpuS: number;
  readonly memoryMb: number;
}

interface Service {
  readonly client: ProvingClient;
  /** Runs the command of the service's release, and throws unless it ends with 0. */
  run(...args: string[]): Promise<Usage>;
  stop(): Promise<void>;
}

export async function* benchFiles(quick: boolean, release: string): AsyncGenerator<Section> {
  yield await withDirectory((dir) => benchPeriod(dir, release, quick ? 10_000 : 100_000));
  yield await withDirectory((dir) => benchState(dir, quick ? 50_000 : 1_000_000));
}

async function benchPeriod(dir: string, release: string, changes: number): Promise<Section> {
  const services = new Map<string, Service>();
  const [measures, verdicts]: [Measure[], Verdict[]] = [[], []];
  try {
    for (const [name, root] of [
      [TODAY, ROOT],
      [EARLIER, release],
    ] as const) {
      const service = await start(root, join(dir, name), FIRST_PORT + 2 * services.size);
      services.set(name, service);
      let next = 0;
      const write = async (): Promise<void> => {
        while (next < changes) await service.client.put(`invoice-${next}`, { total: next++ });
      };
      await Promise.all(Array.from({ length: IN_FLIGHT }, write));
    }
    const commands = {
      making: (file: string) => ["proof", "export", "--from", "2020-01-01", "--force", "--out", file],
      checking: (file: string) => ["proof", "verify", file],
    };
    for (const [task, argsOf] of Object.entries(commands)) {
      const what = `${task} a file of ${changes.toLocaleString("en")} changes`;
      const memory: number[] = [];
      const rounds = await Rounds.run([TODAY, EARLIER], 3, async (name) => {
        const usage = await services.get(name)?.run(...argsOf(join(dir, `${name}.html`)));
        if (name === TODAY) memory.push(usage?.memoryMb ?? 0);
        return usage?.cpuS ?? 0;
      });
      measures.push(...rounds.names.map((name) => ({ what, contestant: name, unit: "s", value: rounds.spread(name) })));
      verdicts.push(verdict(`${what}: CPU`, EARLIER, rounds.ratio(TODAY, EARLIER)));
      verdicts.push({ what: `${what}: MB of memory`, contestant: TODAY, result: spreadOf(memory) });
    }
    return { title: "A period", measures, verdicts, remarks: [] };
  } finally {
    for (const service of services.values()) await service.stop();
  }
}

async function benchState(dir: string, keys: number): Promise<Section> {
  const service = await start(ROOT, join(dir, "node"), FIRST_PORT);
  try {
    for (let first = 0; first < keys; first += BATCH)
      await service.client.putMany(Array.from({ length: BATCH }, (_, at) => [`account-${first + at}`, at] as const));
    const [at, file] = [new Date().toISOString(), join(dir, "state.html")];
    const usages = {
      making: await service.run("proof", "state", "--at", at, "--out", file),
      checking: await service.run("verify", file, "--at", at, "--level", "recorded"),
    };
    const verdicts = Object.entries(usages).flatMap(([task, { cpuS, memoryMb }]) => {
      const what = `${task} a state of ${keys.toLocaleString("en")} keys`;
      return [
        { what: `${what}: s of CPU`, contestant: TODAY, result: spreadOf([cpuS]) },
        { what: `${what}: MB of memory`, contestant: TODAY, result: spreadOf([memoryMb]) },
      ];
    });
    return { title: "A state", measures: [], verdicts, remarks: [] };
  } finally {
    await service.stop();
  }
}

/** Starts one node with the command in the checkout `root`. */
async function start(root: string, dataDir: string, port: number): Promise<Service> {
  const [command, url, certificate] = [join(root, COMMAND), `https://127.0.0.1:${port}`, join(dataDir, "service.pem")];
  const addresses = ["--api", `127.0.0.1:${port}`, "--node", `127.0.0.1:${port + 1}`];
  const node = spawn(process.execPath, [command, "start", "--data-dir", dataDir, ...addresses], { stdio: "ignore" });
  const ended = once(node, "exit");
  const pids = node.pid === undefined ? [] : [node.pid];
  const serviceCertificate = await poll("a node", () => readFile(certificate, "utf8").catch(() => undefined));
  const client = connect({ urls: [url], serviceCertificate });
  const env = { ...process.env, SEALANE_URL: url, SEALANE_SERVICE_CERT: certificate };
  return {
    client,
    async run(...args) {
      const beforeMs = cpuMs(pids);
      const { stderr } = await promisify(execFile)(process.execPath, [HEAP, REPORT, command, ...args], { env });
      const usage: NodeJS.ResourceUsage = JSON.parse(stderr.trim().split("\n").at(-1) ?? "");
      const ownMs = (usage.userCPUTime + usage.systemCPUTime) / 1_000;
      return { cpuS: (ownMs + cpuMs(pids) - beforeMs) / 1_000, memoryMb: usage.maxRSS / 1_024 };
    },
    async stop() {
      client.close();
      node.kill();
      await ended;
    },
  };
}
