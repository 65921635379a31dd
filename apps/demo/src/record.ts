/**
 * `pnpm record`: takes the tour in a browser, and makes the moving picture of the README from it.
 * This needs Chromium, and `img2webp` from the WebP tools.
 *
 * Each picture stays for as long as its text takes to read, however long the nodes needed for it.
 * So a recording says nothing about speed, and one from a busy machine looks like any other.
 */
import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs, promisify } from "node:util";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { chromium, type Page } from "playwright-core";
import { Cluster } from "./cluster/cluster.js";
import { Wiretap } from "./cluster/wiretap.js";
import { dataDirectory } from "./directories.js";
import { dashboard } from "./server/dashboard.js";
import { servePage } from "./server/http.js";

const DOCS = fileURLToPath(new URL("../../../docs/", import.meta.url));
/** No election comes in between, however busy the machine is. */
const TIMES = { electionTimeoutMs: 20_000, heartbeatMs: 100, commitTimeoutMs: 20_000 };
/** The rest of the tour takes longer than people look at a README. */
const STEPS = ["join", "write", "kill", "wire", "prove", "flip"];
/** READMEs are about this wide, so the text of the page keeps its size. */
const WIDTH = 830;
const HEIGHT = 640;
/** Many screens show two pixels for one in each direction. */
const SCALE = 2;

const RULES = [
  "html { scroll-behavior: auto !important; scrollbar-gutter: auto !important }",
  ".elapsed { display: none }", // It would be the time of a machine that also takes pictures.
];

/** For people who prefer pictures that do not move. */
const STILL_STEP = "prove";
/** How long a picture stays in which something moves. */
const MOTION_MS = 400;
/** The time to find the text and to look at the rest. */
const LOOK_MS = 1_000;
const WORD_MS = 170;

/** The page shows a new line of the diagram as often. */
const LOOK_EVERY_MS = 900;
/** The page has come to rest when it looks the same this many times. */
const SAME_LOOKS = 2;
/** A step with more pictures than this moves for another reason. */
const SHOTS_MAX = 60;
/** A busy machine needs most of it to start a node. */
const WAIT_MS = 240_000;

interface Picture {
  readonly png: Buffer;
  readonly forMs: number;
}

if (parseArgs({ options: { help: { type: "boolean", short: "h" } } }).values.help === true) {
  process.stdout.write("Usage: pnpm record\n\nTakes the tour in Chromium, and writes the pictures of the README.\n");
  process.exit(0);
}
const launch = chromiumLaunch();
const { path: dataDir, temporary } = await dataDirectory(undefined);
const wiretap = new Wiretap();
const cluster = await Cluster.open({ nodes: 2, dataDir, temporary, tap: wiretap.tap, ...TIMES });
const board = dashboard(cluster, wiretap);
const server = await servePage(board, 0);
const browser = await chromium.launch(launch);
try {
  await cluster.bringUp();
  board.begin();
  const page = await browser.newPage({ viewport: { width: WIDTH, height: HEIGHT }, deviceScaleFactor: SCALE });
  page.setDefaultTimeout(WAIT_MS);
  // From now on the page's clock waits for the pictures, so none of its moves is missed.
  await page.clock.install();
  await page.goto(server.url);
  await page.clock.pauseAt(Date.now() + WAIT_MS);
  await page.locator(".health.good").waitFor();
  for (const rule of RULES) await page.evaluate(`document.styleSheets[0].insertRule("${rule}")`);

  const pictures = [await untilRest(page)];
  let still: readonly Picture[] = [];
  for (const step of STEPS) {
    await page.locator(".next").click();
    pictures.push(await untilRest(page, step));
    if (step === STILL_STEP) still = pictures.at(-1)?.slice(-1) ?? [];
  }
  await writeWebp("tour.webp", pictures.flat());
  await writeWebp("tour-still.webp", still);
} finally {
  await browser.close();
  board.end();
  await Promise.all([server.close(), cluster.close()]);
}

/** Takes a picture whenever the page has changed, until no step runs and nothing moves. */
async function untilRest(page: Page, step?: string): Promise<readonly Picture[]> {
  const shots: Buffer[] = [];
  let before = "";
  for (let sameLooks = 0; sameLooks < SAME_LOOKS;) {
    await Promise.all([page.waitForTimeout(LOOK_EVERY_MS), page.clock.runFor(LOOK_EVERY_MS)]);
    const now = await page.evaluate<string>("document.body.innerHTML + scrollY");
    sameLooks = now !== before || now.includes('data-state="running"') ? 0 : sameLooks + 1;
    if (now !== before) shots.push(await page.screenshot({ animations: "disabled" }));
    if (shots.length > SHOTS_MAX) throw new Error(`the page does not come to rest after "${step ?? "its start"}"`);
    before = now;
  }
  const said = (await page.locator(".stage [role=status]").textContent()) ?? "";
  if (step !== undefined && !before.includes(`data-step="${step}" data-state="done"`)) {
    throw new Error(`the step "${step}" failed: ${said}`);
  }
  const readMs = LOOK_MS + said.split(/\s+/).length * WORD_MS;
  return shots.map((png, index) => ({ png, forMs: index === shots.length - 1 ? readMs : MOTION_MS }));
}

async function writeWebp(name: string, pictures: readonly Picture[]): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-tour-"));
  try {
    const frames: string[] = [];
    for (const [index, { png, forMs }] of pictures.entries()) {
      const file = join(dir, `${index}.png`);
      await writeFile(file, png);
      frames.push("-d", String(forMs), file);
    }
    await promisify(execFile)("img2webp", ["-loop", "0", "-kmax", "0", "-o", join(DOCS, name), ...frames]);
  } catch (cause) {
    throw new Error("img2webp failed. Debian has it in the package webp, and others in libwebp", { cause });
  } finally {
    await rm(dir, { recursive: true });
  }
}
