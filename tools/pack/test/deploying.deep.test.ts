/**
 * Runs docs/deploying.md as it is written, with the installed package and `examples/web-log`. Each
 * machine is an address on loopback.
 */
import { existsSync } from "node:fs";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { freePorts } from "../../../packages/node/src/testing.js";
import { packBuilt } from "./built-package.js";
import { npmInstall, ROOT, sh, start } from "./machine.js";
import { newUser } from "./new-user.js";
import { NEXT_ENV } from "./users-tools.js";

const NETWORK = `127.${128 + (process.pid % 100)}.${(process.pid >> 7) % 250}`;
const PATIENTLY = { interval: 200, timeout: 120_000 };

const page = await readFile(join(ROOT, "docs/deploying.md"), "utf8");
const sections = Object.fromEntries(page.split(/^## /m).map((text) => [text.split("\n")[0], text]));
const commandsOf = (title: string): string[] =>
  [...sections[title].matchAll(/```sh\n(.*?)```/gs)].flatMap(([, text]) => text.trim().split("\n"));

test("two commands serve the folder, and six lead to three nodes", () => {
  const [serving, growing] = ["Serve the folder", "Grow to three nodes"].map(commandsOf);
  expect(serving.length).toBeLessThanOrEqual(2);
  expect(serving.length + growing.length).toBeLessThanOrEqual(6);
  expect([...serving, ...growing].filter((line) => /[;|&]|\$\(/.test(line))).toEqual([]);
  expect(Object.keys(sections).slice(1, 3)).toEqual(["Serve the folder", "Grow to three nodes"]);
});

test.runIf(process.platform === "linux")(
  "the example moves from a folder to three nodes, and loses the first",
  async () => {
    const dir = await mkdtemp(join(tmpdir(), "sealane-deploying-"));
    onTestFinished(() => rm(dir, { recursive: true, force: true, maxRetries: 5 }));
    const user = await newUser(join(dir, "project"), NEXT_ENV);
    const project = { ...user, env: { ...user.env, PATH: `${user.cwd}/node_modules/.bin:${user.env.PATH}` } };
    const at = (name: string): string => join(project.cwd, name);
    await cp(join(ROOT, "examples/web-log"), project.cwd, { recursive: true });
    await npmInstall(await packBuilt(join(dir, "package")), project);
    // The changed line of the page must fit the types of the rest of the program.
    const [before, after] = ["-", "+"].map((sign) => new RegExp(`^\\${sign}(const ledger.*)`, "m").exec(page)[1]);
    const code = await readFile(at("app/log.ts"), "utf8");
    for (const [name, line] of Object.entries({ before, after }))
      await writeFile(at(`app/${name}.ts`), code.replace(/const \{ AUDIT_LOG.*?;\n\n/s, `${line}\n`));
    await sh("npm run build && rm -r ledger && cp -r .next/static .next/standalone/.next/", project);
    await cp(at(".next/standalone"), join(dir, "server"), { recursive: true, verbatimSymlinks: true });
    const authority = await startAuthority(join(dir, "authority"));
    await cp(authority.rootFile, at("authority.pem"));

    /** Runs a line until the test ends, or until it gets a signal. */
    async function running(line: string, shell = project) {
      const told = start(`echo "pid $$"; exec ${line}`, shell);
      const [, pid] = await told(/pid (\d+)/);
      const end = (signal: string) =>
        Promise.resolve(process.kill(Number(pid), signal)).then(() => told(/$never/).catch(String));
      return { told, end };
    }
    const sent: string[] = [];
    async function web(env: object) {
      const [port] = await freePorts(1);
      const shell = { cwd: join(dir, "server"), env: { ...NEXT_ENV, ...env, HOSTNAME: "127.0.0.1", PORT: `${port}` } };
      const server = await running("node server.js", shell);
      await server.told(/Ready in/);
      const url = `http://127.0.0.1:${port}`;
      const get = async (path: string): Promise<string> => {
        const answer = await fetch(url + path);
        expect(answer.status, path).toBe(200);
        return answer.text();
      };
      const [action] = /\$ACTION_ID_\w+/.exec(await get("/"));
      /** Sends the form as a browser without scripts does. */
      async function approve(phase: string): Promise<void> {
        const invoice = `${phase}-${sent.length}`;
        sent.push(invoice);
        const body = new FormData();
        const fields = { [action]: "", user: "Zoë", invoice, supplier: "Vega", total: "900", approve: "yes" };
        for (const [name, value] of Object.entries(fields)) body.set(name, value);
        expect((await fetch(url, { method: "POST", body, redirect: "manual" })).status, invoice).toBe(303);
      }
      return { ...server, get, approve };
    }
    const values = {};
    const filled = (line: string): string =>
      line.replace(/db(\d)\.example\.com/g, `${NETWORK}.3$1`).replace(/FINGERPRINT|NODE\d_ID/g, (name) => values[name]);
    const setting = async () => (await readFile(at("ledger/setting.txt"), "utf8")).trim();

    const inFolder = await web({ LEDGER: at("ledger"), TIMESTAMP_URL: authority.url });
    await inFolder.approve("folder");
    await inFolder.get("/report");
    await cp(at("ledger/service.pem"), at("service.pem"));
    await inFolder.approve("folder");
    await inFolder.end("SIGTERM");

    const [serve, moveKeys] = commandsOf("Serve the folder");
    const first = await running(filled(serve));
    [, values.FINGERPRINT] = await first.told(/sealane join --url \S+\/(\w+)/);
    await sh(moveKeys, project);
    const served = await web({ AUDIT_LOG: await setting() });
    await served.approve("one");

    const [join2, join3, ...approvals] = commandsOf("Grow to three nodes");
    const joiners = [await running(filled(join2)), await running(filled(join3))];
    for (const [index, { told }] of joiners.entries())
      [, values[`NODE${index + 2}_ID`]] = await told(/sealane trust (\w+)/);
    for (const line of approvals) await sh(filled(line), project);
    for (const { told } of joiners) await told(/takes part/);
    await expect.poll(setting, PATIENTLY).toMatch(/,.*,/);
    const AUDIT_LOG = await setting();
    await sh(filled(commandsOf("More API keys")[0]), project);

    // This server has only the first address. Its users keep working through the failover.
    let isBusy = true;
    const users = [
      () => served.approve("three"),
      () => served.approve("three"),
      () => served.get("/users/Zo%C3%AB"),
      () => served.get("/report"),
    ].map(async (request) => {
      while (isBusy) await request();
    });
    const allUsers = Promise.all(users);
    const untilMore = async (count: number): Promise<void> => {
      const wanted = sent.length + count;
      await Promise.race([expect.poll(() => sent.length, PATIENTLY).toBeGreaterThan(wanted), allUsers]);
    };
    await untilMore(100);
    const printed = await first.end("SIGKILL");
    await untilMore(50);
    isBusy = false;
    await allUsers;
    await (await web({ AUDIT_LOG })).approve("new");

    const [exporting, verifying] = commandsOf("Time stamps and backups");
    await sh(exporting, { ...project, env: { ...project.env, AUDIT_LOG } });
    const verdict = await sh(`${verifying} --list 2>&1`, project);
    expect(verdict).toMatch(new RegExp(`complete: events 1 to ${sent.length}, without a gap.*with time stamps`));
    expect(verdict.match(/(?<="invoice": ?")[\w-]+/g).sort()).toEqual(sent.sort());

    const limited = `import { readFileSync } from "node:fs";
    import { connect } from "sealane";
    const ledger = connect(readFileSync("billing.setting.txt", "utf8"));
    console.log((await ledger.log("acme").append(1)).key, await ledger.append(1).catch(({ code }) => code));`;
    await writeFile(at("billing.mjs"), limited);
    expect(await sh("node billing.mjs", project)).toBe("acme/0000000001 forbidden\n");
    expect(existsSync(at("ledger/member0.private.pem"))).toBe(false);
    expect(printed + (await served.end("SIGTERM"))).not.toContain(/\/\/(\w+)@/.exec(AUDIT_LOG)[1]);
  },
);
