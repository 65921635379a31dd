/**
 * Runs an operator's pages in order, on one service. In a block `console`, a line after `$ `
 * is a command, and lines after `> ` continue it. The other lines are its output, where `…` stands
 * for any text. All commands run in one shell. Each machine of the pages has a network of its own.
 */

import { spawn } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { need } from "@sealane/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { finished, MAIN } from "./command.js";

const PAGES = ["operations.md", "planned-changes.md", "reference/commands.md", "disasters.md", "backup.md"];
/** The pages have some hundred commands. On a busy machine each takes many seconds. */
const RUN_MS_MAX = 1_800_000;
/** Lets the shell make networks, also without root. */
const NETWORK = ["--net", "--map-root-user", "--kill-child"];
/**
 * Connects four machines and the shell. `on HOST` runs a command on one of them. Where the kernel
 * has no bridges, all machines share one network, and each has an address in it.
 */
const MACHINES = `ip link set lo up
hosts="10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4"
if ip link add hub type bridge 2> /dev/null && ip link add test type veth 2> /dev/null; then
  ip link del test
  ip addr add 10.0.0.9/24 dev hub && ip link set hub up
  for host in $hosts; do
    unshare --net sleep ${RUN_MS_MAX / 1_000} & machine=$!
    # The process has its network as soon as it runs the other program.
    until [ "$(readlink /proc/$machine/ns/net)" != "$(readlink /proc/$$/ns/net)" ]; do sleep 0.1; done
    ip link add "up\${host##*.}" type veth peer name eth0 netns $machine
    ip link set "up\${host##*.}" master hub up
    nsenter --target $machine --net sh -c "ip link set lo up; ip addr add $host/24 dev eth0; ip link set eth0 up"
    echo "nsenter --target $machine --net" > "machine.$host"
  done
else
  for host in $hosts; do ip addr add $host/32 dev lo; echo env > "machine.$host"; done
fi
`;
const ON = `#!/bin/sh
machine="machine.$1"; shift
exec $(cat "$machine") "$@"
`;

interface Step {
  readonly command: string;
  readonly output: readonly string[];
}

function stepsIn(page: string): Step[] {
  const steps: { command: string; output: string[] }[] = [];
  for (const [, block = ""] of page.matchAll(/^```console\n(.*?)^```$/gms)) {
    for (const line of block.split("\n").slice(0, -1)) {
      const last = steps.at(-1);
      if (line.startsWith("$ ")) steps.push({ command: line.slice(2), output: [] });
      else if (line.startsWith("> ") && last !== undefined) last.command += `\n${line.slice(2)}`;
      else last?.output.push(line);
    }
  }
  return steps;
}

/** Writes the application of the page, beside a package `sealane` that leads to this build. */
async function writeApplication(dir: string, source: string): Promise<void> {
  const installed = join(dir, "node_modules", "sealane");
  await mkdir(installed, { recursive: true });
  await writeFile(join(installed, "package.json"), JSON.stringify({ exports: { "./*": "./*.mjs" } }));
  for (const name of ["kv", "node"]) {
    const built = new URL(`../../../packages/${name}/dist/index.js`, import.meta.url);
    await writeFile(join(installed, `${name}.mjs`), `export * from ${JSON.stringify(built.href)};`);
  }
  await writeFile(join(dir, "ships.mjs"), source);
}

/** Matches the output of a step. Other output is shown in the failure. */
function matching({ output }: Step): unknown {
  const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  const lines = output.map((line) => `${line.split("…").map(literal).join(".+")}\n`);
  return expect.stringMatching(new RegExp(`^${lines.join("")}$`));
}

test("every command of an operator's pages prints what they say", { timeout: RUN_MS_MAX + 60_000 }, async () => {
  need("unshare", "ip");
  const dir = await mkdtemp(join(tmpdir(), "sealane-operations-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const texts = PAGES.map((name) => readFile(new URL(`../../../docs/${name}`, import.meta.url), "utf8"));
  const page = (await Promise.all(texts)).join("\n");
  const steps = stepsIn(page);
  await writeApplication(dir, /^```js\n(.*?)^```$/ms.exec(page)?.[1] ?? "");
  const programs = { sealane: `#!/bin/sh\nexec "${process.execPath}" "${MAIN}" "$@"\n`, on: ON };
  for (const [name, text] of Object.entries(programs)) await writeFile(join(dir, name), text, { mode: 0o755 });
  // A command in braces runs in the shell itself, so its variables stay.
  const script = steps.map(({ command }, index) => `{ ${command}\n} > out.${index} 2> err.${index}\n`);
  await writeFile(join(dir, "script"), [MACHINES, ...script, "kill $(jobs -p); wait\n"].join(""));
  // A pause of a busy machine must not cause an election.
  const env = { PATH: `${dir}${delimiter}${process.env.PATH}`, SEALANE_ELECTION_TIMEOUT: "5s" };
  const ended = await finished(spawn("unshare", [...NETWORK, "bash", "script"], { cwd: dir, env }), RUN_MS_MAX);
  for (const [index, step] of steps.entries()) {
    const [out, err] = await Promise.all(["out", "err"].map((name) => readFile(join(dir, `${name}.${index}`), "utf8")));
    expect({ command: step.command, out, err }).toEqual({ command: step.command, out: matching(step), err });
  }
  expect(ended.stderr).toBe("");
});
