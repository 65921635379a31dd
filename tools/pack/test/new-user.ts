/** What a new user has, and does first. */
import { mkdir, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { ownNpm, ROOT, type Shell, start } from "./machine.js";

/** An empty folder, and an npm that has nothing installed for all projects. */
export async function newUser(cwd: string, env: NodeJS.ProcessEnv = {}): Promise<Shell> {
  await mkdir(cwd);
  return { cwd, env: { ...(await ownNpm(`${cwd}-npm`)), ...env } };
}

/** Pastes blocks into one shell, each at once. Any command that fails ends it. */
export async function paste(blocks: readonly string[], user: Shell): Promise<string> {
  const script = join(await mkdtemp(join(user.cwd, "..", "paste-")), "script");
  await writeFile(script, `${blocks.join("\n")}\necho "all is pasted"\n`);
  return (await start(`bash -e ${script}`, user)(/^.*all is pasted/s))[0];
}

export async function followReadme(user: Shell, from: string): Promise<void> {
  const [, block = ""] = /```sh\n(.*?)```/s.exec(await readFile(join(ROOT, "README.md"), "utf8")) ?? [];
  expect(await paste([block.replace("git+URL", from), "wait"], user)).toMatch(
    /Value: .*"Vega".*\nMap: invoices\nCaller: ada\n/,
  );
}
