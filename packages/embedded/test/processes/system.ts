/** Starts real processes, on this machine's Node.js or on another one. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import { newFolder } from "../support.js";

export interface System {
  /** The words that start Node.js. */
  readonly node: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
  /** What a program imports to get `open`. */
  readonly entry: string;
  readonly actor: string;
  readonly worker: string;
}

const here = (file: string) => fileURLToPath(new URL(file, import.meta.url));

export const LINUX: System = {
  node: [process.execPath],
  entry: new URL("../../dist/index.js", import.meta.url).href,
  actor: here("actor.mjs"),
  worker: here("worker.mjs"),
};

export const WITH_POWER_CUTS: System = { ...LINUX, node: [...LINUX.node, "--import", here("power-cut.mjs")] };

/** @param limits - See `limits.mjs`. */
export function limited(limits: string, system = LINUX): System {
  return { ...system, node: [...system.node, "--import", here("limits.mjs")], env: { LIMITS: limits } };
}

/** The process writes to `log` and `log.errors`, and is killed when the test ends. */
export function launch({ node: [command, ...words], env }: System, args: readonly string[], log: string) {
  const files = [openSync(log, "w"), openSync(`${log}.errors`, "w")];
  const child = spawn(command, [...words, ...args], { stdio: ["ignore", ...files], env: { ...process.env, ...env } });
  for (const file of files) closeSync(file);
  const ended = once(child, "close");
  const kill = async () => {
    child.kill("SIGKILL");
    await ended;
  };
  onTestFinished(kill);
  return { child, ended, kill, errors: () => readFileSync(`${log}.errors`, "utf8") };
}

/** @returns a function that has `actor.mjs` do a step, with `kill` and `child`. */
export async function actorOn(system: System) {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { child, ended, kill, errors } = launch(
    system,
    [system.actor, `${server.address().port}`, system.entry],
    await newFolder("log"),
  );
  const orEnded = (promise) =>
    Promise.race([promise, ended.then(() => Promise.reject(new Error(`the actor has ended: ${errors()}`)))]);
  const [socket] = await orEnded(once(server, "connection")).finally(() => server.close());
  const answers = createInterface({ input: socket }).on("error", () => {});
  const step = async (...words) => {
    socket.write(`${JSON.stringify(words)}\n`);
    const { result, error } = JSON.parse((await orEnded(once(answers, "line")))[0]);
    if (error !== undefined) throw Object.assign(new Error(error.message), error);
    return result;
  };
  return Object.assign(step, { child, kill });
}

export async function openedOn(system: System, folder: string, options = {}) {
  const actor = await actorOn(system);
  await actor("open", folder, options);
  return actor;
}
