/** Runs the example in the README of `@sealane/channel`, each file as a process. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { ROOT, type Shell, sh, start } from "./machine.js";

/** @param entryPoint - Its name in this installation. Only that and the port are replaced. */
export async function runChannelExample(user: Shell, entryPoint = "sealane/channel/tcp"): Promise<void> {
  const readme = await readFile(join(ROOT, "packages/channel/README.md"), "utf8");
  const write = async (name: string, port = "0"): Promise<string> => {
    const [, code = ""] = new RegExp(`\`\`\`js\\n// ${name}\\n(.*?)\`\`\``, "s").exec(readme) ?? expect.fail(name);
    await writeFile(join(user.cwd, name), code.replace("sealane/channel/tcp", entryPoint).replace("7400", port));
    return `node ${name}`;
  };
  await sh(await write("setup.mjs"), user);
  const [, port] = await start(await write("server.mjs"), user)(/Listening on port (\d+)\n/);
  const printed = await sh(await write("client.mjs", port), user);
  expect(printed).toBe("Got 104857600 bytes from client\n");
  expect(readme).toContain(printed);
}
