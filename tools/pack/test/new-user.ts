/** What a new user has, and does first. */
import { mkdir, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { ownNpm, ROOT, type Shell, sh, start } from "./machine.js";

export const ANY_PORT = "--node 127.0.0.1:0 --api 127.0.0.1:0";

/** An empty folder, and an npm that has nothing installed for all projects. */
export async function newUser(cwd: string, env: NodeJS.ProcessEnv = {}): Promise<Shell> {
  await mkdir(cwd);
  return { cwd, env: { ...(await ownNpm(`${cwd}-npm`)), ...env } };
}

/** Pastes blocks into one shell, each at once. Any command that fails ends it. */
async function paste(blocks: readonly string[], user: Shell): Promise<string> {
  const script = join(await mkdtemp(join(user.cwd, "..", "paste-")), "script");
  await writeFile(script, `${blocks.join("\n")}\necho "all is pasted"\n`);
  return (await start(`bash -e ${script}`, user)(/^.*all is pasted/s))[0];
}

export async function followFirstBlock(user: Shell, from: string): Promise<void> {
  const [, block = ""] = /```sh\n(.*?)```/s.exec(await readFile(join(ROOT, "docs/start.md"), "utf8")) ?? [];
  expect(await paste([block.replace("git+URL", from), "wait"], user)).toMatch(
    /Value: .*"Vega".*\nMap: invoices\nCaller: ada\n/,
  );
}

/**
 * A block `diff` becomes an edit of the application. A block `text` is a part of the output. No
 * command and no node may print a warning.
 */
export async function followTutorial(user: Shell): Promise<void> {
  const blocks = [...(await readFile(join(ROOT, "docs/tutorial.md"), "utf8")).matchAll(/^```(\w+)\n(.*?)^```$/gms)];
  const edit = (diff: string): string => {
    const side = (hunk: string, sign: string) =>
      hunk
        .split("\n")
        .flatMap((line) => (line[0] === sign ? line.slice(1) : []))
        .join("\n");
    const edits = diff.split("\n\n").map((hunk) => [side(hunk, "-"), side(hunk, "+")]);
    return `node <<'END'
      const fs = require("node:fs");
      let text = fs.readFileSync("src/app.ts", "utf8");
      for (const [from, to] of ${JSON.stringify(edits)}) text = text.includes(from) ? text.replace(from, to) : process.exit(1);
      fs.writeFileSync("src/app.ts", text);\nEND\nnpm run check`;
  };
  const steps = blocks.flatMap(([, type, text]) => (type === "text" ? [] : type === "diff" ? edit(text) : text));
  const output = await paste(["exec 2>&1", ...steps.flatMap((step) => [step, "cat *.log 2>/dev/null || true"])], user);
  expect(output.match(/^(sealane: (?!waiting )|\(node:\d+\) |\s*warning:).*/gm)).toBeNull();
  expect(output).toMatch(/Tests +2 passed/);
  // A command may say that it waits for the nodes, which the tutorial has just started.
  expect(output.split("\n").filter((line) => /^(sealane: (?!waiting for)|warning)|Warning: /.test(line))).toEqual([]);
  for (const [, type, text] of blocks)
    if (type === "text") for (const line of text.split("\n")) expect(output).toContain(line);
}

/**
 * Starts the application of a new project. A wrong copy of the framework would answer otherwise.
 */
export async function submit(user: Shell, app: string): Promise<void> {
  const data = await mkdtemp(join(user.cwd, "data-"));
  const [, url] = await start(`sealane start --data-dir ${data} ${ANY_PORT} --app ${app}`, user)(/clients: +(\S+)/);
  const shell = { ...user, env: { ...user.env, SEALANE_URL: url, SEALANE_SERVICE_CERT: join(data, "service.pem") } };
  await sh(`sealane user add ada --role clerk --api-key ${data}.key --member-key ${data}/member0.private.pem`, shell);
  const put = `sealane call PUT /invoices/1 '{"supplier":"Vega","total":9}' --user-api-key ${data}.key`;
  expect(JSON.parse(await sh(put, shell))).toMatchObject({ status: "committed" });
  expect(await sh(`${put} 2>&1 || true`, shell)).toContain("an invoice has this number already");
}
