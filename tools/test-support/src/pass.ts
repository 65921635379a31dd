/** Lets a deep test run one of the repository's commands. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished } from "vitest";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

/**
 * Runs a script of Node.js from the root, shows its output, and expects that it succeeds.
 * @param env - Added to the environment.
 */
export async function expectToPass(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<void> {
  // The command may start Vitest itself, which must not take itself for a worker of this run.
  const own = Object.entries(process.env).filter(([name]) => !/^VITEST|^SEALANE_WATCH$|^NODE_OPTIONS$/.test(name));
  const child = spawn(process.execPath, args, {
    cwd: ROOT,
    env: { ...Object.fromEntries(own), ...env },
    stdio: ["ignore", "inherit", "inherit"],
  });
  onTestFinished(() => void child.kill());
  const [code] = await once(child, "exit");
  const settings = Object.entries(env).map(([name, value]) => `${name}=${value}`);
  expect(code, [...settings, "node", ...args].join(" ")).toBe(0);
}
