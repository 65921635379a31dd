/** Packs Sealane once, installs that file, and uses it as a new user would. */

import { chmod, cp, mkdir, mkdtemp, readdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { chromium } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { readManifest } from "../src/layout.js";
import { runChannelExample } from "./channel-example.js";
import { testEntryPaths } from "./entry-paths.js";
import { makeRepository, npmInstall, ROOT, type Shell, sh, start } from "./machine.js";
import { ANY_PORT, followFirstBlock, newUser, submit } from "./new-user.js";
import { TOOLS, testUsersTools } from "./users-tools.js";

/** Downloads can take long, and so does everything on a busy machine. */
const TIMEOUT_MS = 1_200_000;
/** A step of the image ends before its hook does, so that the failure shows where it stood. */
const RUN_MS_MAX = TIMEOUT_MS - 120_000;
/** How long the browser waits for something on the page. */
const WAIT = { timeout: 300_000 };
const { version, bin = {} } = readManifest(ROOT);
const launch = chromiumLaunch();
/** Packing finds here what the build of this clone has compiled. */
const compiled = { TURBO_CACHE_DIR: join(ROOT, ".turbo/cache") };

describe("outside the clone", { timeout: TIMEOUT_MS }, () => {
  let dir = "";
  /** The file system of the container. Its build also makes the packed file. */
  let image: Image;
  let packed = "";

  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), "sealane-install-"));
    await chmod(dir, 0o755);
    await makeRepository(join(dir, "repository"));
    image = await buildImage(join(dir, "repository"), join(dir, "image"), compiled);
    packed = join(dir, "image/build/source", `sealane-${version}.tgz`);
  }, TIMEOUT_MS);

  afterAll(() => rm(dir, { recursive: true, force: true }));

  describe("from the packed file", () => {
    let user: Shell;
    let project: Shell;

    test("the manual's first block of commands works", async () => {
      user = await newUser(join(dir, "file"));
      project = { ...user, cwd: join(user.cwd, "my-app") };
      await followFirstBlock(user, packed);
    });

    test("a new project has one copy of Sealane, and passes its own checks", async () => {
      expect(await readdir(join(project.cwd, "node_modules"))).not.toContain("@sealane");
      await sh("npm run check", project);
      expect(await sh("npm run sim -- --seeds 4..5", project)).toContain("seed 4 passed\nseed 5 passed\n");
    });

    test("the embedded example runs without a network, and ends by itself", async () => {
      const manual = await readFile(join(ROOT, "README.md"), "utf8");
      await writeFile(join(project.cwd, "example.mjs"), /```js\n(.*?)```/s.exec(manual)[1]);
      // A new network namespace has its loopback down. Some containers allow none.
      const alone = await sh("unshare -rn true && echo unshare -rn || true", project);
      expect(await sh(`${alone.trim()} node example.mjs 2>&1`, project)).toBe(/```text\n(.*?)```/s.exec(manual)[1]);
      expect(await sh("sealane get 0000000001 --data-dir ledger", project)).toBe(
        '{"action":"invoice.approved","total":900}\n',
      );
      const verifying = "sealane verify report.html --service-cert ledger/service.pem --level recorded";
      expect(await sh(verifying, project)).toContain("complete: event 1, without a gap");
    });

    test("the command finds the application of audit logs", async () => {
      const ports = "--node 127.0.0.1:0 --api 127.0.0.1:0";
      await start(`sealane start --app sealane/audit/app --data-dir audit-node ${ports}`, user)(/The node runs/);
    });

    test("every program loads", async () => {
      for (const name of Object.keys(bin)) expect(await sh(`${name} --help`, user)).toMatch(/usage/i);
    });

    test("the example of the channel runs as two processes", () => runChannelExample(project));

    test("the report checks itself, and the command checks it", async () => {
      const [, url] = await start(`sealane start --public --data-dir audited ${ANY_PORT}`, user)(/clients: +(\S+)/);
      const operator = { ...user, env: { ...user.env, SEALANE_URL: url, SEALANE_SERVICE_CERT: "audited/service.pem" } };
      await sh("sealane put invoice-1 100 && sealane proof export --from 2020-01-01 --out audit.html", operator);
      expect(await sh("sealane verify audit.html", operator)).toContain("1 change");
      const browser = await chromium.launch(launch);
      onTestFinished(() => browser.close());
      const page = await browser.newPage({ offline: true });
      await page.goto(pathToFileURL(join(user.cwd, "audit.html")).href);
      await page.getByRole("cell", { name: "invoice-1" }).waitFor(WAIT);
    });

    test("the console shows a record", async () => {
      const [, url] = await start(`sealane start --public --data-dir shown ${ANY_PORT}`, user)(/clients: +(\S+)/);
      const operator = { ...user, env: { ...user.env, SEALANE_URL: url, SEALANE_SERVICE_CERT: "shown/service.pem" } };
      await sh("sealane put invoice-1 100", operator);
      const [, address = ""] = await start("sealane console", operator)(/console: (\S+)\n/);
      const browser = await chromium.launch(launch);
      onTestFinished(() => browser.close());
      const page = await browser.newPage();
      await page.goto(address);
      await page.getByRole("link", { name: "Data" }).click(WAIT);
      await page.getByRole("button", { name: "invoice-1" }).waitFor(WAIT);
    });

    test("a page that only connects loads the verifier later", async () => {
      const page =
        'import { connect } from "sealane/client"; globalThis.client = connect({ urls: [location.origin] });';
      await writeFile(join(project.cwd, "client.js"), page);
      await writeFile(
        join(project.cwd, "client.config.js"),
        'export default { build: { rolldownOptions: { input: "client.js" } } };',
      );
      await sh("npx vite build --config client.config.js --outDir client", project);
      expect(await sh("cd client/assets && grep -l false-proof *.js", project)).toMatch(/^evidence-\S+\n$/);
    });

    test("the command for all projects runs the application of one", async () => {
      await sh("npx vite build --ssr src/app.ts", project);
      await submit(user, "my-app/dist/app.js");
      const told = start("sealane dev my-app/dist/app.js --nodes 1", user);
      await told(/invoices runs/);
      const [, line] = await told(/Try: (.*)\n/);
      expect(await sh(line, user)).toContain("can commit");
    });

    test("the page of a new project proves who approved", async () => {
      const told = start("npm run dev", project);
      const [, url = ""] = await told(/Local: +(http:\S+)\//);
      expect(await sh((await told(/Try: (.*)\n/))[1], project)).toContain("can commit");
      const browser = await chromium.launch(launch);
      onTestFinished(() => browser.close());
      const page = await browser.newPage();
      await page.goto(url);
      await page.getByRole("link", { name: "Open the console" }).waitFor(WAIT);
      await page.getByRole("button", { name: "Submit" }).click(WAIT);
      await page.getByText("has submitted").waitFor(WAIT);
      await page.getByLabel("You are").selectOption("grace");
      await page.getByRole("button", { name: "Approve" }).click(WAIT);
      await page.getByText("Vega Shipping, approved").waitFor(WAIT);
      await page.getByRole("button", { name: "Prove" }).click(WAIT);
      await page.getByText("Caller: grace").waitFor(WAIT);
      await page.getByRole("link", { name: "Open the console" }).click(WAIT);
      await page.locator(".acting", { hasText: "Acting as ada" }).waitFor(WAIT);
    });
  });

  describe("in the tools of its users", () => {
    let project: Shell;
    beforeAll(async () => {
      project = await newUser(join(dir, "tools"));
      await writeFile(join(project.cwd, "package.json"), "{}");
      await npmInstall(`${packed} ${TOOLS}`, project);
    }, TIMEOUT_MS);
    testUsersTools(() => project);
    testEntryPaths(() => project);
  });

  test("the Containerfile's commands give a node that runs without root", async () => {
    const { root, entryPoint, user } = image;
    const PATH = [join(root, "usr/local/bin"), dirname(process.execPath), "/bin"].join(delimiter);
    const told = start(`${entryPoint} start --public --data-dir ${root}/data/node ${ANY_PORT}`, {
      cwd: root,
      env: { PATH },
      ...user,
    });
    await told(/sealane get/);
    expect((await stat(join(root, "data/node/service.pem"))).uid).not.toBe(0);
  });
});

interface Image {
  readonly root: string;
  readonly entryPoint: string;
  readonly user: Pick<Shell, "uid" | "gid">;
}

/** Follows the Containerfile without a container engine. Each stage has a folder as its root. */
async function buildImage(context: string, dir: string, env: NodeJS.ProcessEnv): Promise<Image> {
  const text = await readFile(join(context, "deploy/container/Containerfile"), "utf8");
  const isRoot = process.getuid?.() === 0; // Only root can give files away, and run as somebody else.
  let image: Image = { root: "", entryPoint: "", user: {} };
  let cwd = "";
  for (const [, word, rest = ""] of text.replaceAll("\\\n", "").matchAll(/^([A-Z]+) (.*)$/gm)) {
    const [first = "", second = "", third = ""] = rest.split(" ");
    if (word === "FROM") {
      image = { ...image, root: join(dir, third || "last") };
      await mkdir(join(image.root, "usr/local/bin"), { recursive: true });
      cwd = image.root;
    } else if (word === "WORKDIR") {
      cwd = join(image.root, first);
    } else if (word === "COPY" && first.startsWith("--from=")) {
      // The files are moved, so the last stage cannot depend on their first place.
      await mkdir(dirname(join(image.root, third)), { recursive: true });
      await rename(join(dir, first.slice(7), second), join(image.root, third));
    } else if (word === "COPY") {
      await cp(join(context, first), join(cwd, second), { recursive: true });
    } else if (word === "RUN") {
      const shell = { cwd, env: { ...env, npm_config_loglevel: "http" }, timeout: RUN_MS_MAX };
      await sh((isRoot ? "" : "chown() { :; }; ") + rest.replaceAll(" /", ` ${image.root}/`), shell);
    } else if (word === "USER" && isRoot) {
      const [uid, gid] = first.split(":").map(Number);
      image = { ...image, user: { uid, gid } };
    } else if (word === "ENTRYPOINT") {
      image = { ...image, entryPoint: JSON.parse(rest).join(" ") };
    }
  }
  return image;
}
