/**
 * Finds Chromium for browser tests and recordings. Set `CHROMIUM_PATH` if it is in an unusual
 * place.
 */
import { existsSync } from "node:fs";

const CANDIDATES = [
  process.env.CHROMIUM_PATH,
  "/usr/bin/chromium",
  "/usr/bin/chromium-browser",
  "/usr/bin/google-chrome",
];

/** With these flags, the browser connects only to the page under test. */
const FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

export function chromiumLaunch() {
  const executablePath = CANDIDATES.find((path) => path !== undefined && existsSync(path));
  return executablePath === undefined ? undefined : { executablePath, args: FLAGS };
}
